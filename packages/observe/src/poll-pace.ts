import type { Clock } from './clock.ts';

/** Minimum duration of fast polling after the last call of `hurry`. */
const BUSY_FOR_MS = 500;
/**
 * During a long outage, the fast poll interval grows to the outage's duration so far divided by this number. The
 * duration is then still measured to within ±1 %.
 */
const QUESTIONS_PER_OUTAGE = 100;
/** Longest poll interval during an outage, so that its end, or a loss of data, shows within seconds. */
const BUSY_MAX_MS = 3_000;
/** A member can restart unnoticed in a round that is this late, ms. */
const LATE_MS = 2_000;

export interface PollPaceOptions {
  /** Normal poll interval, ms. */
  readonly intervalMs: number;
  /** Poll interval during an election, ms. Default: `intervalMs`. */
  readonly busyIntervalMs?: number | undefined;
  readonly clock: Clock;
  /** Whether fast polling must go on, although nobody has called `hurry` lately. */
  readonly isUnsettled: () => boolean;
  /** Runs a round. It is late if this process was stopped or starved for seconds after the round was due. */
  readonly turn: (isBusy: boolean, isLate: boolean) => void;
}

/** Schedules poll rounds: one per interval, and at a much faster rate after `hurry`. */
export class PollPace {
  private readonly options: PollPaceOptions;
  private cancel: (() => void) | null = null;
  /** Start of the fast polling; null at the normal rate. */
  private busySinceMs: number | null = null;
  private busyUntilMs = Number.NEGATIVE_INFINITY;
  private dueAtMs = Number.POSITIVE_INFINITY;

  constructor(options: PollPaceOptions) {
    this.options = options;
  }

  get isRunning(): boolean {
    return this.cancel !== null;
  }

  start(): void {
    if (this.cancel === null) this.turn();
  }

  stop(): void {
    this.cancel?.();
    this.cancel = null;
  }

  /** Like `hurry`, but also returns to the fastest rate if a long outage has slowed the polls. */
  restart(): void {
    const { clock, busyIntervalMs = 0 } = this.options;
    if (this.busyMs(clock.nowMs()) > busyIntervalMs) this.busySinceMs = null;
    this.hurry();
  }

  /** Polls now, then at the fast rate for at least half a second. */
  hurry(): void {
    const { clock, busyIntervalMs } = this.options;
    if (this.cancel === null || busyIntervalMs === undefined) return;
    const nowMs = clock.nowMs();
    this.busyUntilMs = nowMs + Math.max(BUSY_FOR_MS, 2 * this.busyMs(nowMs));
    if (this.busySinceMs !== null) return;
    this.busySinceMs = nowMs;
    this.turn();
  }

  /** Runs one poll round. Schedules the next round first, because the callback may call `hurry` or `stop`. */
  private turn(): void {
    this.cancel?.();
    const { clock, intervalMs } = this.options;
    const nowMs = clock.nowMs();
    const isBusy = this.busySinceMs !== null && (nowMs < this.busyUntilMs || this.options.isUnsettled());
    if (!isBusy) this.busySinceMs = null;
    const isLate = nowMs - this.dueAtMs >= LATE_MS;
    const waitMs = isBusy ? this.busyMs(nowMs) : intervalMs;
    this.dueAtMs = nowMs + waitMs;
    this.cancel = clock.after(waitMs, () => this.turn());
    this.options.turn(isBusy, isLate);
  }

  private busyMs(nowMs: number): number {
    const { intervalMs, busyIntervalMs = intervalMs } = this.options;
    const outageMs = nowMs - (this.busySinceMs ?? nowMs);
    return Math.min(Math.max(busyIntervalMs, outageMs / QUESTIONS_PER_OUTAGE), intervalMs, BUSY_MAX_MS);
  }
}
