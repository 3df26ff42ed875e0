import { compareNames, isWithin, nameOf, parentOf, pathsFromRoot } from '../../../shared/path.ts';
import type { NodeRow, Row } from '../../../shared/stores/loaded-node.ts';
import type { Hit } from './hit.ts';

export interface SearchState {
  readonly text: string;
  readonly hits: readonly Hit[];
  /** Former hits that keep their row for a while, struck out. */
  readonly gone: readonly Hit[];
  /** The rows that the user has expanded or collapsed. */
  readonly toggled: ReadonlyMap<string, boolean>;
  /** The rows of the whole tree. A hit without other hits below it expands to its rows there. */
  readonly whole: readonly Row[];
}

/** Returns the hits and their ancestors as the rows of a tree, by name. */
export function searchResultRows({ text, hits, gone, toggled, whole }: SearchState): Row[] {
  const byPath = new Map([...gone, ...hits].map((hit) => [hit.path, hit]));
  const struck = new Set(gone);
  const childrenOf = new Map<string, Set<string>>();
  for (const path of byPath.keys())
    for (let at = path; at !== '/'; at = parentOf(at))
      childrenOf.set(parentOf(at), (childrenOf.get(parentOf(at)) ?? new Set<string>()).add(at));
  const counts = new Map<string, number>();
  for (const { path } of hits)
    for (const above of pathsFromRoot(path).slice(0, -1)) counts.set(above, (counts.get(above) ?? 0) + 1);
  const rows: Row[] = [];
  const add = (path: string, position: Pick<NodeRow, 'depth' | 'position' | 'setSize'>): void => {
    const hit = byPath.get(path);
    const children = [...(childrenOf.get(path) ?? [])].sort((a, b) => compareNames(nameOf(a), nameOf(b)));
    // The table lists the hits, so the folders that hold only hits begin closed.
    const open = toggled.get(path) ?? (path === '/' || children.some((child) => childrenOf.has(child)));
    rows.push({
      ...{ kind: 'node', path, name: nameOf(path), open, ...position },
      stat: hit?.stat ?? null,
      loading: hit?.stat === undefined,
      mark: hit && struck.has(hit) ? 'deleted' : null,
      hit: hit ? text : null,
      hitsBelow: counts.get(path) ?? 0,
    });
    if (!open) return;
    for (const [index, child] of children.entries())
      add(child, { depth: position.depth + 1, position: index + 1, setSize: children.length });
    if (children.length > 0) return;
    for (const row of whole) if (row.depth > position.depth && isWithin(row.path, path)) rows.push(row);
  };
  if (byPath.size > 0) add('/', { depth: 0, position: 1, setSize: 1 });
  return rows;
}
