import { isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import {
  type Endpoint,
  formatConnectString,
  formatEndpoint,
  parseConnectString,
  type ResolveHost,
} from '@vivarium/client';
import { checkedAddress, checkedAddresses, type Resolve } from '../../base/address-policy.ts';
import { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import type { StoredEnsemble } from './added-ensembles.ts';

/**
 * A server as the user typed it. `server` is null if its name does not resolve at present, or its address is
 * forbidden.
 */
export interface PinnedServer {
  readonly name: string;
  readonly server: Endpoint | null;
}

export interface Pinned {
  readonly servers: readonly PinnedServer[];
  /** Clients for the usable servers; null if every server's name failed to resolve or its address is forbidden. */
  readonly clients: EnsembleClients | null;
}

/**
 * Creates clients for servers that a user typed on the page. Host names are resolved and checked for every
 * connection, which then goes to a checked address, so that a DNS change cannot lead to a forbidden one.
 *
 * @throws TypeError for an invalid connect string
 */
export async function pinnedClients(
  { connect, login, sasl, tls }: Pick<StoredEnsemble, 'connect' | 'login' | 'sasl' | 'tls'>,
  ownPorts: readonly number[],
  resolveName?: Resolve,
): Promise<Pinned> {
  const { hosts, chroot } = parseConnectString(connect);
  const servers = await Promise.all(
    hosts.map(async (server) => {
      const found = await checkedAddress(server.host, server.port, ownPorts, resolveName);
      return { name: formatEndpoint(server), server: found === null ? null : server };
    }),
  );
  if (servers.every(({ server }) => server === null)) return { servers, clients: null };
  // Keep a name that may resolve later. An IP address is never resolved, so this is its only check.
  const kept = hosts.filter(
    ({ host, port }, at) => servers[at]?.server !== null || (isIP(host) === 0 && !ownPorts.includes(port)),
  );
  const resolve: ResolveHost = async (name) => {
    const ports = kept.flatMap(({ host, port }) => (host === name ? [port] : []));
    const found = ports.length === 0 ? [] : await checkedAddresses(name, ports, ownPorts, resolveName);
    if (found.length > 0) return found;
    throw Object.assign(new Error(`${name} has no address that may be used`), { code: 'ENOTFOUND' });
  };
  const names = hosts.map(({ host }) => host);
  const options = {
    resolve,
    ...(login === null ? {} : { auth: [{ scheme: 'digest', auth: login }] }),
    ...(sasl === undefined ? {} : { sasl }),
    ...(tls === null
      ? {}
      : {
          tls: {
            ...(tls.ca === '' ? {} : { ca: tls.ca }),
            ...(tls.own === '' ? {} : { cert: tls.own, key: tls.own }),
            // Accept a certificate for any of the names that the user typed.
            checkServerIdentity: (
              _address: string,
              certificate: Parameters<typeof checkServerIdentity>[1],
            ) => {
              const faults = names.map((name) => checkServerIdentity(name, certificate));
              return faults.includes(undefined) ? undefined : faults[0];
            },
          },
        }),
  };
  const connectString = formatConnectString({ hosts: kept, chroot });
  return { servers, clients: new EnsembleClients({ connectString, options }) };
}
