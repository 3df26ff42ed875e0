import { jobResult } from '../jobs/job.ts';
import { SELECTION_BYTES_MAX } from '../limits.ts';
import {
  cleanupBody,
  cleanupPlanBody,
  listingQuery,
  listingResult,
  listingRows,
  listingRowsQuery,
} from '../tree/children.ts';
import type { RouteTable } from './route.ts';

/** The children of a znode as a table, and deleting many of them. */
export const childrenRoutes = {
  'GET /api/children/listing': { right: 'view', query: listingQuery, response: listingResult },
  'GET /api/children/rows': {
    right: 'view',
    query: listingRowsQuery,
    response: listingRows,
    timeout: 'patient',
  },
  'POST /api/bulk/cleanup-plan': {
    right: 'view',
    isPublic: true,
    body: cleanupPlanBody,
    response: jobResult,
    bodyLimit: SELECTION_BYTES_MAX,
  },
  'POST /api/bulk/cleanup': {
    right: 'edit',
    isPublic: true,
    body: cleanupBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
  },
} satisfies RouteTable;
