import { accessPage, accessQuery } from '../access/access.ts';
import type { RouteTable } from './route.ts';

/** Routes that explain a person's rights. Only admins may ask about others. */
export const accessRoutes = {
  'GET /api/server/access': { right: 'view', query: accessQuery, response: accessPage },
} satisfies RouteTable;
