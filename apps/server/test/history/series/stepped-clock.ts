import type { SampleClock } from '../../../src/history/series/sampler.ts';

/** A clock that only the test advances. Its wall clock starts at a multiple of ten seconds. */
export class SteppedClock implements SampleClock {
  #nowMs = 0;
  #wallAtStartMs: number;
  #timers: { readonly intervalMs: number; nextMs: number; readonly call: () => void }[] = [];

  constructor(wallAtStartMs = 1_700_000_000_000) {
    this.#wallAtStartMs = wallAtStartMs;
  }

  nowMs(): number {
    return this.#nowMs;
  }

  wallMs(): number {
    return this.#wallAtStartMs + this.#nowMs;
  }

  every(intervalMs: number, call: () => void): () => void {
    const timer = { intervalMs, nextMs: this.#nowMs + intervalMs, call };
    this.#timers.push(timer);
    call();
    return () => {
      this.#timers = this.#timers.filter((each) => each !== timer);
    };
  }

  /** Advances only the wall clock. */
  sleep(ms: number): void {
    this.#wallAtStartMs += ms;
  }

  pass(ms: number): void {
    const endMs = this.#nowMs + ms;
    for (;;) {
      const [next] = [...this.#timers].sort((a, b) => a.nextMs - b.nextMs);
      if (next === undefined || next.nextMs > endMs) break;
      this.#nowMs = next.nextMs;
      next.nextMs += next.intervalMs;
      next.call();
    }
    this.#nowMs = endMs;
  }
}
