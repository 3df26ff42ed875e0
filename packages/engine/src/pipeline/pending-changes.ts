import { type Acl, type ByteReader, ByteWriter, decodeText, parentOf, type Zxid } from '@vivarium/jute';
import { RingQueue } from '../ports/ring-queue.ts';
import { type DataTree, NO_NODE } from '../tree/data-tree.ts';
import { ownerKind } from '../tree/owner-index.ts';
import { isChildOf } from '../tree/path.ts';
import { PathState } from './path-state.ts';
import { PathStates } from './path-states.ts';
import { skipString } from './read-request.ts';

/** Memory for the states of paths without a pending change, which are kept for their decoded path and their node. */
const RETAINED_BYTES = 1024 * 1024;
/** The undo log is reused up to this length. It is freed if a large transaction made it longer. */
const RETAINED_UNDO_MAX = 64;
/** Size of a string's length prefix. */
const LENGTH_BYTES = 4;

interface Undo {
  state: PathState;
  readonly before: PathState;
}

interface CreatedEphemeral {
  readonly path: string;
  readonly owner: bigint;
  readonly zxid: Zxid;
}

/**
 * The effect of all proposed transactions that are not applied yet. A new write is checked against this state, so it
 * need not wait until earlier writes are committed. Source: Apache's outstandingChanges.
 *
 * Each path has one `PathState`, which writes change in place. It is valid until the next transaction is applied. Node
 * ids are remembered beyond that, so every deletion from the tree must be prepared here, or be preceded by `clear`.
 */
export class PendingChanges {
  private readonly tree: DataTree;
  private states = new PathStates();
  private readonly ephemerals = new RingQueue<CreatedEphemeral>();
  private readonly encoded = new ByteWriter();
  /** The first `undoCount` entries undo the transaction that is being prepared. */
  private readonly undo: Undo[] = [];
  private undoCount = 0;
  /** Zxid of the newest change, now and when `states` was last trimmed. */
  private newest = 0;
  private trimmedAt = 0;
  /** The last result of `findParent`, while it is in `states`. Siblings are often written in a row. */
  private lastParent: PathState | null = null;

  constructor(tree: DataTree) {
    this.tree = tree;
  }

  /** Reads a path, and returns its state as the next transaction will see it. Throws JuteError. */
  read(reader: ByteReader): PathState {
    const start = skipString(reader);
    return this.stateOf(reader.bytes, start, reader.offset, null);
  }

  /** Returns the state of a path as the next transaction will see it. */
  get(path: string): PathState {
    const { encoded } = this;
    encoded.reset().string(path);
    return this.stateOf(encoded.bytes, LENGTH_BYTES, encoded.length, path);
  }

  /** Like `get`, but returns undefined if the znode will not exist. */
  find(path: string): PathState | undefined {
    const state = this.get(path);
    return state.exists ? state : undefined;
  }

  /** Like `find`, for the parent of a path. */
  findParent(path: string): PathState | undefined {
    const { lastParent } = this;
    const isCurrent = lastParent !== null && lastParent.zxid > this.tree.lastProcessedZxid;
    const parent = isCurrent && isChildOf(path, lastParent.path) ? lastParent : this.get(parentOf(path));
    this.lastParent = parent;
    return parent.exists ? parent : undefined;
  }

  /** Call before the transaction `zxid` changes a state. */
  edit(state: PathState, zxid: Zxid): void {
    if (this.undoCount === this.undo.length) this.undo.push({ state, before: new PathState('', 0) });
    const undo = this.undo[this.undoCount++] as Undo;
    undo.state = state;
    undo.before.assign(state);
    state.zxid = zxid;
    this.newest = zxid;
  }

  /** Adds a znode to its parent. */
  create(state: PathState, parent: PathState, owner: bigint, acl: readonly Acl[], zxid: Zxid): void {
    this.edit(parent, zxid);
    parent.childCount++;
    parent.cversion = (parent.cversion + 1) | 0;
    this.edit(state, zxid);
    state.exists = true;
    state.version = 0;
    state.aversion = 0;
    state.cversion = 0;
    state.childCount = 0;
    state.owner = owner;
    state.acl = acl;
    if (ownerKind(owner) !== 'none') this.ephemerals.push({ path: state.path, owner, zxid });
  }

  /** Removes a znode from its parent. */
  delete(state: PathState, parent: PathState, zxid: Zxid): void {
    this.edit(parent, zxid);
    parent.childCount--;
    this.edit(state, zxid);
    state.exists = false;
    state.node = NO_NODE;
  }

  /** Clears the undo log, so that `rollback` does not undo the changes made so far. */
  keep(): void {
    if (this.undo.length > RETAINED_UNDO_MAX) this.undo.length = 0;
    this.undoCount = 0;
  }

  /** Undoes all changes since the last call of `keep()`, newest first. */
  rollback(): void {
    if (this.undoCount === 0) return;
    while (this.ephemerals.peekLast()?.zxid === this.newest) this.ephemerals.pop();
    while (this.undoCount > 0) {
      const { state, before } = this.undo[--this.undoCount] as Undo;
      state.assign(before);
    }
  }

  /** Drops all pending changes. Called when the leader is lost or replaced, or another member proposes. */
  clear(): void {
    if (this.states.sizeBytes === 0) return;
    this.states = new PathStates();
    this.lastParent = null;
    this.ephemerals.clear();
    this.undoCount = 0;
    this.newest = 0;
    this.trimmedAt = 0;
  }

  /** Frees memory after the transactions up to `zxid` have been applied to the tree. */
  release(zxid: Zxid): void {
    const { ephemerals, states } = this;
    while (ephemerals.length > 0 && (ephemerals.peek() as CreatedEphemeral).zxid <= zxid) ephemerals.shift();
    // Wait until the states that survived the last trim can go, or a long backlog would be scanned again and again.
    if (states.sizeBytes <= RETAINED_BYTES || zxid < this.trimmedAt) return;
    states.keepAfter(zxid);
    this.lastParent = null;
    this.trimmedAt = this.newest;
  }

  /** Returns the ephemerals that a session will own, in the order of their creation. */
  ephemeralsOf(owner: bigint): PathState[] {
    const paths = new Set(this.tree.ephemeralsOf(owner));
    for (const created of this.ephemerals) {
      if (created.owner !== owner) continue;
      paths.delete(created.path);
      paths.add(created.path);
    }
    return [...paths].map((path) => this.get(path)).filter((state) => state.exists && state.owner === owner);
  }

  /** Returns the state of the path `bytes[start, end)`. `path` is its text, if the caller has it. */
  private stateOf(bytes: Uint8Array, start: number, end: number, path: string | null): PathState {
    const { tree, states } = this;
    const hash = tree.hashOf(bytes, start, end);
    let state = states.get(hash, bytes, start, end);
    if (state === undefined) {
      state = new PathState(path ?? decodeText(bytes, start, end), hash);
      states.add(state);
    }
    if (state.zxid > tree.lastProcessedZxid) return state;
    // The tree has the root under "" too, but the empty path is not valid in a request.
    const isUnknown = state.node === NO_NODE && end > start;
    state.load(tree, isUnknown ? tree.findBytes(bytes, start, end, hash) : state.node);
    return state;
  }
}
