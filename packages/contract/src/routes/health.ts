import { membershipPlan, membershipQuery } from '../health/fix-steps.ts';
import {
  checkBody,
  explainBody,
  explainedLines,
  healthReportQuery,
  healthView,
  muteBody,
  unmuteBody,
} from '../health/health.ts';
import {
  endMaintenanceBody,
  maintenanceList,
  maintenanceWindow,
  startMaintenanceBody,
} from '../health/maintenance.ts';
import { PASTED_CHARS_MAX } from '../limits.ts';
import type { RouteTable } from './route.ts';

/** Findings with the rules that passed or could not be checked, the same as a report, mutes and maintenance. */
export const healthRoutes = {
  'GET /api/health': { right: 'view', isPublic: true, response: healthView },
  'GET /api/health/report': { right: 'view', query: healthReportQuery, gives: 'application/json' },
  'GET /api/health/membership': { right: 'view', query: membershipQuery, response: membershipPlan },
  'POST /api/health/check': { right: 'operate', body: checkBody, response: healthView, timeout: 'patient' },
  // A character takes up to 6 bytes in JSON.
  'POST /api/health/explain': {
    right: 'view',
    body: explainBody,
    response: explainedLines,
    bodyLimit: 6 * PASTED_CHARS_MAX + 100,
  },
  'POST /api/health/mute': { right: 'operate', body: muteBody, response: healthView },
  'POST /api/health/unmute': { right: 'operate', body: unmuteBody, response: healthView },
  'GET /api/maintenance': { right: 'view', isPublic: true, response: maintenanceList },
  'POST /api/maintenance/start': {
    right: 'operate',
    isPublic: true,
    body: startMaintenanceBody,
    response: maintenanceWindow,
  },
  'POST /api/maintenance/end': {
    right: 'operate',
    isPublic: true,
    body: endMaintenanceBody,
    response: maintenanceWindow,
  },
} satisfies RouteTable;
