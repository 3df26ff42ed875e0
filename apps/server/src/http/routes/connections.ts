import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import { type Endpoint, formatEndpoint, parseConnectString } from '@vivarium/client';
import { type ReachStep, reachBody, reachResult, storageView } from '@vivarium/contract';
import { isWithinNetworks } from '../../auth/login/networks.ts';
import { refuse } from '../../base/faults.ts';
import type { Deps } from '../../main/deps.ts';
import { reachStranger } from '../../source/connection/reach-stranger.ts';
import { checkServer } from '../../source/connection/server-check.ts';

const HOSTS_MAX = 16;

/**
 * Routes under /api/connections. `/reach` tests step by step whether ZooKeeper can be used at the given addresses.
 * `/storage` reports the disk space of the data folder.
 */
export const connectionRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    app.get('/storage', { config: { right: 'view' }, schema: { response: { 200: storageView } } }, () =>
      deps.storage(),
    );
    app.post(
      '/reach',
      { config: { right: 'connections' }, schema: { body: reachBody, response: { 200: reachResult } } },
      async (request) => {
        const { hosts: servers, chroot } = read(request.body.hosts);
        const networks = deps.team?.current().server.reach ?? [];
        const isAllowed = (address: string) => networks.length === 0 || isWithinNetworks(networks, address);
        const own = new Set(deps.clients.servers.map(formatEndpoint));
        // Use the chroot of the tested connect string if it has one, otherwise the dashboard's own.
        const clients = chroot === '' ? deps.clients : deps.clients.below(chroot);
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
    );
  };

function read(text: string): ReturnType<typeof parseConnectString> {
  try {
    const parsed = parseConnectString(text);
    if (parsed.hosts.length <= HOSTS_MAX) return parsed;
  } catch {
    // Fall through to the error below, which has a message for the page.
  }
  throw refuse('BAD_REQUEST');
}
