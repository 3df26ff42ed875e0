import type { Acl, Zxid } from '@vivarium/jute';
import { Fifo } from '../ports/fifo.ts';
import { type DataTree, NO_NODE, type NodeId } from '../tree/data-tree.ts';

export const DATA_AS_IN_TREE = -1;
/** The undo log's array (`hidden`) is reused up to this length. It is freed if a large multi made it longer. */
const HIDDEN_KEPT = 16;
/** Placeholder zxid of a `Change` that only mirrors the tree, with no pending transaction behind it. */
const NOT_PENDING = 0 as Zxid;

/** State of a path once all transactions proposed so far are applied. */
export class Change {
  readonly path: string;
  /** The node in the tree; NO_NODE if it has yet to be created. */
  readonly node: NodeId;
  zxid: Zxid;
  exists: boolean;
  version: number;
  aversion: number;
  /** The stored cversion, which counts only creates. The cversion in Stat also counts deletes. */
  cversion: number;
  childCount: number;
  /** The stored ephemeralOwner: a session id, or the special value that marks a container or TTL node. */
  owner: bigint;
  acl: readonly Acl[];
  /** Length of the znode's data in bytes; `DATA_AS_IN_TREE` while no pending transaction changes the data. */
  dataLength: number;

  constructor(path: string, node: NodeId, owner: bigint, acl: readonly Acl[], dataLength: number) {
    this.path = path;
    this.node = node;
    this.zxid = NOT_PENDING;
    this.exists = true;
    this.version = 0;
    this.aversion = 0;
    this.cversion = 0;
    this.childCount = 0;
    this.owner = owner;
    this.acl = acl;
    this.dataLength = dataLength;
  }

  /** True if this state comes from a transaction that is not applied yet. */
  get isPending(): boolean {
    return this.zxid !== NOT_PENDING;
  }

  /** Returns a `Change` that may be modified: a copy if this one belongs to a pending transaction, otherwise itself. */
  editable(): Change {
    if (this.zxid === NOT_PENDING) return this;
    const copy = new Change(this.path, this.node, this.owner, this.acl, this.dataLength);
    copy.version = this.version;
    copy.aversion = this.aversion;
    copy.cversion = this.cversion;
    copy.childCount = this.childCount;
    return copy;
  }
}

/**
 * The effect of all proposed transactions that are not applied yet. A new write is checked against this state, so it
 * need not wait until earlier writes are committed. Source: Apache's outstandingChanges.
 */
export class PendingChanges {
  private readonly tree: DataTree;
  private readonly latest = new Map<string, Change>();
  private readonly queue = new Fifo<Change>();
  /** Undo log for `rollback`: the entries of `latest` that were replaced since the last call of `keep`. */
  private readonly hidden: (Change | undefined)[] = [];
  /** Number of entries in use in the undo log (`hidden`). The array is reused, so it may be longer. */
  private hiddenCount = 0;

  constructor(tree: DataTree) {
    this.tree = tree;
  }

  get size(): number {
    return this.queue.length;
  }

  /**
   * Returns the state of a path as the next transaction will see it; undefined if the znode will not exist. The caller
   * must not modify the result.
   */
  find(path: string): Change | undefined {
    const pending = this.latest.get(path);
    if (pending !== undefined) return pending.exists ? pending : undefined;
    const { tree } = this;
    const node = tree.find(path);
    // `tree.find('')` returns the root, but the empty path is not valid in a request.
    if (node === NO_NODE || path.length === 0) return undefined;
    const change = new Change(path, node, tree.ephemeralOwner(node), tree.acl(node), DATA_AS_IN_TREE);
    change.version = tree.version(node);
    change.aversion = tree.aversion(node);
    change.cversion = tree.storedCversion(node);
    change.childCount = tree.numChildren(node);
    return change;
  }

  exists(path: string): boolean {
    const pending = this.latest.get(path);
    return pending === undefined ? this.tree.find(path) !== NO_NODE : pending.exists;
  }

  add(change: Change, zxid: Zxid): void {
    change.zxid = zxid;
    this.hidden[this.hiddenCount++] = this.latest.get(change.path);
    this.latest.set(change.path, change);
    this.queue.push(change);
  }

  /** Clears the undo log, so that `rollback` does not undo the changes made so far. */
  keep(): void {
    if (this.hiddenCount > HIDDEN_KEPT) this.hidden.length = 0;
    this.hiddenCount = 0;
  }

  /** Undoes all changes since the last call of `keep()`, newest first. */
  rollback(): void {
    while (this.hiddenCount > 0) {
      const hidden = this.hidden[--this.hiddenCount];
      const change = this.queue.pop() as Change;
      if (hidden === undefined) this.latest.delete(change.path);
      else this.latest.set(change.path, hidden);
    }
  }

  /** Drops all pending changes. Called when the leader is lost or replaced. */
  clear(): void {
    this.latest.clear();
    this.queue.clear();
    this.hidden.length = 0;
    this.hiddenCount = 0;
  }

  /** Drops the pending changes up to `zxid`. Call it once they have been applied to the tree. */
  release(zxid: Zxid): void {
    for (let change = this.queue.peek(); change !== undefined && change.zxid <= zxid; ) {
      this.queue.shift();
      if (this.latest.get(change.path) === change) this.latest.delete(change.path);
      change = this.queue.peek();
    }
  }

  /**
   * Returns the ephemerals that a session will own: those in the tree, minus pending deletes, plus pending
   * creates.
   */
  ephemeralsOf(owner: bigint): string[] {
    const paths = new Set(this.tree.ephemeralsOf(owner));
    for (const change of this.queue) {
      if (!change.exists) paths.delete(change.path);
      else if (change.owner === owner) paths.add(change.path);
    }
    return [...paths];
  }
}
