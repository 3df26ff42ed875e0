export interface CachedOptions<T> {
  /** How long a result is cached, ms; or a function that computes this from the duration of the read. */
  readonly ttlMs: number | ((tookMs: number) => number);
  readonly nowMs: () => number;
  readonly read: () => Promise<T>;
}

interface Answer<T> {
  readonly value: Promise<T>;
  /** When the read finished; null while it is in progress. */
  endedAtMs: number | null;
  ttlMs: number;
}

/** Caches the result of `options.read` for a limited time. If a read fails, the next call tries again. */
export class ExpiringCache<T> {
  readonly #options: CachedOptions<T>;
  #answer: Answer<T> | null = null;
  #latest: T | null = null;

  constructor(options: CachedOptions<T>) {
    this.#options = options;
  }

  /** Returns the cached value, or calls `read` again if the value is too old. Rejects if `read` fails. */
  get(): Promise<T> {
    const nowMs = this.#options.nowMs();
    const { endedAtMs = 0, ttlMs = -1, value } = this.#answer ?? {};
    // Use the absolute difference, because a wall clock can be set back.
    const isFresh = endedAtMs === null || Math.abs(nowMs - endedAtMs) <= ttlMs;
    return value !== undefined && isFresh ? value : this.#read(nowMs);
  }

  /** Returns the last answer without waiting, and renews it in the background if it is too old. */
  latest(): T | null {
    this.get().catch(() => undefined);
    return this.#latest;
  }

  /** Drops the cached value, so that the next `get` reads again. */
  clear(): void {
    this.#answer = null;
    this.#latest = null;
  }

  #read(startedMs: number): Promise<T> {
    const { ttlMs, nowMs, read } = this.#options;
    const answer: Answer<T> = { value: read(), endedAtMs: null, ttlMs: 0 };
    this.#answer = answer;
    answer.value.then(
      (value) => {
        this.#latest = value;
        answer.endedAtMs = nowMs();
        answer.ttlMs = typeof ttlMs === 'number' ? ttlMs : ttlMs(answer.endedAtMs - startedMs);
      },
      () => {
        this.#latest = null;
        if (this.#answer === answer) this.#answer = null;
      },
    );
    return answer.value;
  }
}
