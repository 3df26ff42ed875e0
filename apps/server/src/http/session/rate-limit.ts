interface Bucket {
  tokens: number;
  atMs: number;
}

export interface BucketRate {
  /** Number of requests allowed at once. */
  readonly burst: number;
  /** Sustained rate, in requests per second. */
  readonly perSecond: number;
}

/** Maximum number of tracked callers. Beyond it, the least recently seen caller is forgotten and its limit resets. */
const CALLERS_MAX = 1_000;

/** Limits each caller with a token bucket. */
export class RateLimit {
  readonly #rate: BucketRate;
  readonly #nowMs: () => number;
  readonly #buckets = new Map<string, Bucket>();

  constructor(rate: BucketRate, nowMs: () => number) {
    this.#rate = rate;
    this.#nowMs = nowMs;
  }

  /** Takes one token; returns false if there is none. */
  take(caller: string): boolean {
    const { burst, perSecond } = this.#rate;
    const nowMs = this.#nowMs();
    const past = this.#buckets.get(caller);
    const gained = past === undefined ? burst : (Math.max(0, nowMs - past.atMs) * perSecond) / 1_000;
    const tokens = Math.min(burst, (past?.tokens ?? 0) + gained);
    this.#buckets.delete(caller);
    // A rejected request costs nothing, or a caller that retries quickly would never earn a whole token.
    this.#buckets.set(caller, { tokens: tokens >= 1 ? tokens - 1 : tokens, atMs: nowMs });
    const oldest = this.#buckets.keys().next().value;
    if (this.#buckets.size > CALLERS_MAX && oldest !== undefined) this.#buckets.delete(oldest);
    return tokens >= 1;
  }
}
