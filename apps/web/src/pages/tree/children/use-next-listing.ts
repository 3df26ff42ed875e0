import { useQueries, useQuery } from '@tanstack/react-query';
import { LISTING_PAGE, type ListingRowsQuery, type ListingView } from '@vivarium/contract';
import { useLayoutEffect } from 'react';
import { listingRowsQuery } from '../../../shared/api/children.ts';
import { nameOf } from '../../../shared/path.ts';

/** Most rows whose new indexes are requested, and the length of their encoded names. Both must fit a URL. */
const LOCATED_ROWS_MAX = 8;
const LOCATED_CHARS_MAX = 8_000;

/** The positions of the user's rows in a listing that has replaced the previous one. */
export interface Arrival {
  /** The query of that listing, as JSON. */
  readonly query: string;
  /** The pages around those rows. They stay loaded, so that the table finds its rows by key. */
  readonly pages: readonly number[];
  /** The index of each located row by its path. A removed row has the index at which it would be. */
  readonly places: ReadonlyMap<string, number>;
}

export interface NextListing {
  /** The listing that should replace the shown one. */
  readonly next: ListingView | undefined;
  readonly show: (next: ListingView) => void;
}

interface UserRows {
  /** The paths of the rendered rows. */
  readonly inView: readonly string[];
  readonly cursor: string | undefined;
  /** Whether the shown listing fits one page. */
  readonly isShort: boolean;
  /** False while the rows answer an earlier query. Their places do not matter then. */
  readonly isSettled: boolean;
}

/**
 * Shows the next listing as soon as it has loaded the pages to which the visible rows and the cursor's row have moved.
 * The table can then change in one render, without dropping a key press or closing an open cell.
 */
export function useNextListing(
  query: ListingRowsQuery,
  { next, show }: NextListing,
  onArrival: (arrival: Arrival) => void,
  rows: UserRows,
): void {
  const nextQuery = { ...query, listing: next?.id ?? '' };
  const isNeeded = next !== undefined && next.id !== query.listing && rows.isSettled;
  const paths = isNeeded && !(rows.isShort && next.total <= LISTING_PAGE) ? choosePaths(rows) : [];
  const { located, places } = usePlaces(nextQuery, paths);
  const reach = rows.inView.length;
  const last = (located.data?.matches ?? 0) - 1;
  const pages = [...places.values()].flatMap((place) =>
    pagesBetween(Math.max(0, place - reach), Math.min(last, place + reach)),
  );
  const loads = useQueries({
    queries: (isNeeded ? [...new Set([0, ...pages])] : []).map((page) => listingRowsQuery(nextQuery, page)),
  });
  // A failed request does not keep the listing back. The table reports it when it repeats the request.
  const isLoaded = (paths.length === 0 || !located.isPending) && loads.every(({ isPending }) => !isPending);
  useLayoutEffect(() => {
    if (next === undefined || !isLoaded) return;
    onArrival({ query: JSON.stringify(nextQuery), pages, places });
    show(next);
  });
}

/** Asks for the indexes of some rows in a listing. */
export function usePlaces(query: ListingRowsQuery, paths: readonly string[]) {
  const located = useQuery({
    ...listingRowsQuery({ ...query, locate: paths.map(nameOf).join('/') }, 0),
    enabled: paths.length > 0,
  });
  const places = new Map(
    paths.flatMap((path, nth) => {
      const place = located.data?.places?.[nth] ?? null;
      return place === null ? [] : [[path, place] as const];
    }),
  );
  return { located, places };
}

/** Returns the pages that contain the rows from one index to another, inclusive. */
export function pagesBetween(low: number, high: number): number[] {
  const first = Math.floor(low / LISTING_PAGE);
  return Array.from({ length: Math.floor(high / LISTING_PAGE) + 1 - first }, (_, nth) => first + nth);
}

/** Chooses the cursor's row, and rows from all over the view, because some may be gone or sort elsewhere. */
export function choosePaths({ inView, cursor }: Pick<UserRows, 'inView' | 'cursor'>): string[] {
  const step = Math.ceil(inView.length / LOCATED_ROWS_MAX);
  const spread = inView.filter((_, nth) => nth % step === 0);
  let chars = 0;
  return (cursor === undefined ? spread : [cursor, ...spread]).filter((path) => {
    const { length } = new URLSearchParams({ name: nameOf(path) }).toString();
    if (chars + length > LOCATED_CHARS_MAX) return false;
    chars += length;
    return true;
  });
}
