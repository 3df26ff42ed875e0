import {
  type Acl,
  type ByteWriter,
  decodeText,
  type SessionId,
  STAT_BYTES,
  type Stat,
  type Zxid,
} from '@vivarium/jute';
import { AclTable, OPEN_ACL_ID } from './acl-table.ts';
import { ByteArena, EMPTY_REF, NULL_REF } from './byte-arena.ts';
import type { BytePattern } from './byte-pattern.ts';
import { ChildLists } from './child-lists.ts';
import { NO_NODE, type NodeId, ROOT } from './node-id.ts';
import { NodeNames } from './node-names.ts';
import { NONE, NodeColumn, NodeTable, StatField } from './node-table.ts';
import { OwnerIndex, ownerKind } from './owner-index.ts';
import { lastSlash } from './path.ts';
import { hashBytes, hashChild, PathIndex } from './path-index.ts';

const SLASH = 0x2f;
/** Size of a string's length prefix. */
const LENGTH_BYTES = 4;
const SCRATCH_BYTES = 1024;
const CONTAINER_TOP_BYTE = 0x80;
const TTL_TOP_BYTE = 0xff;
const utf8 = new TextEncoder();

/**
 * Low-level storage of znodes as rows of typed arrays: lookup, reads and parent-child links. The subclass `DataTree`
 * adds ZooKeeper's semantics. Reads allocate nothing.
 */
export class NodeStore {
  protected table = new NodeTable();
  protected names = new NodeNames(this.table);
  protected index = new PathIndex(this.table, this.names);
  protected values = new ByteArena();
  protected acls = new AclTable();
  protected ownerIndex = new OwnerIndex();
  protected readonly hashSeed: number;
  private readonly childLists = new ChildLists();
  /** Reusable buffer for the UTF-8 bytes of a path. */
  protected scratch = new Uint8Array(SCRATCH_BYTES);
  protected sizeBytes = 0;

  protected constructor(hashSeed: number) {
    this.hashSeed = hashSeed | 0;
  }

  /** Removes all nodes, including the root. */
  protected reset(): void {
    this.table = new NodeTable();
    this.names = new NodeNames(this.table);
    this.index = new PathIndex(this.table, this.names);
    this.values = new ByteArena();
    this.acls = new AclTable();
    this.ownerIndex = new OwnerIndex();
    this.childLists.clear();
    this.sizeBytes = 0;
  }

  find(path: string): NodeId {
    return this.findBytes(this.scratchBytesOf(path), 0, this.scratchLength);
  }

  /** Returns the deepest existing ancestor of a path, which itself need not exist. The root is its own ancestor. */
  findAbove(path: string): NodeId {
    const bytes = this.scratchBytesOf(path);
    let above = NO_NODE;
    for (
      let end = lastSlash(bytes, this.scratchLength);
      end >= 0 && above === NO_NODE;
      end = lastSlash(bytes, end)
    )
      above = this.findBytes(bytes, 0, end);
    return above;
  }

  /** Like `find`, but takes the path as UTF-8 bytes, as they arrive in a request. Creates no string. */
  findBytes(bytes: Uint8Array, start: number, end: number, hash = this.hashOf(bytes, start, end)): NodeId {
    const length = end - start;
    if (length <= 1 && (length === 0 || bytes[start] === SLASH))
      return this.table.live === 0 ? NO_NODE : ROOT;
    return this.index.find(hash, bytes, start, end);
  }

  /** Returns the hash of a path in UTF-8 bytes, which clients cannot predict. */
  hashOf(bytes: Uint8Array, start: number, end: number): number {
    return hashBytes(this.hashSeed, bytes, start, end);
  }

  path(node: NodeId): string {
    if (node === ROOT) return '/';
    const bytes = new Uint8Array(this.names.pathLength(node));
    this.names.putPath(node, bytes, bytes.length);
    return decodeText(bytes, 0, bytes.length);
  }

  /** Returns the parent of a node; NO_NODE for the root. */
  parent(node: NodeId): NodeId {
    return this.table.get(node, NodeColumn.parent);
  }

  /** Returns the oldest child, or NO_NODE. */
  firstChild(node: NodeId): NodeId {
    return this.table.get(node, NodeColumn.firstChild);
  }

  /** Returns the next sibling in insertion order, or NO_NODE. */
  nextSibling(node: NodeId): NodeId {
    return this.table.get(node, NodeColumn.next);
  }

  /** Appends the 68 bytes of a Stat. */
  writeStat(node: NodeId, writer: ByteWriter): void {
    const to = writer.length;
    this.table.writeFields(node, StatField.czxid, STAT_BYTES, writer);
    const into = writer.bytes;
    writer.putI32(to + StatField.cversion, this.shownCversion(node));
    const top = into[to + StatField.ephemeralOwner];
    if ((top === CONTAINER_TOP_BYTE || top === TTL_TOP_BYTE) && this.shownOwner(node) === 0n) {
      into.fill(0, to + StatField.ephemeralOwner, to + StatField.ephemeralOwner + 8);
    }
  }

  /** Appends the data as a jute buffer (length -1 for null). */
  writeData(node: NodeId, writer: ByteWriter): void {
    const ref = this.table.get(node, NodeColumn.data);
    if (ref === NULL_REF) {
      writer.i32(-1);
      return;
    }
    const length = this.table.getI32(node, StatField.dataLength);
    writer.i32(length);
    this.values.write(ref, length, writer);
  }

  /** Appends the names of the children as a vector of strings. */
  writeChildren(node: NodeId, writer: ByteWriter): void {
    if (this.childLists.write(node, writer)) return;
    const start = writer.length;
    const count = this.numChildren(node);
    writer.i32(count);
    if (count === 0) return;
    // Reserve space for the whole list to avoid repeated growth, assuming that all names are as long as the first.
    writer.reserve(count * (LENGTH_BYTES + this.names.length(this.firstChild(node))));
    for (let child = this.firstChild(node); child !== NONE; child = this.nextSibling(child)) {
      this.names.write(child, writer);
    }
    this.childLists.noteRead(node, count, writer, start);
  }

  /**
   * Appends a node in the format of a snapshot: path, data, ACL id and StatPersisted. A caller that has the parent's
   * path from `writePath` passes it.
   */
  writeSnapshotNode(node: NodeId, writer: ByteWriter, parentPath?: ByteWriter): void {
    const lengthAt = writer.skipI32();
    if (parentPath === undefined || node === ROOT) this.writePath(node, writer);
    else this.names.writeBelow(parentPath, node, writer);
    writer.putI32(lengthAt, writer.length - lengthAt - LENGTH_BYTES);
    this.writeData(node, writer);
    writer.i64(this.table.get(node, NodeColumn.acl));
    this.table.writeFields(node, StatField.czxid, StatField.dataLength, writer);
    this.table.writeFields(node, StatField.pzxid, 8, writer);
  }

  /**
   * Appends the bytes from which a node's digest is computed: the path ("" for the root), the data, and the Stat fields
   * in the order that the digest requires. Returns the writer's new length.
   */
  writeDigestInput(node: NodeId, writer: ByteWriter): number {
    this.writePath(node, writer);
    this.values.write(this.table.get(node, NodeColumn.data), this.dataLength(node), writer);
    this.table.writeFields(node, StatField.czxid, 16, writer);
    this.table.writeFields(node, StatField.pzxid, 8, writer);
    this.table.writeFields(node, StatField.ctime, 36, writer);
    return writer.length;
  }

  /** Appends a node's path ("" for the root) without a length prefix. */
  writePath(node: NodeId, writer: ByteWriter): void {
    const length = this.names.pathLength(node);
    writer.reserve(length);
    writer.length += length;
    this.names.putPath(node, writer.bytes, writer.length);
  }

  stat(node: NodeId): Stat {
    return {
      czxid: this.table.getI64(node, StatField.czxid) as Zxid,
      mzxid: this.mzxid(node),
      ctime: this.table.getI64(node, StatField.ctime),
      mtime: this.mtimeMs(node),
      version: this.version(node),
      cversion: this.shownCversion(node),
      aversion: this.aversion(node),
      ephemeralOwner: this.shownOwner(node) as SessionId,
      dataLength: this.dataLength(node),
      numChildren: this.numChildren(node),
      pzxid: this.pzxid(node),
    };
  }

  /** Returns a copy of the data. */
  data(node: NodeId): Uint8Array | null {
    const ref = this.table.get(node, NodeColumn.data);
    if (ref === NULL_REF) return null;
    const at = this.values.offsetAt(ref);
    return this.values.bytesAt(ref).slice(at, at + this.dataLength(node));
  }

  /** Returns the data without a copy. The view is valid only until the tree changes. */
  dataView(node: NodeId): Uint8Array | null {
    const ref = this.table.get(node, NodeColumn.data);
    if (ref === NULL_REF) return null;
    const at = this.values.offsetAt(ref);
    return this.values.bytesAt(ref).subarray(at, at + this.dataLength(node));
  }

  /** Returns the offset of the first match in the node's name, -1 if there is none. */
  findInName(node: NodeId, pattern: BytePattern): number {
    const at = this.names.offset(node);
    return pattern.find(this.names.bytes(node), at, at + this.names.length(node));
  }

  /** Returns the offset of the first match in the node's data, -1 if there is none. */
  findInData(node: NodeId, pattern: BytePattern): number {
    const ref = this.table.get(node, NodeColumn.data);
    if (ref === NULL_REF) return -1;
    const at = this.values.offsetAt(ref);
    return pattern.find(this.values.bytesAt(ref), at, at + this.dataLength(node));
  }

  /** Returns the length of a node's name in UTF-8 bytes. */
  nameLength(node: NodeId): number {
    return node === ROOT ? 0 : this.names.length(node);
  }

  /** Returns the length of a node's data in bytes; 0 for null. */
  dataLength(node: NodeId): number {
    return this.table.getI32(node, StatField.dataLength);
  }

  name(node: NodeId): string {
    const at = this.names.offset(node);
    return decodeText(this.names.bytes(node), at, at + this.names.length(node));
  }

  /** Returns the names of the children, oldest first. */
  children(node: NodeId): string[] {
    const children: string[] = [];
    for (let child = this.firstChild(node); child !== NONE; child = this.nextSibling(child)) {
      children.push(this.name(child));
    }
    return children;
  }

  numChildren(node: NodeId): number {
    return this.table.getI32(node, StatField.numChildren);
  }

  version(node: NodeId): number {
    return this.table.getI32(node, StatField.version);
  }

  aversion(node: NodeId): number {
    return this.table.getI32(node, StatField.aversion);
  }

  /** Returns the stored cversion, which counts only creates. The cversion in Stat also counts deletes. */
  storedCversion(node: NodeId): number {
    return this.table.getI32(node, StatField.cversion);
  }

  /** Returns the stored ephemeralOwner: a session id, or the special value that marks a container or TTL node. */
  ephemeralOwner(node: NodeId): bigint {
    return this.table.owner(node);
  }

  mzxid(node: NodeId): Zxid {
    return this.table.getI64(node, StatField.mzxid) as Zxid;
  }

  pzxid(node: NodeId): Zxid {
    return this.table.getI64(node, StatField.pzxid) as Zxid;
  }

  mtimeMs(node: NodeId): number {
    return this.table.getI64(node, StatField.mtime);
  }

  ctimeMs(node: NodeId): number {
    return this.table.getI64(node, StatField.ctime);
  }

  acl(node: NodeId): readonly Acl[] {
    return this.acls.list(this.table.get(node, NodeColumn.acl));
  }

  /** True if the node's ACL is world:anyone with all permissions. This common case needs no permission check. */
  aclIsOpen(node: NodeId): boolean {
    return this.table.get(node, NodeColumn.acl) === OPEN_ACL_ID;
  }

  /** Returns the cversion of Stat, which also counts deleted children. Source: Apache's DataNode. */
  private shownCversion(node: NodeId): number {
    return (2 * this.storedCversion(node) - this.numChildren(node)) | 0;
  }

  private shownOwner(node: NodeId): bigint {
    const owner = this.table.owner(node);
    return ownerKind(owner) === 'session' ? owner : 0n;
  }

  /** Looks up a child of `parent`. bytes[0, end) is the child's full path, and its name begins at `start`. */
  protected childOf(parent: NodeId, bytes: Uint8Array, start: number, end: number): NodeId {
    return this.index.find(
      hashChild(this.table.get(parent, NodeColumn.hash), bytes, start, end),
      bytes,
      0,
      end,
    );
  }

  /** Encodes a path as UTF-8 into the scratch buffer and sets `scratchLength`. The next call overwrites the result. */
  protected scratchBytesOf(path: string): Uint8Array {
    const length = path.length;
    if (length * 3 > this.scratch.length) this.scratch = new Uint8Array(length * 3);
    for (let i = 0; i < length; i++) {
      const unit = path.charCodeAt(i);
      if (unit > 0x7f) {
        this.scratchLength = utf8.encodeInto(path, this.scratch).written;
        return this.scratch;
      }
      this.scratch[i] = unit;
    }
    this.scratchLength = length;
    return this.scratch;
  }

  protected scratchLength = 0;

  /** Adds a node as the last child of `parent`. Its name is bytes[start, end), its path bytes[0, end). */
  protected insert(parent: NodeId, bytes: Uint8Array, start: number, end: number): NodeId {
    const table = this.table;
    const node = table.allocate();
    table.set(node, NodeColumn.parent, parent);
    table.set(node, NodeColumn.hash, hashChild(table.get(parent, NodeColumn.hash), bytes, start, end));
    table.set(node, NodeColumn.name, this.names.store(bytes, start, end));
    const first = table.get(parent, NodeColumn.firstChild);
    if (first === NONE) {
      table.set(parent, NodeColumn.firstChild, node);
      table.set(node, NodeColumn.previous, node);
    } else {
      const last = table.get(first, NodeColumn.previous);
      table.set(last, NodeColumn.next, node);
      table.set(node, NodeColumn.previous, last);
      table.set(first, NodeColumn.previous, node);
    }
    table.setI32(parent, StatField.numChildren, this.numChildren(parent) + 1);
    this.childLists.changed(parent);
    this.index.add(node);
    this.sizeBytes += utf16Units(bytes, end);
    return node;
  }

  /**
   * Removes a node without children from the index and from its parent. Its slot stays readable until `free`.
   */
  protected unlink(node: NodeId, path: string): void {
    const table = this.table;
    const parent = table.get(node, NodeColumn.parent);
    const next = table.get(node, NodeColumn.next);
    const previous = table.get(node, NodeColumn.previous);
    const first = table.get(parent, NodeColumn.firstChild);
    this.sizeBytes -= path.length + this.dataLength(node);
    this.index.remove(node);
    if (first === node) table.set(parent, NodeColumn.firstChild, next);
    else table.set(previous, NodeColumn.next, next);
    if (next !== NONE) table.set(next, NodeColumn.previous, previous);
    else if (first !== node) table.set(first, NodeColumn.previous, previous);
    table.setI32(parent, StatField.numChildren, this.numChildren(parent) - 1);
    this.childLists.changed(parent);
  }

  /** Frees the slot of an unlinked node, with its name, data and ACL. */
  protected free(node: NodeId): void {
    this.acls.release(this.table.get(node, NodeColumn.acl));
    this.values.release(this.table.get(node, NodeColumn.data), this.dataLength(node));
    this.names.release(node);
    this.table.release(node);
  }

  protected putData(node: NodeId, data: Uint8Array | null): void {
    const before = this.dataLength(node);
    const after = data === null ? 0 : data.length;
    const ref = this.table.get(node, NodeColumn.data);
    this.table.set(node, NodeColumn.data, this.values.replace(ref, before, data));
    this.table.setI32(node, StatField.dataLength, after);
    this.sizeBytes += after - before;
  }

  protected addRoot(): void {
    const root = this.table.allocate();
    if (root !== ROOT) throw new Error(`the root got slot ${root}`);
    this.table.set(root, NodeColumn.parent, NO_NODE);
    this.table.set(root, NodeColumn.hash, this.hashSeed);
    this.table.set(root, NodeColumn.data, EMPTY_REF);
    this.table.set(root, NodeColumn.acl, OPEN_ACL_ID);
    // Count one byte for the root's path "/" in the approximate data size.
    this.sizeBytes += 1;
  }
}

/** Returns the length of UTF-8 text in UTF-16 units, the unit in which Apache counts paths for its data size. */
function utf16Units(bytes: Uint8Array, end: number): number {
  let units = 0;
  for (let at = 0; at < end; at++) {
    const byte = bytes[at] as number;
    if ((byte & 0xc0) !== 0x80) units += byte >= 0xf0 ? 2 : 1;
  }
  return units;
}
