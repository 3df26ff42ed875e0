import { foundLocks, locksQuery } from '../applications/recipes.ts';
import type { RouteTable } from './route.ts';

/** The search for recipes in one subtree, with the present state of each lock and election. */
export const locksRoutes = {
  'GET /api/locks': { right: 'view', query: locksQuery, response: foundLocks, timeout: 'shell' },
} satisfies RouteTable;
