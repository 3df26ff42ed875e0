import { adler32, ByteWriter, type SessionId, SNAPSHOT_MAGIC, type Zxid } from '@vivarium/jute';
import type { DataTree } from '../tree/data-tree.ts';
import { DIGEST_VERSION, nodeDigest } from '../tree/digest.ts';
import { NO_NODE, type NodeId } from '../tree/node-id.ts';
import type { TreeHook } from '../tree/tree-listener.ts';

const VERSION = 2;
const DB_ID = -1;
/** Marker that is written after the last node and after each checksum. */
const END_PATH = '/';
/** If the output buffer is larger than this when it becomes empty, it is replaced to free the memory. */
const RETAINED_CAPACITY_BYTES = 1024 * 1024;

export interface SnapshotOptions {
  /** `stream` omits the file header and the checksums; leaders send this form to learners. */
  readonly framing?: 'file' | 'stream';
  /**
   * If true, appends the tree's digest and a second checksum, which Apache verifies when it loads the file. Computing
   * the digest costs a CRC of every node.
   */
  readonly digest?: boolean;
}

/**
 * Writes a snapshot of the tree at one zxid while the tree keeps changing. Before a node changes or is deleted, it is
 * written together with its unwritten ancestors. So every node is written once, parents first, as it was when the
 * snapshot started. Sessions and the ACL table are copied at the start.
 *
 * Extra memory: one bit per node id, and a buffer of the bytes that `next` has not returned yet. Between two calls of
 * `next`, the buffer grows by the nodes that changed (each once, with unwritten ancestors), but never beyond the size
 * of the snapshot. Source of the format: Apache's FileSnap and DataTree.serialize.
 */
export class SnapshotWriter implements TreeHook {
  private readonly tree: DataTree;
  private readonly zxid: Zxid;
  private readonly sealed: boolean;
  private readonly digested: boolean;
  /** Exclusive upper bound of the node ids that were in use when the snapshot started. */
  private readonly limit: number;
  /** Bitmap by node id: set if the node is already written, or was created after the snapshot started. */
  private readonly written: Uint8Array;
  private readonly ancestors: NodeId[] = [];
  private readonly scratch = new ByteWriter();
  /** The parent of the last written node, and its path. Siblings are often written in a row. */
  private parent: NodeId = NO_NODE;
  private readonly parentPath = new ByteWriter();
  private out = new ByteWriter(64 * 1024);
  /** Offsets in `out`: `next` has returned the bytes up to `taken`; the checksum covers those up to `summed`. */
  private taken = 0;
  private summed = 0;
  private sum = 1;
  private digest = 0n;
  private slot = 0;
  private state: 'nodes' | 'complete' | 'released' = 'nodes';

  /**
   * Starts the snapshot. `zxid` is the last transaction in the tree. The writer observes changes of the tree until all
   * nodes are written or `cancel` is called.
   */
  constructor(
    tree: DataTree,
    sessions: Iterable<{ readonly sessionId: SessionId; readonly timeoutMs: number }>,
    zxid: Zxid,
    options: SnapshotOptions = {},
  ) {
    this.tree = tree;
    this.zxid = zxid;
    this.sealed = options.framing !== 'stream';
    this.digested = this.sealed && options.digest === true;
    this.limit = tree.slotLimit;
    this.written = new Uint8Array((this.limit >>> 3) + 1);
    this.writeStart(sessions);
    tree.addHook(this);
  }

  /** Bytes that `next` has not returned yet. */
  get bufferedBytes(): number {
    return this.out.length - this.taken;
  }

  /** Returns the next bytes of the file: `maxBytes`, or fewer at the end. The caller may keep them. */
  next(maxBytes: number): { bytes: Uint8Array; last: boolean } {
    const { bytes, last } = this.nextView(maxBytes);
    return { bytes: bytes.slice(), last };
  }

  /**
   * Like `next`, but the bytes are valid only until the next call. Copies of a large snapshot would cause a full
   * garbage collection every few dozen megabytes.
   */
  nextView(maxBytes: number): { bytes: Uint8Array; last: boolean } {
    this.compact();
    while (this.state === 'nodes' && this.bufferedBytes < maxBytes) this.writeSome();
    const count = Math.min(maxBytes, this.bufferedBytes);
    const bytes = this.out.bytes.subarray(this.taken, this.taken + count);
    this.taken += count;
    return { bytes, last: this.state !== 'nodes' && this.bufferedBytes === 0 };
  }

  /** Aborts the snapshot and stops observing the tree. */
  cancel(): void {
    this.state = 'released';
    this.tree.removeHook(this);
  }

  beforeChange(node: NodeId): void {
    if (node < this.limit && !this.isWritten(node)) this.writeWithAncestors(node);
  }

  created(node: NodeId): void {
    if (node < this.limit) this.setWritten(node);
  }

  private writeStart(
    sessions: Iterable<{ readonly sessionId: SessionId; readonly timeoutMs: number }>,
  ): void {
    const out = this.out;
    if (this.sealed) {
      out.i32(SNAPSHOT_MAGIC);
      out.i32(VERSION);
      out.i64(DB_ID);
    }
    const countAt = out.skipI32();
    let count = 0;
    for (const { sessionId, timeoutMs } of sessions) {
      out.i64Big(sessionId);
      out.i32(timeoutMs);
      count++;
    }
    out.putI32(countAt, count);
    this.tree.writeAcls(out);
  }

  /** Writes the next unwritten node in id order, or the snapshot's trailer if no node is left. */
  private writeSome(): void {
    const { tree, limit } = this;
    while (this.slot < limit) {
      const node = this.slot++;
      if (this.isWritten(node) || !tree.isLive(node)) continue;
      this.writeWithAncestors(node);
      return;
    }
    tree.removeHook(this);
    this.out.string(END_PATH);
    if (this.sealed) this.writeSeal();
    if (this.digested) {
      this.out.i64(this.zxid);
      this.out.i32(DIGEST_VERSION);
      this.out.i64Big(BigInt.asIntN(64, this.digest));
      this.writeSeal();
    }
    this.state = 'complete';
  }

  /**
   * Writes a node's unwritten ancestors, then the node. The ancestors still exist at this point, because a node is
   * always written before it is deleted, and its ancestors can only be deleted after it.
   */
  private writeWithAncestors(node: NodeId): void {
    const { tree, ancestors } = this;
    for (let at = tree.parent(node); at !== NO_NODE && !this.isWritten(at); at = tree.parent(at))
      ancestors.push(at);
    while (ancestors.length > 0) this.writeNode(ancestors.pop() as NodeId);
    this.writeNode(node);
  }

  private writeNode(node: NodeId): void {
    const { tree, parentPath } = this;
    const parent = tree.parent(node);
    // The id of a deleted parent may be reused, but only by a new node, whose children are never written.
    if (parent !== this.parent) tree.writePath(parent, parentPath.reset());
    this.parent = parent;
    tree.writeSnapshotNode(node, this.out, parentPath);
    if (this.digested) this.digest += BigInt(nodeDigest(tree, node, this.scratch.reset()));
    this.setWritten(node);
  }

  private writeSeal(): void {
    this.addToSum(this.out.length);
    this.out.i64(this.sum);
    this.out.string(END_PATH);
  }

  private addToSum(end: number): void {
    this.sum = adler32(this.out.bytes, this.summed, end, this.sum);
    this.summed = end;
  }

  /**
   * Removes the bytes that `next` has already returned from `out`, once they are at least half of the buffered bytes.
   */
  private compact(): void {
    const left = this.bufferedBytes;
    if (left > this.taken) return;
    if (this.summed < this.taken) this.addToSum(this.taken);
    if (left === 0 && this.out.bytes.length > RETAINED_CAPACITY_BYTES) this.out = new ByteWriter(64 * 1024);
    else this.out.bytes.copyWithin(0, this.taken, this.out.length);
    this.out.length = left;
    this.summed -= this.taken;
    this.taken = 0;
  }

  private isWritten(node: NodeId): boolean {
    return (((this.written[node >>> 3] as number) >>> (node & 7)) & 1) === 1;
  }

  private setWritten(node: NodeId): void {
    this.written[node >>> 3] = (this.written[node >>> 3] as number) | (1 << (node & 7));
  }
}
