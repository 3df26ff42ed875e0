import type { WatchList } from '@vivarium/contract';

/**
 * Returns the number of distinct watched paths, or null if the list is incomplete or not grouped by path.
 * `totals.paths` cannot be used instead, because it counts a path once for each member on which it is watched.
 */
export function exactPathCount(
  { totals, byPath, more, blind }: WatchList,
  isFiltered: boolean,
): number | null {
  if (byPath.length > 0 && !isFiltered && !more && blind.length === 0) return byPath.length;
  return totals?.paths === 0 ? 0 : null;
}
