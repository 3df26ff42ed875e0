import { SUSPENDED_MS, watchStalls } from '@vivarium/observe';

/** Least length of a period. A stall can make it longer, but never ends more than one. */
const PERIOD_MS = 15_000;
/** A period is overloaded if late ticks cover this share of it. */
const OVERLOADED_SHARE = 0.75;
/** An overload begins or ends after this many periods in a row. */
const PERIODS_TO_CHANGE = 3;

interface Period {
  readonly startMs: number;
  lengthMs: number;
  lateMs: number;
  longestMs: number;
}

const newPeriod = (): Period => ({ startMs: Date.now(), lengthMs: 0, lateMs: 0, longestMs: 0 });

/** Measures by how much the event loop runs late, and notices when the process stays overloaded. */
export class EventLoopDelay {
  readonly #stalls = watchStalls((lateMs, gapMs) => this.#tick(lateMs, gapMs));
  readonly #onPeriod: (overloadedSinceMs: number | null) => void;
  #current = newPeriod();
  #earlier: readonly Period[] = [];
  #overloadedSinceMs: number | null = null;

  /** @param onPeriod called about every 15 s while the state is clear, with the start of the overload if there is one */
  constructor(onPeriod: (overloadedSinceMs: number | null) => void) {
    this.#onPeriod = onPeriod;
  }

  /** The longest delay in about the last minute. */
  get maxMs(): number {
    return Math.max(...[...this.#earlier, this.#current].map(({ longestMs }) => longestMs));
  }

  close(): void {
    this.#stalls.stop();
  }

  #tick(lateMs: number, gapMs: number): void {
    const period = this.#current;
    period.lengthMs += gapMs;
    period.longestMs = Math.max(period.longestMs, lateMs);
    // A suspension, such as a laptop's sleep, is no load.
    if (lateMs > 0 && lateMs < SUSPENDED_MS) period.lateMs += gapMs;
    if (period.lengthMs < PERIOD_MS) return;
    this.#earlier = [...this.#earlier, period].slice(-PERIODS_TO_CHANGE);
    this.#current = newPeriod();
    const recent = this.#earlier;
    const overloaded = recent.filter(({ lateMs, lengthMs }) => lateMs >= OVERLOADED_SHARE * lengthMs);
    if (overloaded.length === PERIODS_TO_CHANGE) this.#overloadedSinceMs ??= overloaded[0]?.startMs ?? null;
    if (overloaded.length === 0) this.#overloadedSinceMs = null;
    // An alert from before a restart stays until enough periods have shown that the overload is over.
    const isClear = recent.length === PERIODS_TO_CHANGE && overloaded.length === 0;
    if (isClear || this.#overloadedSinceMs !== null) this.#onPeriod(this.#overloadedSinceMs);
  }
}
