import { canaryBody, controlBody, controlResult, membersBody, membersView } from '../ensemble/control.ts';
import { standingView } from '../ensemble/ensemble.ts';
import { statusReport } from '../ensemble/status-report.ts';
import { failoverQuery, failoverView } from '../failover/failover.ts';
import type { RouteTable } from './route.ts';

/** Recorded elections, and actions on members. */
export const ensembleRoutes = {
  // Polls the members anew, as `vivarium status` does with a direct connection.
  'GET /api/ensemble/status': { right: 'view', response: statusReport, timeout: 'patient' },
  'GET /api/ensemble/failover': { right: 'view', query: failoverQuery, response: failoverView },
  'POST /api/ensemble/control': {
    right: 'operate',
    isPublic: true,
    body: controlBody,
    response: controlResult,
    timeout: 'patient',
  },
  'GET /api/ensemble/members': { right: 'view', response: membersView },
  'POST /api/ensemble/members': { right: 'operate', body: membersBody, response: membersView },
  'POST /api/ensemble/canary': {
    right: 'maintain',
    isPublic: true,
    body: canaryBody,
    response: standingView,
  },
} satisfies RouteTable;
