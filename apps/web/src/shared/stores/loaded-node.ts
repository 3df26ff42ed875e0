import type { ChildRow, Fault, StatView } from '@vivarium/contract';
import { nameOf } from '../path.ts';
import type { CachedZnode } from './znodes.ts';

export type ChangeMark = 'created' | 'changed' | 'deleted';

/** A znode that the tree view has loaded. */
export interface LoadedNode {
  readonly path: string;
  readonly entry: Readonly<CachedZnode>;
  /** Set for a znode that only an event has named. Its stat is read when it comes into view. */
  isUnread: boolean;
  /** When viewing a past tree: how the znode has changed since. */
  since: ChildRow['since'];
  mark: ChangeMark | null;
  markedAtMs: number;
  /** Sorted names of the children fetched so far; null until the node is expanded. */
  names: string[] | null;
  /** Cached nodes for `names`, in the same order; null when they must be looked up again. */
  kids: LoadedNode[] | null;
  /** True if the node has further children that have not been fetched yet. */
  more: boolean;
  /** Name of one such child that has a row nevertheless, because it was selected by its path. */
  pinned: string | null;
  /** The server's last count of the children. Events do not change it, because a stat may overtake them. */
  total: number;
  open: boolean;
  loading: boolean;
  fault: Fault | null;
  /** The ACL version at the time of `fault`. Another ACL may allow the read. */
  faultAversion: number | undefined;
  /** Cached row object of this znode, reused while nothing changes. */
  row: NodeRow | null;
  /** Index of the cached row in the list of rows; may be outdated. */
  at: number;
}

export interface NodeRow {
  readonly kind: 'node';
  readonly path: string;
  readonly name: string;
  readonly depth: number;
  readonly stat: StatView | null;
  readonly since?: ChildRow['since'] | undefined;
  readonly mark: ChangeMark | null;
  readonly open: boolean;
  readonly loading: boolean;
  readonly setSize: number;
  /** Position among the siblings, from 1; 0 if it is unknown. */
  readonly position: number;
  /** Among the results of a search: the searched text, or null for a mere ancestor of a match. */
  readonly hit?: string | null;
  /** Number of results below the znode. */
  readonly hitsBelow?: number;
}

/**
 * A placeholder row in the tree view. It stands for children that are not fetched yet, are loading, or failed to load.
 */
export interface NoteRow {
  readonly kind: 'more' | 'loading' | 'fault';
  readonly path: string;
  readonly depth: number;
  readonly left: number;
  readonly fault: Fault | null;
}

export type Row = NodeRow | NoteRow;

/** Returns the stat to draw. While a new znode is unread, the store may still have that of its predecessor. */
export function statOf(node: Readonly<LoadedNode> | undefined): StatView | null {
  return node === undefined || node.isUnread ? null : node.entry.lastStat;
}

/** Returns the number of children that have not been fetched. */
export function unlistedOf({ more, total, names }: Readonly<LoadedNode>): number {
  return more ? Math.max(0, total - (names?.length ?? 0)) : 0;
}

/** Returns the existing row if nothing has changed, so that components can compare it by identity. */
export function rowOf(node: LoadedNode, depth: number, position: number, setSize: number): NodeRow {
  const { path, since, mark, open, row } = node;
  const stat = statOf(node);
  const loading = node.loading || node.isUnread;
  const isSame =
    row !== null &&
    row.stat === stat &&
    row.since === since &&
    row.mark === mark &&
    row.open === open &&
    row.loading === loading &&
    row.depth === depth &&
    row.position === position &&
    row.setSize === setSize;
  if (isSame) return row;
  const name = nameOf(path);
  node.row = { kind: 'node', path, name, depth, stat, since, mark, open, loading, setSize, position };
  return node.row;
}

export function blankNode(path: string, entry: Readonly<CachedZnode>): LoadedNode {
  return {
    path,
    entry,
    isUnread: false,
    since: undefined,
    mark: null,
    markedAtMs: 0,
    names: null,
    kids: null,
    more: false,
    pinned: null,
    total: 0,
    open: path === '/',
    loading: false,
    fault: null,
    faultAversion: undefined,
    row: null,
    at: -1,
  };
}
