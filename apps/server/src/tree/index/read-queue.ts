// The tree index may need many thousands of reads. They use the same ZooKeeper session as the watch events, which keeps
// the two in order, and as the user's edits. Sent all at once over a slow network, they would delay both. This queue
// therefore limits how much is in flight.
//
// - The link is the network connection to the ensemble. Its delay is the round-trip time, without the transfer time.
// - A round is a group of reads that are sent together. The next round starts when all of them have finished.
// - A lane holds the waiting reads of one priority. Every fourth round serves the lane with the oldest read first, so
//   that low priorities are not starved.
// - `aside` is an optional second connection for responses that are too large for a round.
//
// For example, the first round requests about 4 KiB. On a link that carries 100 kB/s, rounds grow to about 25 kB, which
// takes 250 ms. The queue then pauses for about as long after each round, leaving the link free for edits.

import { performance } from 'node:perf_hooks';
import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { bulkReader, type TreeReader } from '../tree-reader.ts';

/**
 * The priorities, most urgent first:
 * - `user`: a person is waiting for the result.
 * - `verdict`: the read keeps an application's health status current, for example by rereading a part that has changed.
 * - `sweep`: the read is part of a pass over a whole view, at the start, after lost events, or as a periodic poll.
 * - `background`: all other reads.
 */
const PRIORITIES = ['user', 'verdict', 'sweep', 'background'] as const;
export type Priority = (typeof PRIORITIES)[number];

const ROUND_READS = 512;
/** A round is sized to occupy the link for this long, which is how long an edit may wait behind it, ms. */
const ROUND_MS = 250;
const ROUND_BYTES = { least: 4 * 1024, slow: 48 * 1024, fast: 128 * 1024, most: 2 * 1024 * 1024 };
/** One measurement can raise the round size to at most this multiple of the bytes that it transferred. */
const GROWTH_MAX = 4;
/** A rate limiter may let a smaller round through as a burst, so such a round does not prove that the link is fast. */
const BURST_BYTES = ROUND_BYTES.fast / GROWTH_MAX;
/** Smaller replies are not worth a second connection. */
const ASIDE_BYTES = 24 * 1024;
/** One round in this many serves the oldest reads, whatever their priority. */
const FAIR_EVERY = 4;

export interface Read {
  readonly expectedBytes: () => number;
  /** Sends the read, and returns the number of bytes transferred; null if it failed. */
  readonly send: (tree: TreeReader) => Promise<number | null>;
}

export interface QueueClock {
  /** Advances only while this process waits, so that its own work does not count against the link. */
  waitedMs(): number;
  rest(ms: number): Promise<unknown>;
}

export interface ReadQueueDeps {
  readonly tree: TreeReader;
  /** Reads over another connection. Gets the replies that would block the first one for too long. */
  readonly aside?: TreeReader | undefined;
  /** Whether `tree` reads from memory at present. */
  readonly readsFromMemory?: () => boolean;
  readonly clock?: QueueClock;
}

const SYSTEM_CLOCK: QueueClock = {
  waitedMs: () => performance.nodeTiming.idleTime,
  rest: (ms) => delay(ms),
};

/** Sends the index's reads one round at a time, sized for the link. `bulkReader` also slows down for a slow server. */
export class ReadQueue {
  readonly #tree: TreeReader;
  readonly #aside: TreeReader | undefined;
  readonly #readsFromMemory: () => boolean;
  readonly #clock: QueueClock;
  /** For each priority, the waiting reads with the round in which they were added, oldest first. */
  readonly #lanes = PRIORITIES.map(() => new Map<Read, number>());
  #round = 0;
  #roundBytes = ROUND_BYTES.least;
  #isSlow = true;
  /** Duration of the fastest round so far, used as the link's round-trip time. */
  #delayMs = Number.POSITIVE_INFINITY;
  #isRunning = false;
  #isAsideBusy = false;

  constructor({ tree, aside, readsFromMemory = () => false, clock = SYSTEM_CLOCK }: ReadQueueDeps) {
    this.#tree = bulkReader(tree);
    this.#aside = aside;
    this.#readsFromMemory = readsFromMemory;
    this.#clock = clock;
  }

  /** Whether the link has proved fast enough to request values of unknown size. */
  get isFast(): boolean {
    return this.#roundBytes >= ROUND_BYTES.fast;
  }

  /**
   * Whether an unexpected 1 MiB value could block the link until requests time out. One fast round clears this until
   * the next connection, because a busy server also makes rounds slow, and benefits most from batched reads.
   */
  get isSlow(): boolean {
    return this.#isSlow;
  }

  add(read: Read, priority: Priority): void {
    this.#lanes[PRIORITIES.indexOf(priority)]?.set(read, this.#round);
    if (!this.#isRunning) void this.#run();
  }

  /** Moves a read forward if it still waits with a lower priority. */
  raise(read: Read, priority: Priority): void {
    const lower = this.#lanes.slice(PRIORITIES.indexOf(priority) + 1);
    if (lower.some((lane) => lane.delete(read))) this.add(read, priority);
  }

  /** Measures the link afresh. Call it for a new connection, which may take another route. */
  forgetLink(): void {
    this.#roundBytes = ROUND_BYTES.least;
    this.#isSlow = true;
    this.#delayMs = Number.POSITIVE_INFINITY;
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    // Let the callers run before each round, so that their next reads can join it.
    for (await nextTurn(); this.#lanes.some(({ size }) => size > 0); await nextTurn()) {
      const reads = this.#take();
      if (reads.length === 0) break;
      const startedMs = this.#clock.waitedMs();
      const sizes = await Promise.all(reads.map((read) => read.send(this.#tree)));
      const bytes = sizes.reduce((sum: number, size) => sum + (size ?? 0), 0);
      if (sizes.includes(null)) this.#roundBytes = ROUND_BYTES.least;
      else await this.#pace(bytes, this.#clock.waitedMs() - startedMs);
    }
    this.#isRunning = false;
  }

  #take(): Read[] {
    this.#round += 1;
    const oldestIn = (lane: Map<Read, number>): number => lane.values().next().value ?? this.#round;
    const isFair = this.#round % FAIR_EVERY === 0;
    const lanes = isFair ? this.#lanes.toSorted((a, b) => oldestIn(a) - oldestIn(b)) : this.#lanes;
    const reads: Read[] = [];
    let leftBytes = this.#roundBytes;
    for (const lane of lanes)
      for (const read of lane.keys()) {
        if (leftBytes <= 0 || reads.length >= ROUND_READS) return reads;
        const bytes = read.expectedBytes();
        const aside = bytes > Math.max(ASIDE_BYTES, 2 * this.#roundBytes) ? this.#aside : undefined;
        if (aside !== undefined && this.#isAsideBusy) continue;
        lane.delete(read);
        if (aside === undefined) {
          reads.push(read);
          leftBytes -= bytes;
        } else void this.#sendAside(read, aside);
      }
    return reads;
  }

  async #sendAside(read: Read, aside: TreeReader): Promise<void> {
    this.#isAsideBusy = true;
    const startedMs = this.#clock.waitedMs();
    const bytes = await read.send(aside);
    if (bytes !== null) await this.#pace(bytes, this.#clock.waitedMs() - startedMs);
    this.#isAsideBusy = false;
    if (!this.#isRunning) void this.#run();
  }

  /** Sizes the next round. If the link is the bottleneck, pauses so that other requests can use it. */
  async #pace(bytes: number, tookMs: number): Promise<void> {
    const busyMs = tookMs - (this.#delayMs <= tookMs ? this.#delayMs : 0);
    if (this.#showsDelay(bytes, tookMs)) this.#delayMs = Math.min(this.#delayMs, tookMs);
    const carried = bytes * Math.min(ROUND_MS / busyMs, GROWTH_MAX);
    const next = busyMs > ROUND_MS ? carried : Math.max(carried, this.#roundBytes);
    this.#roundBytes = Math.min(Math.max(next, ROUND_BYTES.least), ROUND_BYTES.most);
    if (bytes >= BURST_BYTES && carried >= ROUND_BYTES.slow) this.#isSlow = false;
    if (busyMs > ROUND_MS / 2) await this.#clock.rest(Math.min(busyMs, 2 * ROUND_MS));
  }

  /**
   * Whether a round's duration can be used as the round-trip time. Abandoned reads and reads from memory never cross
   * the link. Reads from memory also inflate the round size, and a large round mostly measures transfer time.
   */
  #showsDelay(bytes: number, tookMs: number): boolean {
    if (bytes === 0) return false;
    return !this.#readsFromMemory() || (tookMs > 0 && bytes <= 2 * ROUND_BYTES.least);
  }
}
