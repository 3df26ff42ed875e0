import { historyQuery, nodeHistory, txnsPage, txnsQuery } from '../txn.ts';
import type { RouteTable } from './route.ts';

/** The transactions that the dashboard has observed, and the versions of a znode. */
export const historyRoutes = {
  'GET /api/txns': { right: 'view', query: txnsQuery, response: txnsPage },
  'GET /api/history': { right: 'view', query: historyQuery, response: nodeHistory },
} satisfies RouteTable;
