import { type ByteWriter, STAT_BYTES } from '@vivarium/jute';
import { growthStep } from './growth.ts';
import type { NodeId } from './node-id.ts';

const CHUNK_BITS = 12;
const CHUNK_NODES = 1 << CHUNK_BITS;
const CHUNK_MASK = CHUNK_NODES - 1;
/** Number of i32 columns in a node's record. The Stat follows them, so reading a node takes one or two cache lines. */
const COLUMNS = 8;
const RECORD_WORDS = COLUMNS + STAT_BYTES / 4;
const RECORD_BYTES = RECORD_WORDS * 4;
const CHUNK_BYTES = CHUNK_NODES * RECORD_BYTES;
const STAT_OFFSET = COLUMNS * 4;
const TWO_32 = 4294967296;

/** Columns of a node. Each is an i32. */
export const NodeColumn = {
  /** Id of the parent node; -1 for the root, FREE for an unused slot. */
  parent: 0,
  /** Id of the first child. That child's `previous` column points to the last child. */
  firstChild: 1,
  next: 2,
  previous: 3,
  acl: 4,
  /** Hash of the node's full path. A child's hash is computed from this value and the child's name. */
  hash: 5,
  name: 6,
  data: 7,
} as const;
export type NodeColumn = (typeof NodeColumn)[keyof typeof NodeColumn];

/**
 * Offsets in a node's 68-byte Stat. The layout is the wire format, but cversion and ephemeralOwner hold the values of
 * StatPersisted, not those that clients see.
 */
export const StatField = {
  czxid: 0,
  mzxid: 8,
  ctime: 16,
  mtime: 24,
  version: 32,
  cversion: 36,
  aversion: 40,
  ephemeralOwner: 44,
  dataLength: 52,
  numChildren: 56,
  pzxid: 60,
} as const;
export type StatField = (typeof StatField)[keyof typeof StatField];

export const NONE = -1;
const FREE = -2;

/**
 * Slots for nodes, allocated in chunks so that growing copies nothing. A node's slot number never changes. The most
 * recently freed slot is reused first.
 */
export class NodeTable {
  private readonly words: Int32Array[] = [];
  private readonly bytes: Uint8Array[] = [];
  private readonly views: DataView[] = [];
  private firstFree = NONE;
  /** Number of slots ever used, including free ones. */
  limit = 0;
  live = 0;

  /** Returns a slot whose columns are NONE and whose Stat is zero. */
  allocate(): NodeId {
    let node = this.firstFree;
    if (node === NONE) {
      node = this.limit++;
      if (node >>> CHUNK_BITS === this.words.length) this.addChunks();
    } else {
      this.firstFree = this.get(node, NodeColumn.next);
    }
    const row = this.row(node);
    const at = this.rowOffset(node);
    for (let i = 0; i < COLUMNS; i++) row[at + i] = NONE;
    for (let i = COLUMNS; i < RECORD_WORDS; i++) row[at + i] = 0;
    this.live++;
    return node;
  }

  release(node: NodeId): void {
    this.set(node, NodeColumn.parent, FREE);
    this.set(node, NodeColumn.next, this.firstFree);
    this.firstFree = node;
    this.live--;
  }

  isLive(node: NodeId): boolean {
    return node < this.limit && this.get(node, NodeColumn.parent) !== FREE;
  }

  /**
   * Returns the array that contains the node's columns. They start at index `rowOffset(node)`. Use this in loops that
   * read several columns.
   */
  row(node: NodeId): Int32Array {
    return this.words[node >>> CHUNK_BITS] as Int32Array;
  }

  rowOffset(node: NodeId): number {
    return (node & CHUNK_MASK) * RECORD_WORDS;
  }

  get(node: NodeId, column: NodeColumn): number {
    return this.row(node)[this.rowOffset(node) + column] as number;
  }

  set(node: NodeId, column: NodeColumn, value: number): void {
    this.row(node)[this.rowOffset(node) + column] = value;
  }

  /** Returns the array that contains the node's Stat. The Stat starts at index `statOffset(node)`. */
  statBytes(node: NodeId): Uint8Array {
    return this.bytes[node >>> CHUNK_BITS] as Uint8Array;
  }

  statOffset(node: NodeId): number {
    return (node & CHUNK_MASK) * RECORD_BYTES + STAT_OFFSET;
  }

  getI32(node: NodeId, field: StatField): number {
    return this.view(node).getInt32(this.statOffset(node) + field);
  }

  setI32(node: NodeId, field: StatField, value: number): void {
    this.view(node).setInt32(this.statOffset(node) + field, value);
  }

  getI64(node: NodeId, field: StatField): number {
    const at = this.statOffset(node) + field;
    const view = this.view(node);
    return view.getInt32(at) * TWO_32 + view.getUint32(at + 4);
  }

  setI64(node: NodeId, field: StatField, value: number): void {
    putI64(this.view(node), this.statOffset(node) + field, value);
  }

  /** Fills in the zxids and times of a new node. */
  stampCreated(node: NodeId, zxid: number, timeMs: number): void {
    const view = this.view(node);
    const at = this.statOffset(node);
    putI64(view, at + StatField.czxid, zxid);
    putI64(view, at + StatField.mzxid, zxid);
    putI64(view, at + StatField.ctime, timeMs);
    putI64(view, at + StatField.mtime, timeMs);
    putI64(view, at + StatField.pzxid, zxid);
  }

  /** Records a change of the node's data. */
  stampModified(node: NodeId, version: number, zxid: number, timeMs: number): void {
    const view = this.view(node);
    const at = this.statOffset(node);
    putI64(view, at + StatField.mzxid, zxid);
    putI64(view, at + StatField.mtime, timeMs);
    view.setInt32(at + StatField.version, version);
  }

  owner(node: NodeId): bigint {
    const view = this.view(node);
    const at = this.statOffset(node) + StatField.ephemeralOwner;
    // Fast path for owner 0, which nearly all nodes have: reading a bigint would allocate an object.
    return view.getInt32(at) === 0 && view.getInt32(at + 4) === 0 ? 0n : view.getBigInt64(at);
  }

  setOwner(node: NodeId, owner: bigint): void {
    this.view(node).setBigInt64(this.statOffset(node) + StatField.ephemeralOwner, owner);
  }

  /** Appends `length` bytes of the node's Stat, beginning with the field `first`. */
  writeFields(node: NodeId, first: StatField, length: number, writer: ByteWriter): void {
    writer.rawFrom(this.view(node), this.statOffset(node) + first, length);
  }

  private view(node: NodeId): DataView {
    return this.views[node >>> CHUNK_BITS] as DataView;
  }

  private addChunks(): void {
    for (let left = growthStep(this.words.length, CHUNK_BYTES); left > 0; left--) {
      const buffer = new ArrayBuffer(CHUNK_BYTES);
      this.words.push(new Int32Array(buffer));
      this.bytes.push(new Uint8Array(buffer));
      this.views.push(new DataView(buffer));
    }
  }
}

function putI64(view: DataView, at: number, value: number): void {
  view.setInt32(at, Math.floor(value / TWO_32));
  view.setInt32(at + 4, value);
}
