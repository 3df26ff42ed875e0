import { isWithin, parentOrNull } from '@vivarium/jute';
import type { Slice } from './import-sink.ts';
import type { ImportSize } from './import-size.ts';

/** A node to import, as `inOrder` yields it. `slice` is null if the file only implies that the node exists. */
export interface OrderedNode {
  readonly path: string;
  readonly slice: Slice | null;
  readonly hasChildren: boolean;
}

/**
 * Yields the nodes of an imported file, parents before their children. Adds any ancestors within `root` that the file
 * omits. If the file is already sorted, its order is kept. The added ancestors count towards `size`.
 */
export function* inOrder(
  slices: ReadonlyMap<string, Slice>,
  folders: ReadonlySet<string>,
  root: string,
  size: ImportSize,
): Generator<OrderedNode> {
  const parents = new Set<string>();
  for (const path of [...slices.keys(), ...folders]) {
    for (let up = parentOrNull(path); up !== null && !parents.has(up); up = parentOrNull(up)) {
      if (up !== '/' && !slices.has(up) && !folders.has(up)) size.add(up);
      parents.add(up);
    }
  }
  const done = new Set<string>();
  const ordered = (path: string): OrderedNode => {
    done.add(path);
    return { path, slice: slices.get(path) ?? null, hasChildren: parents.has(path) };
  };
  for (const path of [...sorted([...slices.keys()], slices), ...folders]) {
    if (done.has(path)) continue;
    const missing: string[] = [];
    for (
      let up = parentOrNull(path);
      up !== null && up !== '/' && isWithin(up, root) && !done.has(up);
      up = parentOrNull(up)
    )
      missing.push(up);
    for (const parent of missing.reverse()) yield ordered(parent);
    yield ordered(path);
  }
}

function sorted(paths: string[], slices: ReadonlyMap<string, Slice>): string[] {
  const seen = new Set<string>();
  const isSorted = paths.every((path) => {
    seen.add(path);
    const parent = parentOrNull(path);
    return parent === null || seen.has(parent) || !slices.has(parent);
  });
  if (isSorted) return paths;
  const depths = new Map(paths.map((path) => [path, path === '/' ? 0 : path.split('/').length]));
  return paths.sort((a, b) => (depths.get(a) ?? 0) - (depths.get(b) ?? 0));
}
