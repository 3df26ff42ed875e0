import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import { LISTING_PAGE, type ListingRowsQuery } from '@vivarium/contract';
import { get, postMutation } from '../wire/call.ts';
import { faultOf } from '../wire/fault.ts';

const PROGRESS_MS = 250;
const RETRY_MS = 2_000;
/** How long rows stay cached after they have left the screen, ms. */
const ROWS_KEPT_MS = 30_000;

/** Has the server read all children of a znode. Another `round` reads them again. `count` is their last known number. */
export const listingQuery = (path: string, count: number, round = 0, evenMany = false) =>
  queryOptions({
    queryKey: ['listing', path, round, evenMany],
    queryFn: ({ signal }) =>
      get(
        '/api/children/listing',
        { path, evenMany: evenMany ? 'true' : null, few: count <= LISTING_PAGE ? 'true' : null },
        signal,
      ),
    placeholderData: keepPreviousData,
    refetchInterval: ({ state: { error } }) =>
      error !== null && !['NONODE', 'NOAUTH'].includes(faultOf(error).code) && RETRY_MS,
    gcTime: 0,
  });

/** Follows a listing that is being read; `id` is null if there is none. */
export const listingProgressQuery = (path: string, id: string | null) =>
  queryOptions({
    queryKey: ['listing progress', path, id],
    queryFn: ({ signal }) => get('/api/children/listing', { path, id }, signal),
    enabled: id !== null,
    refetchInterval: ({ state }) => state.error === null && state.data?.state === 'reading' && PROGRESS_MS,
    // The server stops reading if nobody asks.
    refetchIntervalInBackground: true,
    gcTime: 0,
  });

export const listingRowsQuery = (query: ListingRowsQuery, page: number) =>
  queryOptions({
    queryKey: ['listing rows', query, page],
    queryFn: ({ signal }) =>
      get('/api/children/rows', { ...query, from: String(page * LISTING_PAGE) }, signal),
    gcTime: ROWS_KEPT_MS,
  });

export const planCleanupMutation = postMutation('/api/bulk/cleanup-plan');

export const cleanupMutation = postMutation('/api/bulk/cleanup');
