import { filesView, repairBody, repairPlan, repairPlanQuery, repairResult } from '../backups/files.ts';
import { openedCopy, openedCopyQuery } from '../backups/opened-copy.ts';
import { healthReportQuery } from '../health/health.ts';
import type { RouteTable } from './route.ts';

/** The verdict on the files of `vivarium open`, and their repair. A dashboard of a running ensemble answers 404. */
export const filesRoutes = {
  'GET /api/files': { right: 'view', response: filesView },
  'GET /api/files/copy': { right: 'view', query: openedCopyQuery, response: openedCopy, timeout: 'patient' },
  'GET /api/files/report': {
    right: 'view',
    query: healthReportQuery,
    gives: 'application/json',
    timeout: 'patient',
  },
  'GET /api/files/repair-plan': {
    right: 'view',
    query: repairPlanQuery,
    response: repairPlan,
    timeout: 'patient',
  },
  'POST /api/files/repair': {
    right: 'export',
    body: repairBody,
    response: repairResult,
    timeout: 'transfer',
  },
} satisfies RouteTable;
