import {
  approveBody,
  jobBody,
  jobFileQuery,
  jobItems,
  jobItemsQuery,
  jobList,
  jobQuery,
  jobResult,
  resumeBody,
} from '../job.ts';
import { SELECTION_BYTES_MAX } from '../limits.ts';
import { planRows, planRowsQuery, tickedPlanBody } from '../plan.ts';
import type { RouteTable } from './route.ts';

/** Jobs and their results. Users who have only the `view` right can still cancel their own jobs. */
export const jobsRoutes = {
  'GET /api/jobs': { right: 'view', response: jobList, allowsTrailingSlash: true },
  'GET /api/jobs/one': { right: 'view', query: jobQuery, response: jobResult },
  'GET /api/jobs/items': { right: 'view', query: jobItemsQuery, response: jobItems },
  'GET /api/jobs/plan': { right: 'view', query: planRowsQuery, response: planRows, timeout: 'patient' },
  'POST /api/jobs/ticked': {
    right: 'view',
    body: tickedPlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  'GET /api/jobs/file': {
    right: 'export',
    query: jobFileQuery,
    gives: 'application/octet-stream',
    proof: 'ticket',
    timeout: 'transfer',
  },
  'POST /api/jobs/cancel': { right: 'view', body: jobBody, response: jobResult },
  'POST /api/jobs/approve': { right: 'edit', body: approveBody, response: jobResult },
  'POST /api/jobs/resume': { right: 'edit', body: resumeBody, response: jobResult, timeout: 'patient' },
} satisfies RouteTable;
