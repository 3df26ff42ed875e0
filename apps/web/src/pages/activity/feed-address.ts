import { useMatch, useNavigate } from '@tanstack/react-router';
import { OPEN_END_MS } from '../../shared/activity/feed/feed-filters.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { type ActivitySearch, AUDIT_KINDS } from '../../shared/url/activity-search.ts';
import type { AuditParams } from '../../shared/url/page-search.ts';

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
