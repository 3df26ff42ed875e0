import { useMatch, useNavigate } from '@tanstack/react-router';
import type { ActivityKind, AuditQuery } from '@vivarium/contract';
import { currentEnsemble } from '../../shared/http/address.ts';
import { ACTIVITY_KINDS, type ActivitySearch, AUDIT_KINDS } from '../../shared/url/activity-search.ts';
import type { AuditParams } from '../../shared/url/page-search.ts';

/** The end of a time range that has none, ms since 1970. */
export const OPEN_END_MS = 99_999_999_999_999;
export const NOTHING_OPEN = { sel: undefined, seq: undefined, job: undefined };

/**
 * Returns the page's state, and links that change it. The page also answers at `/audit`, which has its own parameters,
 * and at `/jobs`, which stands for the filter `kind=job`.
 */
export function useFeedAddress() {
  const { routeId, search: given } = useMatch({ strict: false });
  const navigate = useNavigate();
  const isJobs = routeId.startsWith('/c/$conn/jobs');
  const isAudit = routeId === '/c/$conn/audit';
  const params = given as AuditParams;
  const search =
    isJobs || isAudit
      ? searchOfAudit({ ...params, kind: isJobs ? 'job' : params.kind })
      : (given as ActivitySearch);
  const linkTo = (change: ActivitySearch) => {
    const route = { params: { conn: currentEnsemble } };
    const { sel, seq, job, ...filters } = change;
    // Opened files have jobs before their logs are indexed, so selecting a job must not leave `/jobs`.
    if (isJobs && sel === undefined && Object.keys(filters).length === 0)
      return { ...route, to: '/c/$conn/jobs', search: { ...params, seq, job } } as const;
    return { ...route, to: '/c/$conn/activity', search: { ...search, ...change } } as const;
  };
  return {
    search,
    /** Whether the page lists all jobs, and so needs no filters. */
    isJobList:
      isJobs && [params.actor, params.path, params.op, params.from, params.to].every((each) => !each),
    linkTo,
    go: (change: ActivitySearch, replace = false) => void navigate({ ...linkTo(change), replace }),
  };
}

export type FeedAddress = ReturnType<typeof useFeedAddress>;

/** Converts the parameters of `/audit`. Its times have no zone, so the browser's is assumed. */
export function searchOfAudit({ actor, path, op, kind, from, to, seq, job }: AuditParams): ActivitySearch {
  const [fromMs, toMs] = [Date.parse(from ?? ''), Date.parse(to ?? '')];
  const range =
    Number.isNaN(fromMs) && Number.isNaN(toMs)
      ? ({ last: 'all' } as const)
      : { from: String(Math.max(0, fromMs || 0)), to: String(Math.max(0, toMs || OPEN_END_MS)) };
  return {
    ...range,
    who: actor,
    path: path !== undefined && /^\/./s.test(path) ? path : undefined,
    op,
    kind: AUDIT_KINDS.find((each) => each === kind) ?? (op === undefined ? undefined : 'audit'),
    seq,
    job,
  };
}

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
