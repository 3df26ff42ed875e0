import { decodeText } from '@vivarium/jute';
import type { PathState } from './path-state.ts';

const FIRST_SLOTS = 64;
/** Approximate size of a `PathState` without its path. */
const STATE_BYTES = 160;

/** A hash table that finds a `PathState` by the bytes of its path, so that a known path is not decoded again. */
export class PathStates {
  /** Approximate memory of all states. */
  sizeBytes = 0;
  private slots = emptySlots(FIRST_SLOTS);
  private count = 0;

  /** Returns the state whose path is `bytes[start, end)`, which has this hash. */
  get(hash: number, bytes: Uint8Array, start: number, end: number): PathState | undefined {
    const { slots } = this;
    const mask = slots.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const state = slots[slot];
      if (state === undefined || (state.hash === hash && isText(state.path, bytes, start, end))) return state;
    }
  }

  /** Adds a state whose path is not in the table. */
  add(state: PathState): void {
    if (this.count * 2 >= this.slots.length) this.refill(this.slots.length * 2, -1);
    this.put(state);
  }

  /** Removes the states that no transaction after `zxid` changes. */
  keepAfter(zxid: number): void {
    const isSparse = this.count * 8 < this.slots.length;
    this.refill(Math.max(FIRST_SLOTS, isSparse ? this.slots.length / 2 : this.slots.length), zxid);
  }

  private refill(size: number, afterZxid: number): void {
    const old = this.slots;
    this.slots = emptySlots(size);
    this.count = 0;
    this.sizeBytes = 0;
    for (const state of old) if (state !== undefined && state.zxid > afterZxid) this.put(state);
  }

  private put(state: PathState): void {
    const { slots } = this;
    const mask = slots.length - 1;
    let slot = state.hash & mask;
    while (slots[slot] !== undefined) slot = (slot + 1) & mask;
    slots[slot] = state;
    this.count++;
    this.sizeBytes += STATE_BYTES + state.path.length;
  }
}

function emptySlots(size: number): (PathState | undefined)[] {
  return new Array(size).fill(undefined);
}

/** True if `bytes[start, end)` decode to `text`. */
function isText(text: string, bytes: Uint8Array, start: number, end: number): boolean {
  for (let at = start; at < end; at++) {
    const byte = bytes[at] as number;
    if (byte > 0x7f) return text === decodeText(bytes, start, end);
    if (byte !== text.charCodeAt(at - start)) return false;
  }
  return text.length === end - start;
}
