import type { AuditCheck, AuditPage, AuditQuery } from '@vivarium/contract';
import { get, queryText } from '../../shared/wire/call.ts';

/** API client for the audit log. Calls reject with `ApiFault`. */
export const auditApi = {
  search: (query: AuditQuery, signal?: AbortSignal) =>
    get<AuditPage>(`/api/audit${queryText(query)}`, signal),
  check: () => get<AuditCheck>('/api/audit/check'),
};
