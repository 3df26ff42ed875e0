import type { NodeId } from './node-id.ts';
import type { NodeNames } from './node-names.ts';
import { NodeColumn, type NodeTable } from './node-table.ts';

const SEGMENTS = 256;
const SEGMENT_SHIFT = 24;
/**
 * An entry is the node id + 1 and the path's hash. Nodes are rarely in the CPU's cache, so searching, removing and
 * growing read no node only to get its hash.
 */
const ENTRY_WORDS = 2;
const FIRST_WORDS = 4 * ENTRY_WORDS;
const EMPTY = 0;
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
    for (let i = 0; i < SEGMENTS; i++) this.segments.push(new Int32Array(FIRST_WORDS));
  }

  /** Returns the node whose path is `bytes[start, end)`, or -1 if there is none. `hash` is the hash of that path. */
  find(hash: number, bytes: Uint8Array, start: number, end: number): NodeId {
    const segment = this.segments[hash >>> SEGMENT_SHIFT] as Int32Array;
    const mask = segment.length - 1;
    for (let at = homeOf(hash, mask); segment[at] !== EMPTY; at = (at + ENTRY_WORDS) & mask) {
      const node = (segment[at] as number) - 1;
      if (segment[at + 1] === hash && this.names.matches(node, bytes, start, end)) return node;
    }
    return -1;
  }

  /** Adds a node. Its `NodeColumn.hash` must already be set, and its path must not be in the index yet. */
  add(node: NodeId): void {
    const hash = this.table.get(node, NodeColumn.hash);
    const number = hash >>> SEGMENT_SHIFT;
    let segment = this.segments[number] as Int32Array;
    const count = (this.counts[number] as number) + 1;
    if (count * ENTRY_WORDS * 3 > segment.length * 2) segment = this.grow(number);
    this.counts[number] = count;
    put(segment, node + 1, hash);
  }

  remove(node: NodeId): void {
    const hash = this.table.get(node, NodeColumn.hash);
    const number = hash >>> SEGMENT_SHIFT;
    const segment = this.segments[number] as Int32Array;
    const mask = segment.length - 1;
    let hole = homeOf(hash, mask);
    while (segment[hole] !== node + 1) {
      if (segment[hole] === EMPTY) throw new Error(`node ${node} is not in the path index`);
      hole = (hole + ENTRY_WORDS) & mask;
    }
    this.counts[number] = (this.counts[number] as number) - 1;
    // Backward-shift deletion avoids tombstones: move later entries into the hole, but never before their home slot.
    for (let at = (hole + ENTRY_WORDS) & mask; segment[at] !== EMPTY; at = (at + ENTRY_WORDS) & mask) {
      const home = homeOf(segment[at + 1] as number, mask);
      if (((at - home) & mask) >= ((at - hole) & mask)) {
        segment[hole] = segment[at] as number;
        segment[hole + 1] = segment[at + 1] as number;
        hole = at;
      }
    }
    segment[hole] = EMPTY;
  }

  private grow(number: number): Int32Array {
    const old = this.segments[number] as Int32Array;
    const grown = new Int32Array(old.length * 2);
    for (let at = 0; at < old.length; at += ENTRY_WORDS) {
      if (old[at] !== EMPTY) put(grown, old[at] as number, old[at + 1] as number);
    }
    this.segments[number] = grown;
    return grown;
  }
}

/** Returns the index at which the search for a hash begins. */
function homeOf(hash: number, mask: number): number {
  return Math.imul(hash, ENTRY_WORDS) & mask;
}

function put(segment: Int32Array, id: number, hash: number): void {
  const mask = segment.length - 1;
  let at = homeOf(hash, mask);
  while (segment[at] !== EMPTY) at = (at + ENTRY_WORDS) & mask;
  segment[at] = id;
  segment[at + 1] = hash;
}
