import { type Visit, walk } from '@vivarium/client';

export type { Visit };

export interface WalkResult<T> {
  found: T[];
  /** Number of visits, including those of skipped znodes. */
  visits: number;
  /** Number of levels that were visited. */
  depth: number;
  /** Whether `select` left out a path. */
  isPartial: boolean;
}

/**
 * Walks the tree below `root`, `size` znodes at a time, and collects the results. `select` chooses the paths to visit of each
 * level.
 */
export async function collectFromTree<T>(
  visit: Visit<T>,
  size: number,
  select: (level: string[], soFar: Readonly<WalkResult<T>>) => readonly string[],
  root = '/',
): Promise<WalkResult<T>> {
  const all: WalkResult<T> = { found: [], visits: 0, depth: 0, isPartial: false };
  const alone = async (path: string) => ({ found: await visit(path), next: [] });
  for (let level = [root]; level.length > 0;) {
    const paths = select(level, all);
    all.visits += paths.length;
    all.depth += 1;
    all.isPartial ||= paths.length < level.length;
    level = [];
    for await (const { found } of walk(paths, alone, { size })) {
      for (const visited of found) {
        if (visited === null) continue;
        all.found.push(visited.found);
        for (const path of visited.next) level.push(path);
      }
    }
  }
  return all;
}
