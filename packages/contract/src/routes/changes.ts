import { changesQuery, seenChanges } from '../tree/changes.ts';
import type { RouteTable } from './route.ts';

/** The stream's changes of znodes, with their values. It responds at the first change, or after a few seconds. */
export const changesRoutes = {
  'GET /api/changes': { right: 'view', query: changesQuery, response: seenChanges, timeout: 'patient' },
} satisfies RouteTable;
