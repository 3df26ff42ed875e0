import { OUTLINE_NODES_MAX, type OutlineNode } from '@vivarium/contract';
import { joinPath, parentOrNull } from '@vivarium/jute';
import { collectFromTree } from '../../tree/walk.ts';
import { OWN_NODES } from './choose-applications.ts';
import type { CachedOutlineNode, NodeCache } from './node-cache.ts';
import type { RecencyTracker } from './recency.ts';
import type { PartSize, TreeSource } from './tree-source.ts';

const READS_IN_FLIGHT = 16;

/** All znodes of a small tree, parents before children, siblings by name. */
export interface SmallTree {
  readonly nodes: readonly OutlineNode[];
  readonly source: TreeSource;
}

/**
 * Reads every znode except the internal ones of ZooKeeper and Vivarium. Returns null if the tree has more than
 * `OUTLINE_NODES_MAX` such znodes, which is too many to draw.
 */
export async function readSmallTree(
  nodeCache: NodeCache,
  recency: RecencyTracker,
): Promise<SmallTree | null> {
  let isTooWide = false;
  const visit = async (path: string) => {
    const cached = await nodeCache.read(path);
    if (cached === null) return null;
    isTooWide ||= cached.stat.numChildren > OUTLINE_NODES_MAX;
    const children = [...(cached.names ?? [])].sort().map((name) => joinPath(path, name));
    return { found: { path, found: cached }, next: children.filter((child) => !OWN_NODES.has(child)) };
  };
  const { found: read, isPartial } = await collectFromTree(visit, READS_IN_FLIGHT, (level, { found }) =>
    isTooWide || found.length + level.length > OUTLINE_NODES_MAX + 1 ? [] : level,
  );
  if (isTooWide || isPartial) return null;
  const nodes = await Promise.all(read.map(({ path, found }) => nodeCache.draw(path, found, recency)));
  return { nodes, source: sourceOf(read) };
}

/** Builds a `TreeSource` by summing subtree sizes over the znodes that were read. */
function sourceOf(read: readonly { readonly path: string; readonly found: CachedOutlineNode }[]): TreeSource {
  const sizes = new Map<string, { -readonly [K in keyof PartSize]: NonNullable<PartSize[K]> }>();
  for (const { path, found } of read) {
    const { stat, made, names } = found;
    const own = { znodes: 0, bytes: 0, ephemerals: 0 };
    // Do not count the internal znodes (`OWN_NODES`) among the children of the root.
    const children =
      path === '/'
        ? [...(names ?? [])].filter((name) => !OWN_NODES.has(`/${name}`)).length
        : stat.numChildren;
    sizes.set(path, { path, ...own, children, isClosed: names === null });
    for (let at: string | null = path; at !== null; at = parentOrNull(at)) {
      const size = sizes.get(at);
      if (size === undefined) continue;
      size.znodes += 1;
      size.bytes += stat.dataLength;
      if (made.kind === 'ephemeral') size.ephemerals += 1;
    }
  }
  return {
    size: async (path) => sizes.get(path) ?? null,
    largestBelow: async (path, most) =>
      [...sizes.values()]
        .filter((each) => each.path !== '/' && parentOrNull(each.path) === path)
        .sort((a, b) => b.znodes - a.znodes || (a.path < b.path ? -1 : 1))
        .slice(0, most)
        .map((each) => each.path),
  };
}
