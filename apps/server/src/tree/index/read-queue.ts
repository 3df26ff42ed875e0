import { performance } from 'node:perf_hooks';
import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { bulkReader, type TreeReader } from '../tree-reader.ts';

/** Most urgent first. A `sweep` goes through all parts of a view: at first, after lost events, or as a poll. */
const PRIORITIES = ['user', 'verdict', 'sweep', 'background'] as const;
export type Priority = (typeof PRIORITIES)[number];

const ROUND_READS = 512;
/** A round is sized to occupy the link for this long, which is how long an edit may wait behind it, ms. */
const ROUND_MS = 250;
const ROUND_BYTES = { least: 4 * 1024, slow: 48 * 1024, fast: 128 * 1024, most: 2 * 1024 * 1024 };
/** A round shows what the link can carry only up to this multiple of its own size. */
const GROWTH_MAX = 4;
/** A link with a rate limit may pass a smaller round at once, so that it proves no speed. */
const BURST_BYTES = ROUND_BYTES.fast / GROWTH_MAX;
/** Smaller replies are not worth a second connection. */
const ASIDE_BYTES = 24 * 1024;
/** One round in this many serves the oldest reads, whatever their priority. */
const FAIR_EVERY = 4;

export interface Read {
  readonly expectedBytes: () => number;
  /** Sends the read, and returns the bytes that it has moved; null if it has failed. */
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

/**
 * Sends the reads of the index in rounds, one at a time, so a server never holds more than a round for us. This class
 * fits a round to the link; the bulk reader below it slows down for a slow server.
 *
 * The reads share their session with the watch events, which keeps both in order, and with the user's edits.
 */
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
  /** The fastest round so far, which counts as the delay of the link. */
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
   * Whether one unexpected value of 1 MiB might occupy the link until requests time out. The best round counts, because a
   * busy server slows rounds down too, and needs batches most.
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

  /** Sizes the next round. If the link limits the reads, leaves it free for a while. */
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
   * Whether a round's time can count as the delay of the link. Reads that are abandoned or served from memory do not
   * cross it. The latter also enlarge the rounds, whose time on the link is then mostly that of their bytes.
   */
  #showsDelay(bytes: number, tookMs: number): boolean {
    if (bytes === 0) return false;
    return !this.#readsFromMemory() || (tookMs > 0 && bytes <= 2 * ROUND_BYTES.least);
  }
}
