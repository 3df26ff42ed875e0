import type { ActivityKind, AuditQuery } from '@vivarium/contract';
import { ACTIVITY_KINDS, type ActivitySearch, AUDIT_KINDS } from '../../url/activity-search.ts';

/** The end of a time range that has none, ms since 1970. */
export const OPEN_END_MS = 99_999_999_999_999;

export function entryKindOf({ kind }: ActivitySearch): ActivityKind | undefined {
  return ACTIVITY_KINDS.find((each) => each === kind);
}

/** Whether the page lists only records of the audit log. */
export function isAuditOnly(search: ActivitySearch): boolean {
  return search.kind !== undefined && entryKindOf(search) === undefined;
}

/** Converts the filters to a query of the audit log. A range that follows the present is applied by the page. */
export function auditQueryOf({ who, path, op, kind, from, to }: ActivitySearch): AuditQuery {
  const query: AuditQuery = {};
  const auditKind = AUDIT_KINDS.find((each) => each === kind);
  if (who !== undefined) query.who = who;
  if (path !== undefined) query.path = path;
  if (op !== undefined) query.op = op;
  if (auditKind !== undefined) query.kind = auditKind;
  if (Number(from) > 0) query.from = new Date(Number(from)).toISOString();
  if (Number(to) < OPEN_END_MS) query.to = new Date(Number(to)).toISOString();
  return query;
}
