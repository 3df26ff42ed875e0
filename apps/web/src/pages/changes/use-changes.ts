import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { AUDIT_PAGE, type AuditQuery } from '@vivarium/contract';
import { useEffect } from 'react';
import type { SingleEntry } from '../../shared/activity/entry-line.ts';
import { useLatestEvents } from '../../shared/activity/use-latest-events.ts';
import { auditQuery, auditRecordQuery } from '../../shared/api/audit.ts';
import { useJob } from '../../shared/jobs/use-job.ts';
import { sourceHas } from '../../shared/source.ts';
import { useFollowedQuery } from '../../shared/stores/followed-query.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import type { AuditParams } from '../../shared/url/page-search.ts';
import {
  type ChangeRow,
  changeRows,
  eventsQueryOf,
  jobRow,
  recordRow,
  wantsRecords,
  withEvents,
} from './change-rows.ts';

const FOLLOW_MS = 10_000;

/** Reads the changes that match a query, and keeps them current. Opened files have jobs, but no audit log. */
export function useChanges(query: AuditQuery) {
  const audit = auditQuery(wantsRecords(query) ? query : { ...query, actions: 'true' });
  const jobs = useStream((state) => state.jobs);
  const pages = useInfiniteQuery({
    ...audit,
    enabled: sourceHas('writes'),
    // No message reports other people's single writes. Repeating a long search would cost too much.
    refetchInterval: ({ state }) => state.data?.pages.length === 1 && FOLLOW_MS,
  });
  useFollowedQuery(audit, {
    pauseFactor: 4,
    isOutdatedBy: (change) =>
      change.kind === 'guard' || (change.kind === 'job' && change.job.endedAtMs !== null),
  });
  const { data, hasNextPage, isFetching, isError, isLoading, fetchNextPage } = pages;
  const records = data?.pages.flatMap((page) => page.records) ?? [];
  const readTo = data?.pages.at(-1)?.readTo;
  // Each request searches only part of the log. Keep fetching until a page is full, so that rare records in a long log
  // are found.
  const isSearching = hasNextPage && records.length < AUDIT_PAGE;
  useEffect(() => {
    if (isSearching && !isFetching && !isError) void fetchNextPage();
  }, [isSearching, isFetching, isError, fetchNextPage]);
  const eventsQuery = sourceHas('writes') ? eventsQueryOf(query) : null;
  const events = useLatestEvents(eventsQuery ?? { level: 'notable' }, eventsQuery !== null);
  const entries = eventsQuery === null ? [] : ((events.data?.entries ?? []) as SingleEntry[]);
  const rows = withEvents(changeRows(records, jobs, query, readTo), entries, readTo);
  const isUnknown =
    isLoading || (rows.length === 0 && events.isLoading) || (rows.length === 0 && (isSearching || isError));
  return {
    pages,
    events: eventsQuery === null ? null : events,
    rows: isUnknown ? undefined : rows,
    searchedTo: isSearching ? readTo : undefined,
  };
}

/** Returns the change that an address names, even if the list does not have it. */
export function useOpenChange(
  rows: readonly ChangeRow[] | undefined,
  { seq, job: id }: AuditParams,
): ChangeRow | undefined {
  const job = useJob(id ?? null);
  const listed = rows?.find(({ key, record }) =>
    id === undefined ? record !== undefined && String(record.seq) === seq : key === id,
  );
  const enabled = rows !== undefined && listed === undefined && /^\d{1,14}$/.test(seq ?? '');
  const { data: record } = useQuery({ ...auditRecordQuery(Number(seq)), enabled });
  return listed ?? (job ? jobRow(job) : record ? recordRow(record) : undefined);
}
