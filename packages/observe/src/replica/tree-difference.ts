import { type AuthId, type DataTree, NO_NODE, type NodeId, ownerKind } from '@vivarium/engine';
import type { Stat } from '@vivarium/jute';
import { isReadable } from './sight.ts';

/** Maximum number of differences to list. The comparison stops there. */
const LISTED_MAX = 100_000;

/** Difference between a znode and its earlier state. */
export type NodeChangeKind = 'removed' | 'changed' | 'added';

export interface DifferenceCounts {
  readonly removed: number;
  readonly changed: number;
  readonly added: number;
}

/** A changed znode, or the top of a removed or added subtree. */
export interface Difference {
  readonly path: string;
  readonly what: NodeChangeKind;
  /** Number of znodes in the removed or added subtree, including its top. Always 1 for a changed znode. */
  readonly nodes: number;
}

/** A znode that exists in the past tree, the later tree, or both. */
export interface ComparedNode {
  readonly what: NodeChangeKind | 'same';
  /** Stat in the past tree; null if the znode did not exist then, `hidden` if it may not be read. */
  readonly before: Stat | 'hidden' | null;
  readonly after: Stat | 'hidden' | null;
}

/**
 * Whether the data at a path must not be compared. It then counts as changed if it was written, so that nobody can test
 * a guess by writing it.
 */
type IsMasked = (path: string) => boolean;

const NOTHING: DifferenceCounts = { removed: 0, changed: 0, added: 0 };

/**
 * Compares a past tree with a later one. Only znodes that the given auth ids may list in both trees are compared. The
 * later tree is walked once. A znode is looked up in the past tree only if its mzxid, pzxid or aversion shows that it
 * may have changed.
 */
export class TreeDifference {
  readonly list: Difference[] = [];
  /** True if there are more differences than are listed. */
  isCut = false;
  readonly #then: DataTree;
  readonly #now: DataTree;
  readonly #ids: readonly AuthId[];
  readonly #isMasked: IsMasked;
  /** Zxid of the past tree. Both trees contain all transactions up to this zxid. */
  readonly #zxid: number;
  /** Number of differences in each path's subtree. Paths without differences have no entry. */
  readonly #counts = new Map<string, DifferenceCounts>();

  constructor(
    then: DataTree,
    zxid: number,
    now: DataTree,
    ids: readonly AuthId[],
    isMasked: IsMasked = () => false,
  ) {
    this.#then = then;
    this.#zxid = zxid;
    this.#now = now;
    this.#ids = ids;
    this.#isMasked = isMasked;
    this.#compare();
  }

  /** Returns the number of differences at and below a path. */
  countsAt(path: string): DifferenceCounts {
    return this.#counts.get(path) ?? NOTHING;
  }

  #compare(): void {
    const now = this.#now;
    const root: NodeId = 0;
    let node = root;
    while (node !== NO_NODE && !this.isCut) {
      const isAdded = this.#visit(node);
      // Skip the descendants of an added node, which `#visit` has already counted, and those of an unreadable node.
      const isSkipped = isAdded || !isReadable(now, node, this.#ids);
      node = isSkipped ? behind(now, node, root) : now.nextBelow(node, root);
    }
  }

  /** Compares one node with its past state and finds its removed children. Returns true if the node is new. */
  #visit(node: NodeId): boolean {
    const now = this.#now;
    const isWritten = now.mzxid(node) > this.#zxid;
    const areChildrenNew = now.pzxid(node) > this.#zxid;
    if (!isWritten && !areChildrenNew && now.aversion(node) === 0) return false;
    const path = now.path(node);
    const before = this.#then.find(path);
    if (before === NO_NODE) {
      this.#add(path, 'added', this.#sizeOf(now, node));
      return true;
    }
    if (!isSameNode(this.#then, before, now, node, this.#isMasked(path))) this.#add(path, 'changed', 1);
    if (areChildrenNew && isReadable(now, node, this.#ids)) this.#findRemoved(path, before);
    return false;
  }

  #findRemoved(path: string, parent: NodeId): void {
    const then = this.#then;
    if (!isReadable(then, parent, this.#ids)) return;
    const prefix = path === '/' ? '/' : `${path}/`;
    for (let child = then.firstChild(parent); child !== NO_NODE; child = then.nextSibling(child)) {
      const childPath = prefix + then.name(child);
      if (this.#now.find(childPath) === NO_NODE) this.#add(childPath, 'removed', this.#sizeOf(then, child));
    }
  }

  /** Counts the nodes of a subtree. A node whose ACL denies reading is counted, but its descendants are not. */
  #sizeOf(tree: DataTree, top: NodeId): number {
    let nodes = 0;
    for (let node = top; node !== NO_NODE; ) {
      nodes += 1;
      node = isReadable(tree, node, this.#ids) ? tree.nextBelow(node, top) : behind(tree, node, top);
    }
    return nodes;
  }

  #add(path: string, what: NodeChangeKind, nodes: number): void {
    this.list.push({ path, what, nodes });
    if (this.list.length >= LISTED_MAX) this.isCut = true;
    for (let at: string | null = path; at !== null; at = above(at)) {
      const counts = this.countsAt(at);
      this.#counts.set(at, { ...counts, [what]: counts[what] + nodes });
    }
  }
}

/**
 * Returns the sorted union of a znode's child names in both trees. A tree contributes no names if the znode's ACL in
 * that tree denies reading to `ids`.
 */
export function childNames(then: DataTree, now: DataTree, path: string, ids: readonly AuthId[]): string[] {
  return [...new Set([...listed(then, path, ids), ...listed(now, path, ids)])].sort();
}

/** Compares the znode at `path` in the past tree and in the later tree. */
export function comparedNode(
  then: DataTree,
  now: DataTree,
  path: string,
  ids: readonly AuthId[],
  isMasked: IsMasked = () => false,
): ComparedNode {
  const [before, after] = [then.find(path), now.find(path)];
  const what =
    after === NO_NODE
      ? 'removed'
      : before === NO_NODE
        ? 'added'
        : isSameNode(then, before, now, after, isMasked(path))
          ? 'same'
          : 'changed';
  return { what, before: statOf(then, before, ids), after: statOf(now, after, ids) };
}

function listed(tree: DataTree, path: string, ids: readonly AuthId[]): string[] {
  const node = tree.find(path);
  return node === NO_NODE || !isReadable(tree, node, ids) ? [] : tree.children(node);
}

function statOf(tree: DataTree, node: NodeId, ids: readonly AuthId[]): Stat | 'hidden' | null {
  if (node === NO_NODE) return null;
  return isReadable(tree, node, ids) ? tree.stat(node) : 'hidden';
}

/**
 * Whether two nodes have the same data, ACL and kind. Their versions may differ, because a restored node starts again
 * at version 0.
 *
 * ACLs are compared only if the aversion or czxid differs. A past tree hides nodes by giving them a deny-all ACL, which
 * must not count as a change.
 */
function isSameNode(
  then: DataTree,
  before: NodeId,
  now: DataTree,
  after: NodeId,
  isMasked: boolean,
): boolean {
  const isComparable = !isMasked || now.dataLength(after) === 0;
  const isSameIncarnation = then.stat(before).czxid === now.stat(after).czxid;
  const isData =
    (isSameIncarnation && then.mzxid(before) === now.mzxid(after)) ||
    (isComparable &&
      then.dataLength(before) === now.dataLength(after) &&
      isEqual(then.data(before), now.data(after)));
  if (!isData) return false;
  if (isSameIncarnation && then.aversion(before) === now.aversion(after)) return true;
  const isKind = ownerKind(then.ephemeralOwner(before)) === ownerKind(now.ephemeralOwner(after));
  return isKind && JSON.stringify(then.acl(before)) === JSON.stringify(now.acl(after));
}

function isEqual(a: Uint8Array | null, b: Uint8Array | null): boolean {
  if (a === null || b === null) return a === b;
  return a.every((byte, at) => byte === b[at]);
}

/** Returns the next node of a pre-order walk of `top`, skipping the descendants of `node`; NO_NODE at the end. */
function behind(tree: DataTree, node: NodeId, top: NodeId): NodeId {
  for (let at = node; at !== top; at = tree.parent(at)) {
    const next = tree.nextSibling(at);
    if (next !== NO_NODE) return next;
  }
  return NO_NODE;
}

function above(path: string): string | null {
  if (path === '/') return null;
  const slash = path.lastIndexOf('/');
  return slash === 0 ? '/' : path.slice(0, slash);
}
