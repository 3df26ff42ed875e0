import { PAGE_MESSAGE_RIGHTS } from '@vivarium/contract';
import type { FastifyPluginAsync } from 'fastify';
import type { Deps } from '../../main/deps.ts';
import { PageSocket } from '../../stream/page-socket.ts';
import { SocketCount } from '../../stream/socket-count.ts';
import { hideIds } from '../../tree/hide-ids.ts';
import { noSession } from '../session/no-session.ts';
import { shownTo } from '../shown-to.ts';

/**
 * Route /api/stream: one WebSocket per page. Cookie, Host and Origin are checked at the handshake. Browsers cannot add
 * the `x-vivarium-key` header to a handshake, so the first message contains a single-use ticket instead.
 */
export const streamRoutes =
  (deps: Deps): FastifyPluginAsync =>
  async (app) => {
    const sockets = new SocketCount();
    const hide = hideIds(deps.aliases);
    app.get(
      '/api/stream',
      { websocket: true, config: { right: PAGE_MESSAGE_RIGHTS.hello, proof: 'cookie' } },
      (socket, request) => {
        const { sessionSecret: secret, principal } = request;
        if (!sockets.take(secret)) return socket.close(1013, 'too many pages');
        socket.once('close', () => sockets.give(secret));
        new PageSocket({
          socket,
          hub: deps.hub,
          state: deps.pageState,
          admit: (ticket) => deps.secrets.useTicket(ticket, secret),
          noSession: noSession(deps),
          isWelcome: () => deps.secrets.session(secret) !== null,
          person: principal.person?.name,
          hide: () => (deps.may(principal, 'operate') ? null : hide),
          shown: shownTo(deps, principal),
          may: (right) => deps.may(principal, right),
          onPlant: () => deps.plant.refresh(),
          onOutline: () => deps.onOverviewOpened(),
          onRecipes: () => deps.recipes.refresh(),
        });
      },
    );
  };
