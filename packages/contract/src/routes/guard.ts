import { guardBody, guardView } from '../guard.ts';
import type { RouteTable } from './route.ts';

/** Write protection settings. */
export const guardRoutes = {
  'GET /api/guard': { right: 'view', response: guardView },
  'POST /api/guard': { right: 'edit', body: guardBody, response: guardView },
} satisfies RouteTable;
