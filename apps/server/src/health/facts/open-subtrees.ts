import { isWithin, Perms, parentOf } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { memoized } from '../../base/memoized.ts';
import type { TreeWalk } from './tree-walk.ts';

export interface OpenSubtrees {
  /** The number of open znodes in each subtree, by the path of its top. */
  readonly sizes: ReadonlyMap<string, number>;
  readonly total: number;
}

/** Returns the subtrees that `world:anyone` may change. It is cached, because a walk is used for minutes. */
export const openSubtreesOf = memoized(({ nodes }: TreeWalk): OpenSubtrees => {
  const topOf = new Map<string, string>();
  const sizes = new Map<string, number>();
  for (const { path, acl } of nodes) {
    const isOpen = acl?.some(
      ({ scheme, id, perms }) => scheme === 'world' && id === 'anyone' && perms & ~Perms.read,
    );
    // ZooKeeper's own znodes are open in every ensemble, and the canary's are Vivarium's.
    if (!isOpen || isWithin(path, '/zookeeper') || isWithin(path, parentOf(CANARY_PATH))) continue;
    const top = topOf.get(parentOf(path)) ?? path;
    topOf.set(path, top);
    sizes.set(top, (sizes.get(top) ?? 0) + 1);
  }
  return { sizes, total: topOf.size };
});
