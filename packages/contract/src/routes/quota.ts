import { nodeQuery } from '../tree/node.ts';
import { quotaBody, quotaView } from '../tree/quota.ts';
import type { RouteTable } from './route.ts';

/** Limits of a subtree. */
export const quotaRoutes = {
  'GET /api/quota': { right: 'view', query: nodeQuery, response: quotaView },
  'POST /api/quota': { right: 'maintain', body: quotaBody, response: quotaView },
} satisfies RouteTable;
