import { PLANT_SIBLINGS_MAX } from '@vivarium/contract';
import type { RecencyTracker } from '../features/outline/recency.ts';

/**
 * Chooses which children of a znode to include, and returns them sorted by name. Prefers the most recently changed
 * subtrees and breaks ties by name. `/zookeeper` has the lowest priority.
 */
export function chooseChildren(
  parent: string,
  names: readonly string[],
  recency: RecencyTracker,
  alive: ReadonlySet<string>,
): string[] {
  if (names.length <= PLANT_SIBLINGS_MAX) return [...names].sort();
  const prefix = parent === '/' ? '/' : `${parent}/`;
  const rank = (name: string): number => {
    const path = prefix + name;
    if (path === '/zookeeper') return -2;
    return Math.max(recency.at(path) ?? -1, alive.has(path) ? 0 : -1);
  };
  const ranked = names.map((name) => ({ name, rank: rank(name) }));
  ranked.sort((a, b) => b.rank - a.rank || (a.name < b.name ? -1 : 1));
  return ranked
    .slice(0, PLANT_SIBLINGS_MAX)
    .map(({ name }) => name)
    .sort();
}
