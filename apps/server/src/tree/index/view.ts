import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeperError } from '@vivarium/client';
import type { TreeReader } from '../tree-reader.ts';
import { Computation } from './computation.ts';
import type { EntryUser, IndexEntry } from './entry.ts';
import { type EntryStore, IndexFullError } from './entry-store.ts';
import type { IndexResult } from './index-result.ts';
import { type PartSource, Parts } from './parts.ts';

/** While changes are not reported, znodes are checked at this age, ms. For parts, it grows with the index. */
const POLL_MS = { least: 20_000, perZnode: 10, most: 60_000 };
/** A result is overdue once it has been stale for this much longer than its polls and pauses explain, ms. */
const GRACE_MS = 30_000;
/** Each refresh computes the whole result, so it waits this many times as long for a sweep that is under way. */
const SWEEP_TIMEOUT_FACTOR = 5;
const NEVER = Number.POSITIVE_INFINITY;

/** The tree as a view's function sees it. It withholds masked values. */
export interface IndexedTree extends TreeReader {
  /** Returns the result for each path, in order; null for those that are not read yet. */
  parts<T>(source: PartSource<T>, paths: readonly string[]): Promise<(T | null)[]>;
}

export interface Demand {
  readonly priority: 'user' | 'verdict' | 'background';
  /** Shortest time between two refreshes, ms. Without it, a user gets every change that was reported before the call. */
  readonly pauseMs?: number;
  /** Age at which znodes are checked again while changes are not reported, ms. Default: 20 to 60 s. */
  readonly pollMs?: number;
  /** Age at which znodes are checked again in any case, ms. A change of an ACL sends no event. */
  readonly maxAgeMs?: number;
}

export interface ViewDeps {
  readonly store: EntryStore;
  /** A refresh waits this long for parts, so that the first rows need not wait for the last, ms. Default: no limit. */
  readonly maxWaitMs: number | undefined;
  /** Is called before each read, and may forbid it. */
  readonly admits: (demand: Demand) => boolean;
  readonly onClose: () => void;
}

/** A function of the tree, whose result is kept until a znode that it has read changes. */
export class IndexView<T> {
  readonly #compute: (tree: IndexedTree) => Promise<T>;
  readonly #deps: ViewDeps;
  readonly #terms = { priority: 'background' as Demand['priority'], fromMs: -NEVER };
  #own: Computation<T>;
  #parts: Parts;
  #refreshing: Promise<void> | null = null;
  #refreshedAtMs = -NEVER;
  #askedAtMs = -NEVER;
  #doubtedAtMs = -NEVER;
  #usualDelayMs = 0;
  #isPausing = false;
  /** Since when the function must run again whatever its znodes say, and the same for the run in progress. */
  #invalidSinceMs = NEVER;
  #replacedSinceMs = NEVER;
  #error: Error | null = null;
  #isClosed = false;

  constructor(compute: (tree: IndexedTree) => Promise<T>, deps: ViewDeps) {
    this.#compute = compute;
    this.#deps = deps;
    this.#own = new Computation(deps.store);
    this.#parts = new Parts(deps.store);
  }

  /** The time since it was last read. */
  get idleMs(): number {
    return this.#refreshing === null ? this.#deps.store.wallMs() - this.#askedAtMs : 0;
  }

  /** The present answer, without any read. */
  get latest(): IndexResult<T> {
    const { store } = this.#deps;
    store.checkFeed();
    const [own, error] = [this.#own, this.#error];
    if (error instanceof ZooKeeperError && error.codeName === 'NOAUTH') return { is: 'denied' };
    if (own.result === null) return { is: 'unread', ...(error && { error }) };
    const { value } = own.result;
    const parts = this.#parts.age;
    const sinceMs = Math.min(
      own.staleSinceMs,
      parts.staleSinceMs,
      this.#invalidSinceMs,
      this.#replacedSinceMs,
    );
    if (sinceMs === NEVER) return { is: 'current', value };
    const [nowMs, dueMs] = [store.wallMs(), sinceMs + this.#usualDelayMs];
    const isLate = nowMs > dueMs + GRACE_MS || own.hasMissed || parts.hasMissed;
    // A change that was found without an event dates from the znode's last read, which can be long before the pause.
    const overdueSinceMs = isLate && !this.#isPausing ? Math.min(dueMs, nowMs) : null;
    return { is: 'stale', value, sinceMs, overdueSinceMs, ...(error && { error }) };
  }

  /** The paths that ACLs hide from the function or from its parts. */
  get refusals(): Set<string> {
    return this.#usedAmong(this.#deps.store.refused);
  }

  /** The paths whose values masks hide from the function or from its parts. */
  get masked(): Set<string> {
    return this.#usedAmong(this.#deps.store.masked);
  }

  #usedAmong(entries: Iterable<IndexEntry>): Set<string> {
    const parts: ReadonlySet<EntryUser> = this.#parts.all;
    const isUsed = ({ users }: IndexEntry): boolean =>
      users.some((user) => user === this.#own || parts.has(user));
    return new Set([...entries].filter(isUsed).map(({ path }) => path));
  }

  /** Reads what has changed, and returns the answer. A failed read is part of the answer. @throws the function's bugs */
  async read(demand: Demand): Promise<IndexResult<T>> {
    const { store, admits } = this.#deps;
    store.checkFeed();
    if (this.#isClosed || !admits(demand)) return this.latest;
    const own = this.#own;
    if (this.#refreshing === null || demand.priority === 'user') this.#terms.priority = demand.priority;
    if (this.#refreshing !== null && demand.priority === 'user' && !demand.pauseMs) await this.#refreshing;
    if (this.#isClosed) return this.latest;
    this.#refreshing ??= this.#refresh(demand).finally(() => {
      this.#refreshing = null;
      this.#askedAtMs = store.wallMs();
    });
    await this.#refreshing;
    const isReset = own !== this.#own || (own.result === null && this.#error === null);
    return isReset ? this.read(demand) : this.latest;
  }

  /** Makes the function run again. Call it when an input other than the tree has changed. */
  invalidate(): void {
    this.#invalidSinceMs = Math.min(this.#invalidSinceMs, this.#deps.store.wallMs());
  }

  /** Like `Parts.confirms`, and the same must hold for the znodes that the function has read itself. */
  confirms(path: string, atMs: number): boolean {
    if (!this.#deps.store.isFollowed) this.#doubtedAtMs = Math.max(this.#doubtedAtMs, atMs);
    return this.#parts.confirms(path, atMs) && this.#own.staleSinceMs >= atMs;
  }

  /** Yields the znodes that the function has read itself, or those of its parts. */
  *entries(kind: 'own' | 'parts'): Generator<IndexEntry, undefined> {
    for (const each of kind === 'own' ? [this.#own] : this.#parts.all) yield* each.entries;
  }

  /** Drops the result and releases its znodes. */
  reset(): void {
    this.#own.close();
    this.#parts.close();
    this.#own = new Computation(this.#deps.store);
    this.#parts = new Parts(this.#deps.store);
    this.#error = null;
  }

  close(): void {
    this.#isClosed = true;
    this.reset();
    this.#deps.onClose();
  }

  async #refresh({ pauseMs = 0, pollMs, maxAgeMs = NEVER }: Demand): Promise<void> {
    const { store } = this.#deps;
    const [own, parts, nowMs] = [this.#own, this.#parts, store.wallMs()];
    const sizedMs = Math.min(Math.max(store.size.znodes * POLL_MS.perZnode, POLL_MS.least), POLL_MS.most);
    const everyMs = pollMs ?? sizedMs;
    // A demand for an early poll does not make the znodes overdue that are waiting for it.
    this.#usualDelayMs = pauseMs + (store.isFollowed ? 0 : Math.max(everyMs, sizedMs));
    const isRecent = Math.abs(nowMs - this.#refreshedAtMs) < pauseMs;
    this.#isPausing = isRecent && own.result !== null && this.#error === null;
    if (this.#isPausing) return;
    const fromMsAt = (ageMs: number): number => nowMs - Math.min(maxAgeMs, store.isFollowed ? NEVER : ageMs);
    this.#terms.fromMs = Math.max(fromMsAt(pollMs ?? POLL_MS.least), Math.min(this.#doubtedAtMs, nowMs));
    try {
      await this.#update(own, parts, nowMs, fromMsAt(everyMs));
      this.#error = null;
    } catch (error) {
      if (!(error instanceof ZooKeeperError || error instanceof IndexFullError)) throw error;
      if (own === this.#own) this.#error = error;
    } finally {
      // A run that a reset has overtaken may have added parts.
      if (parts !== this.#parts) parts.close();
    }
  }

  async #update(own: Computation<T>, parts: Parts, nowMs: number, partsFromMs: number): Promise<void> {
    const { maxWaitMs } = this.#deps;
    const timeout = lazyTimeout(maxWaitMs && maxWaitMs * (parts.isSweeping ? SWEEP_TIMEOUT_FACTOR : 1));
    const isDue = own.dueMs <= nowMs || own.needsSweep(this.#terms.fromMs);
    if (isDue) this.#refreshedAtMs = nowMs;
    const holds = !isDue || (await own.verify(this.#terms));
    await parts.refresh(partsFromMs, timeout);
    const invalidSinceMs = Math.min(this.#invalidSinceMs, this.#replacedSinceMs);
    if (holds && !parts.hasChanges && invalidSinceMs === NEVER) return;
    this.#replacedSinceMs = Math.min(invalidSinceMs, parts.age.staleSinceMs, nowMs);
    this.#invalidSinceMs = NEVER;
    await own.run(
      (tree) => this.#compute({ ...tree, parts: (source, paths) => parts.results(source, paths, timeout) }),
      this.#terms,
    );
    this.#replacedSinceMs = NEVER;
    parts.dropUnwanted();
  }
}

/** Returns a function whose promise resolves `ms` after the first call. */
function lazyTimeout(ms: number | undefined): () => Promise<void> {
  let end: Promise<void> | undefined;
  return () => {
    end ??= ms === undefined ? new Promise(() => undefined) : delay(ms, undefined, { ref: false });
    return end;
  };
}
