import { historyQuery, nodeHistory } from '../activity/txn.ts';
import type { RouteTable } from './route.ts';

/** The transactions that the dashboard has observed, and the versions of a znode. */
export const historyRoutes = {
  'GET /api/history': { right: 'view', query: historyQuery, response: nodeHistory },
} satisfies RouteTable;
