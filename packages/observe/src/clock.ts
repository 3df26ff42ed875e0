/** Clock and timers. Tests provide their own implementation to control time. */
export interface Clock {
  /** Monotonic clock, ms. */
  nowMs(): number;
  /** Wall clock, ms since 1970. */
  wallMs(): number;
  /** Runs `call` immediately and then once per interval. Returns a function that stops the timer. */
  every(intervalMs: number, call: () => void): () => void;
  /** Runs `call` once after `ms`. Returns a function that cancels the timer. */
  after(ms: number, call: () => void): () => void;
}

/** Longer intervals wake the process too rarely to matter, ms. */
const ALIGNED_MAX_MS = 1_000;
/** Node.js can fire a timer this much early, ms. */
const EARLY_MS = 2;

/**
 * Like `setInterval`, but short intervals end at multiples of their length, so the first one may be shorter. The timers
 * of all ensembles then share one wakeup, which saves CPU time. Returns a function that stops the timer.
 */
export function repeat(intervalMs: number, call: () => void): () => void {
  let timer: ReturnType<typeof setTimeout>;
  const schedule = (): void => {
    const lateMs = intervalMs > ALIGNED_MAX_MS ? 0 : ((performance.now() + EARLY_MS) % intervalMs) - EARLY_MS;
    timer = setTimeout(
      () => {
        schedule();
        call();
      },
      Math.round(intervalMs - lateMs),
    );
  };
  schedule();
  return () => clearTimeout(timer);
}

export const systemClock: Clock = {
  nowMs: () => performance.now(),
  wallMs: () => Date.now(),
  every(intervalMs, call) {
    const stop = repeat(intervalMs, call);
    call();
    return stop;
  },
  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
};
