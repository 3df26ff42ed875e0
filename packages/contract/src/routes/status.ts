import { statusChanges, statusChangesQuery, stopCheck, stopCheckQuery } from '../ensemble/live-status.ts';
import type { RouteTable } from './route.ts';

/** The Ensemble and Failover pages in English words, for `vivarium status`. */
export const statusRoutes = {
  'GET /api/status/stop': { right: 'view', query: stopCheckQuery, response: stopCheck, timeout: 'patient' },
  'GET /api/status/changes': {
    right: 'view',
    query: statusChangesQuery,
    response: statusChanges,
    timeout: 'patient',
  },
} satisfies RouteTable;
