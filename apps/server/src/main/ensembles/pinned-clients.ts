import { checkServerIdentity } from 'node:tls';
import { type Endpoint, formatConnectString, formatEndpoint, parseConnectString } from '@vivarium/client';
import { type CheckedAddress, checkedAddress } from '../../base/address-policy.ts';
import { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import type { StoredEnsemble } from './added-ensembles.ts';

/**
 * A server's `name` as the user typed it, and its resolved address. `server` is null if the name does not resolve or
 * the address is forbidden.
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
 * Creates clients for servers that a user typed on the page. Host names are resolved and checked once, and the clients
 * get the IP addresses, so that a later DNS change cannot redirect them.
 *
 * @throws TypeError for an invalid connect string
 */
export async function pinnedClients(
  { connect, login, tls }: Pick<StoredEnsemble, 'connect' | 'login' | 'tls'>,
  ownPorts: readonly number[],
): Promise<Pinned> {
  const { hosts, chroot } = parseConnectString(connect);
  const servers = await Promise.all(
    hosts.map(async ({ host, port }) => {
      const found: CheckedAddress | null = await checkedAddress(host, port, ownPorts);
      return {
        name: formatEndpoint({ host, port }),
        server: found === null ? null : { host: found.address, port },
      };
    }),
  );
  const reachable = servers.flatMap(({ server }) => (server === null ? [] : [server]));
  if (reachable.length === 0) return { servers, clients: null };
  const names = hosts.map(({ host }) => host);
  const options = {
    ...(login === null ? {} : { auth: [{ scheme: 'digest', auth: login }] }),
    ...(tls === null
      ? {}
      : {
          tls: {
            ...(tls.ca === '' ? {} : { ca: tls.ca }),
            ...(tls.own === '' ? {} : { cert: tls.own, key: tls.own }),
            // The clients connect by IP address, so check the certificate against the host names that the user typed.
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
  const connectString = formatConnectString({ hosts: reachable, chroot });
  return { servers, clients: new EnsembleClients({ connectString, options }) };
}
