import { compareNames, isWithin, nameOf, parentOf } from '../../../shared/path.ts';
import type { NodeRow, Row } from '../../../shared/stores/known.ts';
import type { Hit } from './use-hits.ts';

/** A longer name needs its whole row, unless it is the value that matches. */
const SHORT_NAME_CHARS = 20;

export interface Found {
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
export function foundRows({ text, hits, gone, toggled, whole }: Found): Row[] {
  const byPath = new Map([...gone, ...hits].map((hit) => [hit.path, hit]));
  const struck = new Set(gone);
  const childrenOf = new Map<string, Set<string>>();
  for (const path of byPath.keys())
    for (let at = path; at !== '/'; at = parentOf(at))
      childrenOf.set(parentOf(at), (childrenOf.get(parentOf(at)) ?? new Set<string>()).add(at));
  const rows: Row[] = [];
  const add = (path: string, place: Pick<NodeRow, 'depth' | 'position' | 'setSize'>): void => {
    const hit = byPath.get(path);
    const children = [...(childrenOf.get(path) ?? [])].sort((a, b) => compareNames(nameOf(a), nameOf(b)));
    const open = toggled.get(path) ?? children.length > 0;
    rows.push({
      ...{ kind: 'node', path, name: nameOf(path), open, ...place },
      stat: hit?.stat ?? null,
      loading: hit?.stat === undefined,
      mark: hit && struck.has(hit) ? 'deleted' : null,
      hit: hit
        ? { text, detail: hit.what === 'data' || nameOf(path).length <= SHORT_NAME_CHARS ? hit.detail : null }
        : null,
    });
    if (!open) return;
    for (const [at, child] of children.entries())
      add(child, { depth: place.depth + 1, position: at + 1, setSize: children.length });
    if (children.length > 0) return;
    for (const row of whole) if (row.depth > place.depth && isWithin(row.path, path)) rows.push(row);
  };
  if (byPath.size > 0) add('/', { depth: 0, position: 1, setSize: 1 });
  return rows;
}
