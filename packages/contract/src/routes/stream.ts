import { PAGE_MESSAGE_RIGHTS } from '../stream.ts';
import type { RouteTable } from './route.ts';

/**
 * One WebSocket per page. Cookie, Host and Origin are checked at the handshake. Browsers cannot add the `x-vivarium-
 * key` header to a handshake, so the first message contains a single-use ticket instead.
 */
export const streamRoutes = {
  'GET /api/stream': { right: PAGE_MESSAGE_RIGHTS.hello, isPublic: true, proof: 'cookie', websocket: true },
} satisfies RouteTable;
