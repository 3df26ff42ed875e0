/** Ring buffer of the newest values, each with a sequence number from which a reader can resume. */
export class RingBuffer<T> {
  readonly #limit: number;
  #first = 1;
  #values: T[] = [];

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Sequence number of the newest value; 0 before the first value is added. */
  get seq(): number {
    return this.#first + this.#values.length - 1;
  }

  push(value: T): number {
    this.#values.push(value);
    // Remove old values rarely and in blocks: a shift for each value would take quadratic time.
    if (this.#values.length > 2 * this.#limit) {
      const cut = this.#values.length - this.#limit;
      this.#values = this.#values.slice(cut);
      this.#first += cut;
    }
    return this.seq;
  }

  /**
   * Returns the values after number `seq`. Returns null if some of them were dropped, or if `seq` is too high because
   * it is from an earlier run of the server.
   */
  since(seq: number): readonly T[] | null {
    if (seq > this.seq || seq < this.#first - 1) return null;
    return this.#values.slice(seq - this.#first + 1);
  }
}
