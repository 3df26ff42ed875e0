import {
  momentQuery,
  momentView,
  pastChanges,
  pastChangesQuery,
  pastChildrenQuery,
  pastMembers,
  pastNodeQuery,
  pastSteps,
  restoreBody,
  restorePlanBody,
  restoreWarnings,
} from '../activity/past.ts';
import { jobResult } from '../jobs/job.ts';
import { SELECTION_BYTES_MAX } from '../limits.ts';
import { childrenPage } from '../tree/node.ts';
import { outlineView } from '../tree/outline.ts';
import type { RouteTable } from './route.ts';

/** The tree as it was at earlier moments. Loading a large past tree can be slow. */
export const pastRoutes = {
  'GET /api/past/moment': { right: 'view', query: momentQuery, response: momentView, timeout: 'patient' },
  'GET /api/past/members': { right: 'view', query: momentQuery, response: pastMembers, timeout: 'patient' },
  'GET /api/past/outline': { right: 'view', query: momentQuery, response: outlineView, timeout: 'patient' },
  'GET /api/past/children': {
    right: 'view',
    query: pastChildrenQuery,
    response: childrenPage,
    timeout: 'patient',
  },
  'GET /api/past/changes': {
    right: 'view',
    query: pastChangesQuery,
    response: pastChanges,
    timeout: 'patient',
  },
  'GET /api/past/steps': { right: 'view', query: pastNodeQuery, response: pastSteps, timeout: 'patient' },
  'GET /api/past/warnings': {
    right: 'view',
    query: pastNodeQuery,
    response: restoreWarnings,
    timeout: 'patient',
  },
  'POST /api/past/restore-plan': {
    right: 'view',
    isPublic: true,
    body: restorePlanBody,
    response: jobResult,
  },
  'POST /api/past/restore': {
    right: 'edit',
    isPublic: true,
    body: restoreBody,
    bodyLimit: SELECTION_BYTES_MAX,
    response: jobResult,
    timeout: 'patient',
  },
} satisfies RouteTable;
