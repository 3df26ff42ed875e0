import { guardBody, guardView } from '../writes/guard.ts';
import type { RouteTable } from './route.ts';

/** Write protection settings. */
export const guardRoutes = {
  'GET /api/guard': { right: 'view', isPublic: true, response: guardView },
  'POST /api/guard': { right: 'edit', isPublic: true, body: guardBody, response: guardView },
} satisfies RouteTable;
