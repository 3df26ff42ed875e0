import type { WatchList } from '@vivarium/contract';

/**
 * Returns the number of distinct watched paths, or null if not all watches were listed. `totals.paths` cannot be used
 * instead, because it counts a path once for each member on which it is watched.
 */
export function exactPathCount({ totals, counts, blind }: WatchList, isFiltered: boolean): number | null {
  if (counts !== undefined && counts.paths > 0 && !isFiltered && blind.length === 0) return counts.paths;
  return totals?.paths === 0 ? 0 : null;
}
