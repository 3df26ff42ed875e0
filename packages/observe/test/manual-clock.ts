import type { Clock } from '../src/index.ts';

/** A clock that advances only when the test says so. */
export class ManualClock implements Clock {
  private now = 0;
  private wallOffsetMs = 1_000_000;
  private timers: { intervalMs: number; nextMs: number; call: () => void }[] = [];

  nowMs(): number {
    return this.now;
  }

  wallMs(): number {
    return this.wallOffsetMs + this.now;
  }

  every(intervalMs: number, call: () => void): () => void {
    const timer = { intervalMs, nextMs: this.now + intervalMs, call };
    this.timers.push(timer);
    call();
    return () => {
      this.timers = this.timers.filter((each) => each !== timer);
    };
  }

  after(ms: number, call: () => void): () => void {
    const timer = {
      intervalMs: Number.POSITIVE_INFINITY,
      nextMs: this.now + ms,
      call: () => {
        cancel();
        call();
      },
    };
    const cancel = () => {
      this.timers = this.timers.filter((each) => each !== timer);
    };
    this.timers.push(timer);
    return cancel;
  }

  /** Number of active timers. */
  get waiting(): number {
    return this.timers.length;
  }

  /** Advances the clocks without running any timer, as for a stopped process. */
  jump(monotonicMs: number, wallMs: number): void {
    this.now += monotonicMs;
    this.wallOffsetMs += wallMs - monotonicMs;
    for (const timer of this.timers) timer.nextMs = Math.max(timer.nextMs, this.now);
  }

  pass(ms: number): void {
    const end = this.now + ms;
    for (;;) {
      const [next] = [...this.timers].sort((a, b) => a.nextMs - b.nextMs);
      if (next === undefined || next.nextMs > end) break;
      this.now = next.nextMs;
      next.nextMs += next.intervalMs;
      next.call();
    }
    this.now = end;
  }
}
