import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { AUDIT_PAGE, type AuditQuery } from '@vivarium/contract';
import { useEffect } from 'react';
import { auditQuery, auditRecordQuery } from '../../../api/audit.ts';
import { useJob } from '../../../jobs/use-job.ts';
import { sourceHas } from '../../../source.ts';
import { useFollowedQuery } from '../../../stores/followed-query.ts';
import { useStream } from '../../../stores/stream-store.ts';
import type { ActivitySearch } from '../../../url/activity-search.ts';
import { type ChangeRow, changeRows, jobRow, recordRow, wantsRecords } from './change-rows.ts';

const FOLLOW_MS = 10_000;

/** Reads the changes since `fromMs` that match a query, and keeps them current. Opened files have jobs, but no audit log. */
export function useChanges(query: AuditQuery, fromMs: number) {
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
  const oldestMs = Date.parse(readTo ?? records.at(-1)?.at ?? '');
  /** Time before which matching records may be unread; null if the range is complete. */
  const readToMs = hasNextPage && !(oldestMs < fromMs) ? oldestMs || Date.now() : null;
  // Each request searches only part of the log. Keep fetching until a page is full, so that rare records in a long log
  // are found.
  const isSearching = readToMs !== null && records.length < AUDIT_PAGE;
  useEffect(() => {
    if (isSearching && !isFetching && !isError) void fetchNextPage();
  }, [isSearching, isFetching, isError, fetchNextPage]);
  const rows = changeRows(records, jobs, query, readTo).filter(
    ({ atMs, job }) => atMs >= fromMs || job?.endedAtMs === null,
  );
  const isUnknown = isLoading || (rows.length === 0 && (isSearching || isError));
  return {
    pages,
    rows: isUnknown ? undefined : rows,
    readToMs,
    searchedTo: isSearching ? readTo : undefined,
  };
}

/** Returns the change that an address names, even if the list does not have it. */
export function useOpenChange(
  rows: readonly ChangeRow[] | undefined,
  { seq, job: id }: ActivitySearch,
): ChangeRow | undefined {
  const job = useJob(id ?? null);
  const listed = rows?.find(({ key, record }) =>
    id === undefined ? record !== undefined && String(record.seq) === seq : key === id,
  );
  const enabled = rows !== undefined && listed === undefined && /^\d{1,14}$/.test(seq ?? '');
  const { data: record } = useQuery({ ...auditRecordQuery(Number(seq)), enabled });
  return listed ?? (job ? jobRow(job) : record ? recordRow(record) : undefined);
}
