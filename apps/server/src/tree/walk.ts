import { inParallel } from '../base/in-parallel.ts';

/** Reads one znode, and returns what it found there and the paths to visit below it; null to skip the znode. */
export type Visit<T> = (
  path: string,
) => Promise<{ readonly found: T; readonly next: readonly string[] } | null>;

export interface WalkOptions {
  /** Number of visits that run at the same time. */
  readonly inFlight: number;
  /** Maximum number of znodes in a batch. Default: a batch is one level of the tree. */
  readonly batchSize?: number;
  /** Chooses which paths of a batch to visit, and in which order. Default: all. */
  readonly select?: (paths: string[]) => readonly string[];
}

/**
 * Visits a subtree breadth-first, and yields the results of each batch in that order. `queued` is the number of paths
 * that are left to visit. The next batch starts only when the caller asks for it.
 */
export async function* walk<T>(
  top: string,
  visit: Visit<T>,
  { inFlight, batchSize = Number.POSITIVE_INFINITY, select = (paths) => paths }: WalkOptions,
): AsyncGenerator<{ readonly found: T[]; readonly queued: number }> {
  const queue = [top];
  for (let at = 0; at < queue.length; ) {
    const paths = queue.slice(at, at + batchSize);
    at += paths.length;
    // Remove processed paths from the queue in large blocks, to free their memory.
    if (at > 65_536) {
      queue.splice(0, at);
      at = 0;
    }
    const visited = (await inParallel(select(paths), inFlight, visit)).filter((each) => each !== null);
    for (const { next } of visited) for (const path of next) queue.push(path);
    yield { found: visited.map(({ found }) => found), queued: queue.length - at };
  }
}

export interface Collected<T> {
  found: T[];
  /** Number of visits, including those of skipped znodes. */
  visits: number;
  /** Number of levels that were visited. */
  depth: number;
  /** Whether `select` left out a path. */
  isPartial: boolean;
}

/** Walks the whole tree and collects the results. `select` chooses the paths to visit of each level. */
export async function collect<T>(
  visit: Visit<T>,
  inFlight: number,
  select: (level: string[], soFar: Readonly<Collected<T>>) => readonly string[],
): Promise<Collected<T>> {
  const all: Collected<T> = { found: [], visits: 0, depth: 0, isPartial: false };
  const counted = (level: string[]): readonly string[] => {
    const paths = select(level, all);
    all.visits += paths.length;
    all.depth += 1;
    all.isPartial ||= paths.length < level.length;
    return paths;
  };
  for await (const { found } of walk('/', visit, { inFlight, select: counted }))
    for (const each of found) all.found.push(each);
  return all;
}
