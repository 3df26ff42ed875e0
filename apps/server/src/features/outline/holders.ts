import { type LineName, lineName } from '@vivarium/base';

/**
 * Returns the lowest-numbered ephemeral sequential sibling for each name prefix. In Curator's and ZooKeeper's own
 * recipes, that znode holds the lock or is the leader.
 */
export function holders(siblings: readonly string[]): Set<string> {
  const first = new Map<string, LineName>();
  for (const name of siblings) {
    const found = lineName(name);
    if (found === null) continue;
    const existing = first.get(found.prefix);
    if (existing === undefined || found.number < existing.number) first.set(found.prefix, found);
  }
  return new Set([...first.values()].map(({ name }) => name));
}
