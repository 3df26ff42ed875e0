import { authBody, identityQuery, identityView } from '../tree/acl.ts';
import type { RouteTable } from './route.ts';

/** The identities of the dashboard's own ZooKeeper session. */
export const identityRoutes = {
  'GET /api/identity': { right: 'view', query: identityQuery, response: identityView },
  'POST /api/identity': { right: 'edit', body: authBody, response: identityView, timeout: 'patient' },
} satisfies RouteTable;
