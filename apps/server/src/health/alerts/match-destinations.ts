import type { DeclaredDestination } from '@vivarium/config';

export const isSameDestination = (a: DeclaredDestination, b: DeclaredDestination): boolean =>
  JSON.stringify({ ...a, place: '' }) === JSON.stringify({ ...b, place: '' });

export const hasSameAddress = (a: DeclaredDestination, b: DeclaredDestination): boolean =>
  a.kind === b.kind && JSON.stringify(a.url) === JSON.stringify(b.url);

/**
 * Returns the new index of each earlier destination, which takes over its waiting messages; null if it was removed.
 * Unchanged destinations may move. Any other counts as edited if a new one has taken its place.
 */
export function matchDestinations(
  before: readonly DeclaredDestination[],
  after: readonly DeclaredDestination[],
): (number | null)[] {
  const free = new Set(after.keys());
  const take = (index: number): number | null => (free.delete(index) ? index : null);
  const unchanged = before.map((old) =>
    take(after.findIndex((each, index) => free.has(index) && isSameDestination(old, each))),
  );
  return unchanged.map((index, oldIndex) => index ?? take(oldIndex));
}
