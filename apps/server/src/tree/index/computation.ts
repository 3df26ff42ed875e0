import { inParallel } from '@vivarium/base';
import { ZooKeeperError } from '@vivarium/client';
import { ErrorCode, type Stat } from '@vivarium/jute';
import type { DataRead, Refusal, TreeReader } from '../tree-reader.ts';
import type { EntryUser, Facet, IndexEntry } from './entry.ts';
import type { EntryStore } from './entry-store.ts';
import type { Priority } from './read-queue.ts';

const CHECKS_IN_FLIGHT = 256;
/** A change that only ages a result is read after this time, ms. */
const AGED_MS = 10_000;
const NEVER = Number.POSITIVE_INFINITY;

/** The terms on which a computation reads. The priority may rise meanwhile. */
export interface Terms {
  readonly priority: Priority;
  /** Znodes that were read before this time are checked although no change was reported. */
  readonly fromMs: number;
}

/** A result, with the znodes from which it was computed. */
export class Computation<T> implements EntryUser {
  result: { readonly value: T } | null = null;
  /** Infinite while the result is current. */
  staleSinceMs = NEVER;
  /** When a reported change is to be read; infinite if there is none. */
  dueMs = NEVER;
  /** When the oldest of its znodes was read. */
  readAtMs = NEVER;
  /** Whether events were lost after its znodes were read. */
  hasMissed = false;
  readonly #store: EntryStore;
  readonly #isOnlyAgedBy: ((path: string) => boolean) | undefined;
  /** The revision of each entry when it was used; null if its read has not ended. */
  #used = new Map<IndexEntry, number | null>();
  /** The entries that the present run has used; null between runs. */
  #using: Map<IndexEntry, number | null> | null = null;
  #isClosed = false;

  constructor(store: EntryStore, isOnlyAgedBy?: (path: string) => boolean) {
    this.#store = store;
    this.#isOnlyAgedBy = isOnlyAgedBy;
  }

  get znodes(): number {
    return this.#used.size;
  }

  get entries(): Iterable<IndexEntry> {
    return this.#used.keys();
  }

  outdate(sinceMs: number, cause: string | null): void {
    this.staleSinceMs = Math.min(this.staleSinceMs, sinceMs);
    if (cause === null) this.hasMissed = true;
    else this.dueMs = Math.min(this.dueMs, this.#isOnlyAgedBy?.(cause) ? sinceMs + AGED_MS : -NEVER);
  }

  /** Whether it must be read for another reason than a reported change. */
  needsSweep(fromMs: number): boolean {
    return this.result === null || this.hasMissed || this.readAtMs < fromMs;
  }

  /** Checks the znodes that may have changed, and returns whether the result still holds. @throws as `fill` */
  async verify(terms: Terms): Promise<boolean> {
    if (this.result === null) return false;
    const startedMs = this.#store.wallMs();
    const doubtful = [...this.entries].filter((entry) => entry.isDoubtful(terms.fromMs));
    await inParallel(doubtful, CHECKS_IN_FLIGHT, (entry) =>
      this.#store.fill(entry, 'stat', terms.priority, terms.fromMs),
    );
    for (const [entry, revision] of this.#used) if (entry.revision !== revision) return false;
    this.#settle(startedMs);
    return true;
  }

  /** Computes the result, and releases the znodes that it no longer uses. @throws as `fill` and `compute` */
  async run(compute: (tree: TreeReader) => Promise<T>, terms: Terms): Promise<void> {
    const startedMs = this.#store.wallMs();
    const using = new Map<IndexEntry, number | null>();
    this.#using = using;
    try {
      this.result = { value: await compute(this.#treeOn(terms, using)) };
      for (const entry of this.entries) if (!using.has(entry)) this.#store.release(entry, this);
      if (!this.#isClosed) this.#used = using;
      this.#settle(startedMs);
    } finally {
      this.#using = null;
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const entry of this.entries) this.#store.release(entry, this);
    this.#used.clear();
  }

  /** Takes the result's age from its znodes, some of which may have changed again since `startedMs`. */
  #settle(startedMs: number): void {
    [this.staleSinceMs, this.dueMs, this.readAtMs, this.hasMissed] = [NEVER, NEVER, NEVER, false];
    for (const [entry, revision] of this.#used) {
      this.readAtMs = Math.min(this.readAtMs, entry.readAtMs);
      this.staleSinceMs = Math.min(this.staleSinceMs, entry.staleSinceMs ?? NEVER);
      const isAwaited = entry.pending !== null && entry.staleSinceMs !== null;
      if (entry.isDue || isAwaited || entry.revision !== revision) this.outdate(startedMs, entry.cause);
    }
  }

  #treeOn(terms: Terms, using: Map<IndexEntry, number | null>): TreeReader {
    const read = async <R>(path: string, facet: Facet, pick: Picker<R>): Promise<R | Refusal> => {
      // Another read of the same znode can drop the facet before this one continues.
      while (!this.#isClosed && this.#using === using) {
        const entry = this.#store.hold(path, this);
        if (!this.#used.has(entry)) this.#used.set(entry, null);
        if (!using.has(entry)) using.set(entry, null);
        if (!entry.has(facet) || entry.isDoubtful(terms.fromMs))
          await this.#store.fill(entry, facet, terms.priority, terms.fromMs);
        using.set(entry, using.get(entry) ?? entry.revision);
        const answer = typeof entry.stat === 'string' ? entry.stat : pick(entry, entry.stat);
        if (answer !== undefined) return answer;
      }
      throw new ZooKeeperError(ErrorCode.connectionLoss);
    };
    return {
      stat: (path) => read(path, 'stat', (_, stat) => stat),
      data: (path) => read(path, 'data', dataOf),
      names: (path) => read(path, 'names', ({ names }) => (typeof names === 'object' ? [...names] : names)),
      children: (path) =>
        read(path, 'children', ({ children }, stat) =>
          typeof children === 'object' ? stat && { children: [...children], stat } : children,
        ),
      acl: (path) =>
        read(path, 'acl', ({ acl }, stat) => (typeof acl === 'object' ? stat && { acl, stat } : acl)),
    };
  }
}

type Picker<R> = (entry: IndexEntry, stat: Stat | undefined) => R | Refusal | undefined;

function dataOf({ data }: IndexEntry, stat: Stat | undefined): DataRead | Refusal | undefined {
  if (data === 'masked') return stat && { data: null, stat, isMasked: true };
  return typeof data === 'object' ? stat && { data, stat } : data;
}
