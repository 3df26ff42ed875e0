import { nameOf, parentOf } from '@vivarium/jute';
import type { IndexEntry } from './entry.ts';

/** A value up to this size may be read in place of its stat. */
export const SMALL_BYTES = 512;
/** From this number on, siblings count as instances of one thing, and sizes as evidence about the other instances. */
const MANY = 16;
const PATTERNS_MAX = 10_000;

/**
 * Predicts whether an unread value is small, from the znodes with the same role, such as the `state` of each partition.
 * `multiRead` has no `exists`, so stats can share a request only together with their values.
 */
export class ValueSizes {
  readonly #entries: ReadonlyMap<string, IndexEntry>;
  /** The number of small values for each pattern of paths; minus infinity after any other result. */
  readonly #small = new Map<string, number>();

  constructor(entries: ReadonlyMap<string, IndexEntry>) {
    this.#entries = entries;
  }

  isProbablySmall(path: string): boolean {
    return (this.#small.get(this.#patternOf(path)) ?? 0) >= MANY;
  }

  /** Learns from the first read of a stat. A failed read counts as large, because its size may be the cause. */
  note({ path, stat }: IndexEntry): void {
    const pattern = this.#patternOf(path);
    if (pattern === path || stat === 'NONODE') return;
    if (this.#small.size >= PATTERNS_MAX) this.#small.clear();
    const isSmall = typeof stat === 'object' && stat.dataLength <= SMALL_BYTES;
    this.#small.set(pattern, isSmall ? (this.#small.get(pattern) ?? 0) + 1 : Number.NEGATIVE_INFINITY);
  }

  /** Replaces each name that has many siblings by `*`, except at the top level, where they are unrelated. */
  #patternOf(path: string): string {
    const parent = parentOf(path);
    if (parent === '/' || path === '/') return path;
    const stat = this.#entries.get(parent)?.stat;
    const isOneOfMany = typeof stat === 'object' && stat.numChildren >= MANY;
    return `${this.#patternOf(parent)}/${isOneOfMany ? '*' : nameOf(path)}`;
  }
}
