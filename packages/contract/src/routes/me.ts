import { me } from '../access/me.ts';
import type { RouteTable } from './route.ts';

/** Route that names the signed-in person and the end of their session. */
export const meRoutes = {
  'GET /api/server/me': { right: 'view', isPublic: true, response: me, isOnFirstScreen: true },
} satisfies RouteTable;
