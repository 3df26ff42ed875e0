import { type Endpoint, formatEndpoint, parseConnectString } from '@vivarium/client';
import type { ReachStep, StorageView } from '@vivarium/contract';
import { isWithinNetworks } from '@vivarium/platform';
import type { AddressSettings } from '../../auth/public-address.ts';
import { apiError } from '../../base/faults.ts';
import type { EnsembleClients } from '../../source/connection/ensemble-clients.ts';
import { reachStranger } from '../../source/connection/reach-stranger.ts';
import { checkServer } from '../../source/connection/server-check.ts';
import type { FourLetterClient } from '../../source/four-letter/ask-members.ts';
import type { Status } from '../../source/source.ts';
import { TUNNEL_WAIT_MS } from '../../source/tunnels/tunnels.ts';
import { implementRoutes, type Routes } from './implement.ts';

const HOSTS_MAX = 16;

interface ConnectionRouteDeps extends AddressSettings {
  readonly status: Status;
  readonly fourLetter: FourLetterClient;
  readonly clients: EnsembleClients;
  /** Returns the disk space that the data folder occupies. */
  readonly storage: () => Promise<StorageView>;
}

export const connectionRoutes = (deps: ConnectionRouteDeps): Routes =>
  implementRoutes('connections', {
    'GET /api/connections': async () => ({
      ...(await deps.status.connection()),
      whitelist: deps.fourLetter.whitelist(),
    }),
    'GET /api/connections/storage': () => deps.storage(),
    'POST /api/connections/ports': async ({ body }) => ({
      ports: await deps.status.membership.tryPorts(body.ports),
    }),
    'POST /api/connections/reach': async ({ body }) => {
      const { hosts: servers, chroot } = read(body.hosts);
      const networks = deps.team?.current().server.reach ?? [];
      const isAllowed = (address: string) => networks.length === 0 || isWithinNetworks(networks, address);
      const own = new Set(deps.clients.servers.map(formatEndpoint));
      // Use the chroot of the tested connect string if it has one, otherwise the dashboard's own.
      const clients = chroot === '' ? deps.clients : deps.clients.below(chroot);
      if (deps.team === null) {
        // The user's test is the request to repeat a refused login.
        clients.tunnel?.reset();
        await clients.tunnel?.open(TUNNEL_WAIT_MS.page);
      }
      // Send credentials only to the servers that the dashboard was started with.
      const reach = (server: Endpoint): Promise<ReachStep[]> =>
        own.has(formatEndpoint(server))
          ? checkServer(clients, server, true)
          : reachStranger(server, [deps.port()], isAllowed);
      const hosts = await Promise.all(
        servers.map(async (server) => ({ host: formatEndpoint(server), steps: await reach(server) })),
      );
      return { hosts };
    },
  });

function read(text: string): ReturnType<typeof parseConnectString> {
  try {
    const parsed = parseConnectString(text);
    if (parsed.hosts.length <= HOSTS_MAX) return parsed;
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    // Fall through to the error below, which has a message for the page.
  }
  throw apiError('BAD_REQUEST');
}
