import { type QueryClient, queryOptions } from '@tanstack/react-query';
import type { CleanupPlanBody } from '@vivarium/contract';
import {
  LISTING_PAGE,
  type ListingResult,
  type ListingRowsQuery,
  type ListingView,
} from '@vivarium/contract';
import { get, post } from '../http/call.ts';

const PROGRESS_MS = 250;
/** How long rows stay cached after they have left the screen, ms. */
const ROWS_TTL_MS = 30_000;

/** Has the server read all children of a znode. `count` is their last known number. */
export const listingQuery = (path: string, count: number, evenMany = false) =>
  queryOptions({
    queryKey: ['listing', path, evenMany],
    queryFn: ({ client }) =>
      get('/api/children/listing', {
        path,
        evenMany: evenMany ? 'true' : null,
        few: count <= LISTING_PAGE ? 'true' : null,
        withRows: count <= LISTING_PAGE ? 'true' : null,
      }).then((result) => storeFirstRows(client, result)),
    // Long enough for the table to take over a listing that a click in the tree has asked for.
    gcTime: 250,
  });

/** Caches the rows that came with a listing, and returns the listing without them. */
function storeFirstRows(queries: QueryClient, { firstRows, ...listing }: ListingResult): ListingView {
  if (firstRows !== undefined)
    void queries.prefetchQuery({ ...listingRowsQuery({ listing: listing.id }, 0), initialData: firstRows });
  return listing;
}

/** Lists the first children of a large folder with their rows, before the server is busy with the others. */
export async function fetchFirstChildren(
  queries: QueryClient,
  path: string,
  signal: AbortSignal,
): Promise<ListingView> {
  return storeFirstRows(
    queries,
    await get('/api/children/listing', { path, first: 'true', withRows: 'true' }, signal),
  );
}

/** Has the server read the children that have changed. `after` is the listing that is shown. */
export const fetchListingUpdate = (
  path: string,
  after: string,
  evenMany: boolean,
  signal: AbortSignal,
): Promise<ListingView> =>
  get('/api/children/listing', { path, after, evenMany: evenMany ? 'true' : null }, signal);

/** Waits a moment, and asks how far a listing has been read. The server stops reading if nobody asks. */
export async function fetchListingProgress(
  path: string,
  id: string,
  signal: AbortSignal,
): Promise<ListingView> {
  await new Promise((resolve) => setTimeout(resolve, PROGRESS_MS));
  return get('/api/children/listing', { path, id }, signal);
}

/** Fetches from the listing `next` the pages that are shown of the listing `shown`, so that they can change at once. */
export async function prefetchShownRows(queries: QueryClient, shown: string, next: string): Promise<void> {
  const pages = queries
    .getQueryCache()
    .findAll({ queryKey: ['listing rows', { listing: shown }], type: 'active' });
  await Promise.all(
    pages.map(({ queryKey }) => {
      const [, query, page] = queryKey as [string, ListingRowsQuery, number];
      return (
        query.against ??
        query.locate ??
        queries.prefetchQuery(listingRowsQuery({ ...query, listing: next }, page))
      );
    }),
  );
}

export const listingRowsQuery = (query: ListingRowsQuery, page: number) =>
  queryOptions({
    queryKey: ['listing rows', query, page],
    queryFn: ({ signal }) =>
      get('/api/children/rows', { from: String(page * LISTING_PAGE), ...query }, signal),
    gcTime: ROWS_TTL_MS,
  });

/** The matches of `query` in the listing `newer`, compared with those in its own. */
export const newerRowsQuery = (query: ListingRowsQuery, newer: string) =>
  queryOptions({
    ...listingRowsQuery({ ...query, listing: newer, against: query.listing }, 0),
    placeholderData: (before, requested) =>
      (requested?.queryKey[1] as ListingRowsQuery | undefined)?.against === query.listing
        ? before
        : undefined,
  });

export const planCleanup = (body: CleanupPlanBody) => post('/api/bulk/cleanup-plan', body);
