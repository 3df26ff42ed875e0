import { formatEndpoint, parseConnectString } from '@vivarium/client';
import type { AddEnsembleResult, ReachStep } from '@vivarium/contract';
import { declaredEnsemble } from '../source/connection/connected-ensemble.ts';
import type { EnsembleClients } from '../source/connection/ensemble-clients.ts';
import { foreignServers } from '../source/connection/same-ensemble.ts';
import { checkServer } from '../source/connection/server-check.ts';
import { findTlsMistake } from '../source/connection/tls-mistake.ts';
import { describeSaved } from './describe-saved.ts';
import { FormMistake } from './form-mistake.ts';
import type { ConnectionSettings } from './stored-connection.ts';

const FORBIDDEN: ReachStep = { step: 'resolve', ok: false, tookMs: 0, text: null };

interface Trial extends Omit<AddEnsembleResult, 'name'> {
  /** Null if the settings must not be saved. */
  readonly clients: EnsembleClients | null;
}

/**
 * Tests each server up to the login and permissions. One must pass, and all that answer must be one ensemble.
 *
 * @throws ConfigError for an unusable certificate, proxy or keytab, TunnelError
 */
export async function tryConnection(
  settings: ConnectionSettings,
  ownPorts: readonly number[],
): Promise<Trial> {
  const description = await describeSaved(settings, ownPorts);
  const tls = description?.clientOptions?.tls;
  const mistake = typeof tls === 'object' ? findTlsMistake(tls) : null;
  if (mistake !== null) throw new FormMistake(mistake);
  const clients = description && (await declaredEnsemble(description, 'page')).clients;
  if (clients?.tunnel?.failure) throw clients.tunnel.failure;
  // Check this first, so that the servers of another ensemble get no login.
  const foreign = clients === null ? [] : await foreignServers(clients);
  if (foreign.length > 0)
    return { clients: null, hosts: [], refusal: { kind: 'foreign', addresses: foreign.map(formatEndpoint) } };
  const hosts = await Promise.all(
    (clients?.tunnel?.servers ?? parseConnectString(settings.connect).hosts).map(async (server) => {
      const host = formatEndpoint(server);
      if (!clients?.servers.map(formatEndpoint).includes(host)) return { host, steps: [FORBIDDEN] };
      return { host, steps: await checkServer(clients, server, true) };
    }),
  );
  return { clients: hosts.some(({ steps }) => steps.every(({ ok }) => ok)) ? clients : null, hosts };
}
