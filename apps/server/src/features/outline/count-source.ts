import { inParallel } from '@vivarium/base';
import type { Change } from '@vivarium/contract';
import { joinPath, parentOrNull } from '@vivarium/jute';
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
  /** Whether `SubtreeCounts.apply` is called for every create and delete. */
  readonly areWritesReported: () => boolean;
  readonly wallMs: () => number;
}

type ZnodeCount = Pick<PartSize, 'znodes' | 'isCountEstimated' | 'countedAtMs'>;

interface CachedCount {
  readonly atMs: number;
  readonly znodes: number | null;
  /** Creates minus deletes since the count; null if there were none. */
  change: number | null;
  hasMissedChanges: boolean;
}

/**
 * Reads subtree sizes from the ensemble, for use when there is no local copy of the tree. Between two counts of a
 * subtree, it follows the stream's changes. Data sizes are unknown.
 */
export class SubtreeCounts {
  readonly #options: CountSourceOptions;
  readonly #counts = new Map<string, CachedCount>();

  constructor(options: CountSourceOptions) {
    this.#options = options;
  }

  source(nodeCache: NodeCache): TreeSource {
    return sourceOf(nodeCache, (path) => this.#countOf(path));
  }

  apply(change: Change): void {
    if (change.kind === 'reread') for (const cached of this.#counts.values()) cached.hasMissedChanges = true;
    if (change.kind !== 'znode' || this.#counts.size === 0) return;
    if (change.change !== 'created' && change.change !== 'deleted') return;
    this.#counts.delete(change.path);
    for (let path = parentOrNull(change.path); path !== null; path = parentOrNull(path)) {
      const cached = this.#counts.get(path);
      if (cached !== undefined) cached.change = (cached.change ?? 0) + (change.change === 'created' ? 1 : -1);
    }
  }

  async #countOf(path: string): Promise<ZnodeCount> {
    const { count, mayCount, areWritesReported, wallMs } = this.#options;
    const cached = this.#counts.get(path);
    if (cached !== undefined && wallMs() - cached.atMs < COUNT_MS) {
      const { znodes, atMs, change } = cached;
      cached.hasMissedChanges ||= !areWritesReported();
      if (znodes === null) return { znodes };
      if (cached.hasMissedChanges) return { znodes, countedAtMs: atMs };
      return change === null ? { znodes } : { znodes: Math.max(1, znodes + change), isCountEstimated: true };
    }
    if (!mayCount()) return { znodes: null };
    const below = await count(path);
    if (this.#counts.size >= COUNTS_MAX) this.#counts.clear();
    const znodes = below === null ? null : below + 1;
    this.#counts.set(path, { atMs: wallMs(), znodes, change: null, hasMissedChanges: false });
    return { znodes };
  }
}

/** Raises a cached count that the node's newer stat proves too low. */
function atLeast(min: number, count: ZnodeCount): ZnodeCount {
  return count.znodes !== null && count.znodes < min ? { znodes: min, isCountEstimated: true } : count;
}

function sourceOf(nodeCache: NodeCache, countOf: (path: string) => Promise<ZnodeCount>): TreeSource {
  const size = async (path: string): Promise<PartSize | null> => {
    const node = await nodeCache.read(path);
    if (node === null) return null;
    const { stat, made, names } = node;
    const isEphemeral = made.kind === 'ephemeral';
    const count = stat.numChildren === 0 ? { znodes: 1 } : atLeast(stat.numChildren + 1, await countOf(path));
    return {
      path,
      ...count,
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
