import type { TimelineEvent } from '@vivarium/timeline';
import { type Clock, systemClock } from './clock.ts';
import { type StallWatch, watchStalls } from './process-stalls.ts';

const TICK_MS = 1_000;
/** Shortest reported suspension, ms. An overloaded machine delays a process by seconds, but not by this much. */
export const SUSPENDED_MS = 30_000;
/** Shortest reported sleep, ms. No load makes the two clocks differ. */
const SLEPT_MS = 1_500;
/** A shorter time between two checks blurs a change little more than the interval of the reads does, ms. */
const STALLED_MS = 1_500;
/** A change that took place during a stall shows within this time after it, ms. */
const SHOWN_MS = 2_500;
/** Even this short a sleep would date a change too late, because ages are measured by the monotonic clock, ms. */
const NAPPED_MS = 100;
/** A smaller step back can come from a delay between the readings of the two clocks, ms. */
const SET_BACK_MS = 500;

/**
 * Detects that this process did not run: it was stopped, or the machine slept. In a sleep only the wall clock advances,
 * so a wall clock that is set forward looks the same. It also reports a wall clock that is set back.
 */
export class SuspensionWatch {
  private readonly clock: Clock;
  private readonly onEvent: (event: TimelineEvent) => void;
  private atMs: number;
  private wallMs: number;
  private seq = 0;
  #stall: { readonly sinceMs: number; readonly untilAtMs: number; readonly hasSlept: boolean } | null = null;
  /** Null with a simulated clock. */
  readonly #processStalls: StallWatch | null;
  readonly #stopTicking: () => void;

  constructor(clock: Clock, onEvent: (event: TimelineEvent) => void) {
    this.clock = clock;
    this.onEvent = onEvent;
    this.atMs = clock.nowMs();
    this.wallMs = clock.wallMs();
    this.#processStalls = clock === systemClock ? watchStalls() : null;
    this.#stopTicking = clock.every(TICK_MS, () => this.check());
  }

  /** The total time in which this process could not react, including stalls too short to be reported. */
  get stalledMs(): number {
    return this.#processStalls?.stalledMs ?? 0;
  }

  stop(): void {
    this.#stopTicking();
    this.#processStalls?.stop();
  }

  /** Call before handling an event too: the first events after a suspension may arrive before the timer fires. */
  check(): void {
    const atMs = this.clock.nowMs();
    const wallMs = this.clock.wallMs();
    const countedMs = atMs - this.atMs;
    const forMs = Math.max(countedMs, wallMs - this.wallMs);
    const setBackMs = countedMs - (wallMs - this.wallMs);
    this.atMs = atMs;
    this.wallMs = wallMs;
    if (setBackMs >= SET_BACK_MS) this.#reportSetBack(setBackMs);
    const sleptMs = forMs - countedMs;
    const hasSlept = sleptMs >= NAPPED_MS;
    if (forMs >= SUSPENDED_MS || sleptMs >= SLEPT_MS) this.#report(forMs, hasSlept);
    else if (forMs >= STALLED_MS || hasSlept) {
      this.#stall = { sinceMs: wallMs - forMs, untilAtMs: atMs, hasSlept };
    }
  }

  /** Reports a stall that has just ended as a suspension. Call when a member has changed, because the stall hides when. */
  reportStall(): void {
    if (this.#stall !== null && this.atMs - this.#stall.untilAtMs <= SHOWN_MS)
      this.#report(this.wallMs - this.#stall.sinceMs, this.#stall.hasSlept);
  }

  #reportSetBack(byMs: number): void {
    const { atMs, wallMs } = this;
    if (this.#stall !== null) this.#stall = { ...this.#stall, sinceMs: this.#stall.sinceMs - byMs };
    this.seq += 1;
    this.onEvent({ seq: this.seq, atMs, wallMs, member: 0, type: 'clockSetBack', byMs });
  }

  #report(forMs: number, hasSlept: boolean): void {
    const { atMs, wallMs } = this;
    this.#stall = null;
    this.seq += 1;
    this.onEvent({ seq: this.seq, atMs, wallMs, member: 0, type: 'suspended', forMs, hasSlept });
  }
}
