import { checkBody, healthReportQuery, healthView, muteBody, unmuteBody } from '../health.ts';
import type { RouteTable } from './route.ts';

/** Findings with the rules that passed or could not be checked, the same as a report to download, and mutes. */
export const healthRoutes = {
  'GET /api/health': { right: 'view', response: healthView },
  'GET /api/health/report': { right: 'view', query: healthReportQuery, gives: 'application/json' },
  'POST /api/health/check': { right: 'operate', body: checkBody, response: healthView, timeout: 'patient' },
  'POST /api/health/mute': { right: 'operate', body: muteBody, response: healthView },
  'POST /api/health/unmute': { right: 'operate', body: unmuteBody, response: healthView },
} satisfies RouteTable;
