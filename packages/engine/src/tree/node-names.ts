import type { ByteWriter } from '@vivarium/jute';
import { type ArenaRef, ByteArena } from './byte-arena.ts';
import { type NodeId, ROOT } from './node-id.ts';
import { NodeColumn, type NodeTable } from './node-table.ts';

const SLASH = 0x2f;
/** First byte of a long name, whose length is in the next four bytes. */
const LONG_NAME = 0xff;

/** Stores the name of each node, length-prefixed, in a `ByteArena`, and builds and compares paths from the names. */
export class NodeNames {
  readonly arena: ByteArena;
  private readonly table: NodeTable;

  constructor(table: NodeTable) {
    this.table = table;
    this.arena = new ByteArena();
  }

  store(bytes: Uint8Array, start: number, end: number): ArenaRef {
    const length = end - start;
    const prefix = prefixBytes(length);
    const ref = this.arena.allocate(prefix + length);
    const into = this.arena.bytesAt(ref);
    let at = this.arena.offsetAt(ref);
    if (prefix === 1) {
      into[at++] = length;
    } else {
      into[at++] = LONG_NAME;
      for (let shift = 24; shift >= 0; shift -= 8) into[at++] = length >>> shift;
    }
    for (let from = start; from < end; from++) into[at++] = bytes[from] as number;
    return ref;
  }

  release(node: NodeId): void {
    const ref = this.table.get(node, NodeColumn.name);
    const length = this.length(node);
    this.arena.release(ref, prefixBytes(length) + length);
  }

  /** Returns the length of a node's name in bytes. */
  length(node: NodeId): number {
    const ref = this.table.get(node, NodeColumn.name);
    return lengthAt(this.arena.bytesAt(ref), this.arena.offsetAt(ref));
  }

  /** Returns the array that contains the node's name. The name starts at index `offset(node)`. */
  bytes(node: NodeId): Uint8Array {
    return this.arena.bytesAt(this.table.get(node, NodeColumn.name));
  }

  offset(node: NodeId): number {
    const ref = this.table.get(node, NodeColumn.name);
    const at = this.arena.offsetAt(ref);
    return at + (this.arena.bytesAt(ref)[at] === LONG_NAME ? 5 : 1);
  }

  /** Appends the name as a jute string. */
  write(node: NodeId, writer: ByteWriter): void {
    const ref = this.table.get(node, NodeColumn.name);
    const page = this.arena.bytesAt(ref);
    let from = this.arena.offsetAt(ref);
    let length = page[from++] as number;
    if (length === LONG_NAME) {
      length = lengthAt(page, from - 1);
      from += 4;
    }
    writer.reserve(4 + length);
    const into = writer.bytes;
    let to = writer.length;
    into[to++] = length >>> 24;
    into[to++] = length >>> 16;
    into[to++] = length >>> 8;
    into[to++] = length;
    const end = to + length;
    for (; to < end; to++, from++) into[to] = page[from] as number;
    writer.length = end;
  }

  /** Appends the node's path, given its parent's, without a length prefix. */
  writeBelow(parentPath: ByteWriter, node: NodeId, writer: ByteWriter): void {
    const { arena } = this;
    const ref = this.table.get(node, NodeColumn.name);
    const length = lengthAt(arena.bytesAt(ref), arena.offsetAt(ref));
    writer.rawFrom(parentPath.dataView, 0, parentPath.length);
    writer.u8(SLASH);
    arena.write(ref, length, writer, prefixBytes(length));
  }

  /** True if bytes[start, end) is the node's path. Compares the components from the node up to the root. */
  matches(node: NodeId, bytes: Uint8Array, start: number, end: number): boolean {
    const { table, arena } = this;
    let stop = end;
    let at = node;
    while (true) {
      const row = table.row(at);
      const offset = table.rowOffset(at);
      const parent = row[offset + NodeColumn.parent] as number;
      if (parent < 0) return stop === start;
      const ref = row[offset + NodeColumn.name] as number;
      const page = arena.bytesAt(ref);
      let name = arena.offsetAt(ref);
      let length = page[name++] as number;
      if (length === LONG_NAME) {
        length = lengthAt(page, name - 1);
        name += 4;
      }
      const first = stop - length;
      if (first <= start || bytes[first - 1] !== SLASH) return false;
      for (let i = first; i < stop; i++, name++) if (page[name] !== bytes[i]) return false;
      stop = first - 1;
      at = parent;
    }
  }

  /** Returns the length of a node's path in bytes. Returns 0 for the root, because its path is stored as "". */
  pathLength(node: NodeId): number {
    let length = 0;
    for (let at = node; at !== ROOT; at = this.table.get(at, NodeColumn.parent))
      length += this.length(at) + 1;
    return length;
  }

  /** Writes the node's path to `into`, so that its last byte is at offset `end - 1`. */
  putPath(node: NodeId, into: Uint8Array, end: number): void {
    const { table, arena } = this;
    let stop = end;
    for (let at = node; at !== ROOT; at = table.get(at, NodeColumn.parent)) {
      const ref = table.get(at, NodeColumn.name);
      const page = arena.bytesAt(ref);
      const offset = arena.offsetAt(ref);
      const length = lengthAt(page, offset);
      const name = offset + prefixBytes(length);
      stop -= length;
      for (let i = 0; i < length; i++) into[stop + i] = page[name + i] as number;
      into[--stop] = SLASH;
    }
  }
}

function prefixBytes(length: number): number {
  return length < LONG_NAME ? 1 : 5;
}

function lengthAt(page: Uint8Array, at: number): number {
  const first = page[at] as number;
  if (first !== LONG_NAME) return first;
  return (
    ((page[at + 1] as number) << 24) |
    ((page[at + 2] as number) << 16) |
    ((page[at + 3] as number) << 8) |
    (page[at + 4] as number)
  );
}
