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

export const systemClock: Clock = {
  nowMs: () => performance.now(),
  wallMs: () => Date.now(),
  every(intervalMs, call) {
    const timer = setInterval(call, intervalMs);
    call();
    return () => clearInterval(timer);
  },
  after(ms, call) {
    const timer = setTimeout(call, ms);
    return () => clearTimeout(timer);
  },
};
