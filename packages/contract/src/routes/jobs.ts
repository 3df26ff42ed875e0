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
} from '../jobs/job.ts';
import { planRows, planRowsQuery, tickedPlanBody } from '../jobs/plan.ts';
import { SELECTION_BYTES_MAX } from '../limits.ts';
import type { RouteTable } from './route.ts';

/** Jobs and their results. Users who have only the `view` right can still cancel their own jobs. */
export const jobsRoutes = {
  'GET /api/jobs': { right: 'view', isPublic: true, response: jobList },
  'GET /api/jobs/one': { right: 'view', isPublic: true, query: jobQuery, response: jobResult },
  'GET /api/jobs/items': { right: 'view', isPublic: true, query: jobItemsQuery, response: jobItems },
  'GET /api/jobs/plan': {
    right: 'view',
    isPublic: true,
    query: planRowsQuery,
    response: planRows,
    timeout: 'patient',
  },
  'POST /api/jobs/ticked': {
    right: 'view',
    isPublic: true,
    body: tickedPlanBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
  'GET /api/jobs/file': {
    right: 'export',
    isPublic: true,
    query: jobFileQuery,
    gives: 'application/octet-stream',
    proof: 'ticket',
    timeout: 'transfer',
  },
  'POST /api/jobs/cancel': { right: 'view', isPublic: true, body: jobBody, response: jobResult },
  'POST /api/jobs/approve': { right: 'edit', isPublic: true, body: approveBody, response: jobResult },
  'POST /api/jobs/resume': {
    right: 'edit',
    isPublic: true,
    body: resumeBody,
    response: jobResult,
    timeout: 'patient',
  },
} satisfies RouteTable;
