import type { AuditQuery } from '@vivarium/contract';
import { get } from '../../shared/wire/call.ts';

/** API client for the audit log. Calls reject with `ApiFault`. */
export const auditApi = {
  search: (query: AuditQuery, signal?: AbortSignal) => get('/api/audit', query, signal),
  check: () => get('/api/audit/check'),
};
