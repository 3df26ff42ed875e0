import type { QueueClock } from '../../src/tree/index/read-queue.ts';

interface LinkShape {
  readonly kBs: number;
  readonly roundTripMs?: number;
  /** The bytes of each round that pass at once. */
  readonly burst?: number;
}

/** A clock for the read queue that advances by the time that the replies need on a link. */
export class ModelLink implements QueueClock {
  nowMs = 0;
  /** The longest time for which one round has occupied the link. */
  longestMs = 0;
  readonly #shape: LinkShape;
  #bytes = 0;

  constructor(shape: LinkShape) {
    this.#shape = shape;
  }

  carry(bytes: number): void {
    this.#bytes += bytes;
  }

  waitedMs(): number {
    if (this.#bytes === 0) return this.nowMs;
    const { kBs, roundTripMs = 0, burst = 0 } = this.#shape;
    const busyMs = Math.max(0, this.#bytes - burst) / kBs;
    this.longestMs = Math.max(this.longestMs, busyMs);
    this.nowMs += roundTripMs + busyMs;
    this.#bytes = 0;
    return this.nowMs;
  }

  async rest(ms: number): Promise<void> {
    this.nowMs += ms;
  }
}
