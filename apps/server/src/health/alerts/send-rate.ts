/** A limit of `most` requests within any `perMs`. */
export interface SendLimit {
  readonly most: number;
  readonly perMs: number;
}

/** Keeps the requests to one destination within its limits. Times are those of one monotonic clock, ms. */
export class SendRate {
  /** The end of the pause that the destination has asked for. Queued messages wait for it. */
  pausedUntilMs = 0;
  readonly #rates: readonly SendLimit[];
  readonly #capacity: number;
  /** Newest first. */
  #sentMs: readonly number[] = [];

  constructor(rates: readonly SendLimit[]) {
    this.#rates = rates;
    this.#capacity = Math.max(0, ...rates.map(({ most }) => most));
  }

  /** The earliest time for the next request. */
  get nextMs(): number {
    return Math.max(
      0,
      ...this.#rates.map(({ most, perMs }) => (this.#sentMs[most - 1] ?? -Infinity) + perMs),
    );
  }

  add(nowMs: number): void {
    this.#sentMs = [nowMs, ...this.#sentMs].slice(0, this.#capacity);
  }
}
