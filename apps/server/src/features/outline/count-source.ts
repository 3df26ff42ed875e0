import { inParallel } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { NodeCache } from './node-cache.ts';
import type { PartSize, TreeSource } from './tree-source.ts';

const READS_IN_FLIGHT = 8;
/** Maximum number of children that `largestBelow` compares by size. It takes the first ones in name order. */
const COMPARED_MAX = 50;
/** How long a descendant count is cached, ms. Counting is expensive: the server scans all znode paths. */
const COUNT_MS = 300_000;
/** Maximum number of cached descendant counts. */
const COUNTS_MAX = 500;

export interface CountSourceOptions {
  /** Returns the number of znodes below a path; null if the server does not count them. */
  count(path: string): Promise<number | null>;
  /** Whether the tree is small enough to call `count`. */
  readonly mayCount: () => boolean;
  readonly wallMs: () => number;
}

/**
 * Reads subtree sizes from the ensemble, for use when there is no local copy of the tree. Znode counts can be five
 * minutes old, and data sizes are unknown.
 */
export function countSource({
  count,
  mayCount,
  wallMs,
}: CountSourceOptions): (nodeCache: NodeCache) => TreeSource {
  const counts = new Map<string, { readonly atMs: number; readonly znodes: number | null }>();
  const countBelow = async (path: string): Promise<number | null> => {
    const cached = counts.get(path);
    if (cached !== undefined && wallMs() - cached.atMs < COUNT_MS) return cached.znodes;
    if (!mayCount()) return null;
    const below = await count(path);
    if (counts.size >= COUNTS_MAX) counts.clear();
    const znodes = below === null ? null : below + 1;
    counts.set(path, { atMs: wallMs(), znodes });
    return znodes;
  };
  return (nodeCache) => sourceOf(nodeCache, countBelow);
}

function sourceOf(nodeCache: NodeCache, countBelow: CountSourceOptions['count']): TreeSource {
  const size = async (path: string): Promise<PartSize | null> => {
    const node = await nodeCache.read(path);
    if (node === null) return null;
    const { stat, made, names } = node;
    const isEphemeral = made.kind === 'ephemeral';
    const znodes = stat.numChildren === 0 ? 1 : await countBelow(path);
    return {
      path,
      znodes,
      bytes: stat.numChildren === 0 ? stat.dataLength : null,
      ephemerals: stat.numChildren === 0 ? Number(isEphemeral) : null,
      children: stat.numChildren,
      isClosed: names === null,
    };
  };
  return {
    size,
    async largestBelow(path, most) {
      const names = [...((await nodeCache.read(path))?.names ?? [])].sort().slice(0, COMPARED_MAX);
      const paths = names.map((name) => joinPath(path, name));
      const sizes = await inParallel(paths, READS_IN_FLIGHT, size);
      return sizes
        .filter((each) => each !== null)
        .sort((a, b) => (b.znodes ?? b.children) - (a.znodes ?? a.children) || (a.path < b.path ? -1 : 1))
        .slice(0, most)
        .map((each) => each.path);
    },
  };
}
