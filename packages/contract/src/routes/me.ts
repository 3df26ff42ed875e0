import { me } from '../me.ts';
import type { RouteTable } from './route.ts';

/** Who is signed in, and until when. */
export const meRoutes = {
  'GET /api/server/me': { right: 'view', response: me },
} satisfies RouteTable;
