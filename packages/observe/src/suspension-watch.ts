import type { TimelineEvent } from '@vivarium/timeline';
import type { Clock } from './clock.ts';

const TICK_MS = 1_000;
/** Shortest reported suspension, ms. An overloaded machine delays a process by seconds, but not by this much. */
const SUSPENDED_MS = 30_000;
/** Shortest reported sleep, ms. No load makes the two clocks differ. */
const SLEPT_MS = 1_500;

/**
 * Detects that this process did not run: it was stopped, or the machine slept. In a sleep only the wall clock advances,
 * so a wall clock that is set forward looks the same.
 */
export class SuspensionWatch {
  private readonly clock: Clock;
  private readonly onEvent: (event: TimelineEvent) => void;
  private atMs: number;
  private wallMs: number;
  private seq = 0;
  readonly stop: () => void;

  constructor(clock: Clock, onEvent: (event: TimelineEvent) => void) {
    this.clock = clock;
    this.onEvent = onEvent;
    this.atMs = clock.nowMs();
    this.wallMs = clock.wallMs();
    this.stop = clock.every(TICK_MS, () => this.check());
  }

  /** Call before handling an event too: the first events after a suspension may arrive before the timer fires. */
  check(): void {
    const atMs = this.clock.nowMs();
    const wallMs = this.clock.wallMs();
    const countedMs = atMs - this.atMs;
    const forMs = Math.max(countedMs, wallMs - this.wallMs);
    this.atMs = atMs;
    this.wallMs = wallMs;
    const hasSlept = forMs - countedMs >= SLEPT_MS;
    if (forMs < SUSPENDED_MS && !hasSlept) return;
    this.seq += 1;
    this.onEvent({ seq: this.seq, atMs, wallMs, member: 0, type: 'suspended', forMs, hasSlept });
  }
}
