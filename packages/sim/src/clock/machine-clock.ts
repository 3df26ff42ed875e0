import type { Instant } from '@vivarium/engine';

const WALL_START_MS = 1_700_000_000_000;
const MILLION = 1_000_000;

/** The clocks of one machine: they run too fast or too slow, and the wall clock can jump. */
export class MachineClock {
  private readonly driftPpm: number;
  private readonly bootMs: number;
  private wallOffsetMs = 0;

  /** `bootMs`: value of the monotonic clock at the start of the run. */
  constructor(driftPpm: number, bootMs: number) {
    this.driftPpm = driftPpm;
    this.bootMs = bootMs;
  }

  at(trueUs: number): Instant {
    const elapsedMs = Math.floor((trueUs + Math.floor((trueUs / MILLION) * this.driftPpm)) / 1000);
    return {
      monotonicMs: this.bootMs + elapsedMs,
      wallMs: WALL_START_MS + elapsedMs + this.wallOffsetMs,
    };
  }

  /** Moves the wall clock forward by `ms`, or backward if `ms` is negative. */
  jump(ms: number): void {
    this.wallOffsetMs += ms;
  }
}
