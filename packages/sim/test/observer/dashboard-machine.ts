import type { Clock } from '@vivarium/observe';
import type { EventQueue } from '../../src/clock/event-queue.ts';

/** Name of the dashboard's machine in the simulated network. */
export const DASHBOARD = 'dashboard';

/** The machine that runs the observer. Its wall clock shows the true time of the run, plus `aheadMs`. */
export class DashboardMachine implements Clock {
  aheadMs = 0;
  readonly #schedule: EventQueue;
  #sleptUs = 0;
  /** Callbacks that wait for the end of a suspension; null while the process runs. */
  #held: (() => void)[] | null = null;
  #hasRun = false;

  constructor(schedule: EventQueue) {
    this.#schedule = schedule;
  }

  get isAwake(): boolean {
    return this.#held === null;
  }

  nowMs(): number {
    return (this.#schedule.nowUs - this.#sleptUs) / 1_000;
  }

  wallMs(): number {
    return this.#schedule.nowUs / 1_000 + this.aheadMs;
  }

  after(ms: number, call: () => void): () => void {
    let isCancelled = false;
    const dueUs = this.#schedule.nowUs - this.#sleptUs + Math.ceil(ms * 1_000);
    const wait = (): void => this.#schedule.at(dueUs + this.#sleptUs, () => isCancelled || this.run(fire));
    const fire = (): void => {
      if (dueUs + this.#sleptUs > this.#schedule.nowUs) wait();
      else if (!isCancelled) call();
    };
    wait();
    return () => {
      isCancelled = true;
    };
  }

  every(intervalMs: number, call: () => void): () => void {
    let cancel: () => void;
    const tick = (): void => {
      cancel = this.after(intervalMs, tick);
      call();
    };
    tick();
    return () => cancel();
  }

  /** Runs a callback in the dashboard's process: now, or when it wakes. */
  run(call: () => void): void {
    this.#hasRun = true;
    if (this.#held === null) call();
    else this.#held.push(call);
  }

  /** Suspends the process. In a `sleep` the monotonic clock stands still; after `stop` (SIGSTOP) it goes on. */
  suspend(how: 'sleep' | 'stop', us: number): void {
    const held: (() => void)[] = [];
    this.#held = held;
    this.#schedule.after(us, () => {
      if (how === 'sleep') this.#sleptUs += us;
      this.#held = null;
      for (const call of held) this.#schedule.after(0, () => this.run(call));
    });
  }

  /** Runs the simulation until `endUs`. The observer's promises settle after each of its callbacks, as in Node.js. */
  async runUntil(endUs: number): Promise<void> {
    do {
      this.#hasRun = false;
      this.#schedule.run(endUs, () => this.#hasRun);
      // A tick that is queued from a microtask runs once all microtasks are done.
      await new Promise((resolve) => process.nextTick(resolve));
    } while (this.#hasRun);
  }
}
