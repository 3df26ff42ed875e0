import { applicationList } from '../applications.ts';
import { presentOrPast } from '../past.ts';
import type { RouteTable } from './route.ts';

/** The applications that use the ensemble, recognized by the layout of their znodes. */
export const applicationsRoutes = {
  'GET /api/applications': { right: 'view', query: presentOrPast, response: applicationList },
} satisfies RouteTable;
