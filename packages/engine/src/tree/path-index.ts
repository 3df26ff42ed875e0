import type { NodeId } from './node-id.ts';
import type { NodeNames } from './node-names.ts';
import { Column, type NodeTable } from './node-table.ts';

const SEGMENTS = 256;
const SEGMENT_SHIFT = 24;
const FIRST_CAPACITY = 8;
const EMPTY = 0;
/**
 * An index entry holds the node id + 1 and six bits of the path's hash (the tag). The tag rules out most other nodes
 * without comparing their names.
 */
const TAG_BITS = 0xfc0000;
const TAG_SHIFT = 8;
const NODE_BITS = 0x3ffffff;
const SLASH = 0x2f;
const PRIME = 0x9e3779b1;

/**
 * Adds `bytes[start, end)` to the running hash of a path. Each step is invertible and mixes high bits into low ones, so
 * names that collide under one seed do not collide under another.
 */
export function hashBytes(hash: number, bytes: Uint8Array, start: number, end: number): number {
  let h = hash;
  for (let at = start; at < end; at++) {
    h = Math.imul(h ^ (bytes[at] as number), PRIME);
    h ^= h >>> 15;
  }
  return h;
}

/** Returns the hash of a child's path, given the parent's hash and the child's name. */
export function hashChild(parentHash: number, name: Uint8Array, start: number, end: number): number {
  let h = Math.imul(parentHash ^ SLASH, PRIME);
  h ^= h >>> 15;
  return hashBytes(h, name, start, end);
}

/**
 * Hash table that finds nodes by path. It uses open addressing on the hash of the whole path, and confirms a hit by
 * comparing names. The table is split into segments that grow one at a time, so that no single create has to move a
 * million entries.
 */
export class PathIndex {
  private readonly table: NodeTable;
  private readonly names: NodeNames;
  private readonly segments: Int32Array[] = [];
  private readonly counts = new Int32Array(SEGMENTS);

  constructor(table: NodeTable, names: NodeNames) {
    this.table = table;
    this.names = names;
    for (let i = 0; i < SEGMENTS; i++) this.segments.push(new Int32Array(FIRST_CAPACITY));
  }

  /** Returns the node whose path is `bytes[start, end)`, or -1 if there is none. `hash` is the hash of that path. */
  find(hash: number, bytes: Uint8Array, start: number, end: number): NodeId {
    const segment = this.segments[hash >>> SEGMENT_SHIFT] as Int32Array;
    const mask = segment.length - 1;
    const tag = tagOf(hash);
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const entry = segment[slot] as number;
      if (entry === EMPTY) return -1;
      if ((entry & ~NODE_BITS) !== tag) continue;
      const node = (entry & NODE_BITS) - 1;
      if (this.table.get(node, Column.hash) === hash && this.names.matches(node, bytes, start, end)) {
        return node;
      }
    }
  }

  /** Adds a node. Its `Column.hash` must already be set, and its path must not be in the index yet. */
  add(node: NodeId): void {
    const hash = this.table.get(node, Column.hash);
    const number = hash >>> SEGMENT_SHIFT;
    let segment = this.segments[number] as Int32Array;
    const count = (this.counts[number] as number) + 1;
    if (count * 3 > segment.length * 2) segment = this.grow(number);
    this.counts[number] = count;
    if (node >= NODE_BITS) throw new RangeError('the tree is full (67 million nodes)');
    put(segment, hash, tagOf(hash) | (node + 1));
  }

  remove(node: NodeId): void {
    const hash = this.table.get(node, Column.hash);
    const number = hash >>> SEGMENT_SHIFT;
    const segment = this.segments[number] as Int32Array;
    const mask = segment.length - 1;
    let hole = hash & mask;
    const entry = tagOf(hash) | (node + 1);
    while (segment[hole] !== entry) {
      if (segment[hole] === EMPTY) throw new Error(`node ${node} is not in the path index`);
      hole = (hole + 1) & mask;
    }
    this.counts[number] = (this.counts[number] as number) - 1;
    // Backward-shift deletion avoids tombstones: move later entries into the hole, but never before their home slot.
    for (let slot = (hole + 1) & mask; segment[slot] !== EMPTY; slot = (slot + 1) & mask) {
      const home = this.table.get(((segment[slot] as number) & NODE_BITS) - 1, Column.hash) & mask;
      if (((slot - home) & mask) >= ((slot - hole) & mask)) {
        segment[hole] = segment[slot] as number;
        hole = slot;
      }
    }
    segment[hole] = EMPTY;
  }

  private grow(number: number): Int32Array {
    const old = this.segments[number] as Int32Array;
    // Grow by a factor of four, which rehashes entries a third as often as doubling. Rehashing an entry is slow,
    // because its node is rarely in the CPU cache.
    const grown = new Int32Array(old.length * 4);
    for (const entry of old) {
      if (entry !== EMPTY) put(grown, this.table.get((entry & NODE_BITS) - 1, Column.hash), entry);
    }
    this.segments[number] = grown;
    return grown;
  }
}

function tagOf(hash: number): number {
  return (hash & TAG_BITS) << TAG_SHIFT;
}

function put(segment: Int32Array, hash: number, entry: number): void {
  const mask = segment.length - 1;
  let slot = hash & mask;
  while (segment[slot] !== EMPTY) slot = (slot + 1) & mask;
  segment[slot] = entry;
}
