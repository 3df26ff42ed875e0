import { useQuery } from '@tanstack/react-query';
import type { Change, LatestQuery } from '@vivarium/contract';
import { latestQuery } from '../api/activity.ts';
import { useSummaryView } from '../stores/summary-view.ts';

const INTERVAL_MS = 5_000;

/** Reads the newest entries of the record of events, and keeps them current. */
export function useLatestEvents(query: LatestQuery) {
  const { data, error, isFetching, isFetchedAfterMount } = useQuery(latestQuery(query));
  // Few writes are important.
  const isUrgent = (change: Change): boolean =>
    change.kind === 'notices' ||
    (change.kind === 'event' && (query.level !== 'important' || change.event.path === null));
  useSummaryView(latestQuery(query), { intervalMs: INTERVAL_MS, isUrgent });
  return { data, error, isFromEarlierVisit: isFetching && !isFetchedAfterMount };
}
