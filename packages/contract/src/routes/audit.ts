import { auditCheck, auditPage, auditQuery } from '../access/audit.ts';
import type { RouteTable } from './route.ts';

/** The log of all writes from this dashboard. Reading several years of it from disk is slow. */
export const auditRoutes = {
  'GET /api/audit': {
    right: 'view',
    isPublic: true,
    query: auditQuery,
    response: auditPage,
    timeout: 'transfer',
  },
  'GET /api/audit/check': { right: 'view', response: auditCheck, timeout: 'transfer' },
} satisfies RouteTable;
