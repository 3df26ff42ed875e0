import { deflateRawSync, inflateRawSync } from 'node:zlib';

/** Fewer items than this compress badly. */
const BLOCK_ITEMS_MIN = 256;
/** An open page reads the list every few seconds, so the objects are kept for this long after a read, ms. */
const RETENTION_MS = 60_000;

/** An append-only list of JSON values that is compressed while nobody reads it. */
export class CompressedList<T> {
  readonly #nowMs: () => number;
  readonly #blocks: Uint8Array[] = [];
  /** The items after the last block. */
  #tail: T[];
  #all: T[] | null = null;
  #readAtMs = Number.NEGATIVE_INFINITY;

  constructor(items: readonly T[], nowMs: () => number) {
    this.#tail = [...items];
    this.#nowMs = nowMs;
  }

  /** All items, oldest first. Two reads may return different copies of an item. */
  get all(): readonly T[] {
    this.#readAtMs = this.#nowMs();
    this.#all ??= this.#blocks
      .flatMap((block): T[] => JSON.parse(inflateRawSync(block).toString()))
      .concat(this.#tail);
    return this.#all;
  }

  push(item: T): void {
    this.#tail.push(item);
    this.#all?.push(item);
    // Use the absolute difference, because a wall clock can be set back.
    if (Math.abs(this.#nowMs() - this.#readAtMs) < RETENTION_MS) return;
    this.#all = null;
    if (this.#tail.length < BLOCK_ITEMS_MIN) return;
    // Copy the result, which is a view of a larger buffer.
    this.#blocks.push(new Uint8Array(deflateRawSync(JSON.stringify(this.#tail))));
    this.#tail = [];
  }
}
