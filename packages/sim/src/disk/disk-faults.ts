import type { SimPrng } from '../prng/prng.ts';

export interface DiskOptions {
  /** Unit that the disk writes completely or not at all: 512 or 4096. */
  readonly sectorBytes: number;
  /** Number of zero bytes to preallocate after the last log record. With 0, the file grows as records are appended. */
  readonly preAllocBytes: number;
  /** Minimum duration of a sync. The maximum is twice as long. */
  readonly syncUs: number;
}

/**
 * Current behaviour of one machine's disk, which the fault injector (`Nemesis`) changes. Times are microseconds since
 * the start of the run.
 */
export class DiskFaults {
  readonly sectorBytes: number;
  readonly preAllocBytes: number;
  /** Determines which unsynced writes survive a power loss. */
  readonly crashPrng: SimPrng;
  private readonly prng: SimPrng;
  private readonly syncUs: number;
  /** No sync finishes before this time. */
  stalledUntilUs = 0;
  /** If true, the next sync reports an error. */
  failsNext = false;
  /** If true, nothing more can be written. */
  isFull = false;
  private powerLoss: { syncsLeft: number; readonly lose: () => void } | null = null;

  constructor(prng: SimPrng, options: DiskOptions) {
    this.prng = prng;
    this.crashPrng = prng.fork();
    this.sectorBytes = options.sectorBytes;
    this.preAllocBytes = options.preAllocBytes;
    this.syncUs = options.syncUs;
  }

  /** Returns the completion time of a sync that starts now. */
  syncEnd(nowUs: number): number {
    const usual = nowUs + this.syncUs + this.prng.below(this.syncUs);
    // One sync in a hundred is slow, because the disk is busy with internal work.
    const slowUs = this.prng.chance(1, 100) ? this.syncUs * 20 : 0;
    return Math.max(usual + slowUs, this.stalledUntilUs);
  }

  takeFailure(): boolean {
    const fails = this.failsNext;
    this.failsNext = false;
    return fails;
  }

  /**
   * Schedules a power loss just before the Nth sync from now finishes, where N is `syncs`. Use it to interrupt an
   * operation that needs several syncs.
   */
  losePowerAt(syncs: number, lose: () => void): void {
    this.powerLoss = { syncsLeft: syncs, lose };
  }

  /**
   * Counts one sync. If the scheduled power loss is due, triggers it and returns true, and the sync must not finish.
   */
  takePowerLoss(): boolean {
    const { powerLoss } = this;
    if (powerLoss === null || --powerLoss.syncsLeft > 0) return false;
    this.powerLoss = null;
    powerLoss.lose();
    return true;
  }

  heal(): void {
    this.powerLoss = null;
    this.stalledUntilUs = 0;
    this.failsNext = false;
    this.isFull = false;
  }
}
