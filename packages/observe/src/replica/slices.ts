/** Longest time without yielding to the event loop, ms. */
const SLICE_MS = 8;
/** The clock is read once per this many loop iterations. */
const STEPS = 512;

/**
 * Calls `step` for each index from 0 to `limit()` - 1, yielding to the event loop every few milliseconds. `limit()` may
 * grow during the loop. Stops early and returns false if `step` returns false or the signal aborts. If one call can
 * take long, pass 1 for `steps`.
 */
export async function inSlices(
  limit: () => number,
  step: (at: number) => boolean,
  signal: AbortSignal | undefined,
  onPause: (at: number) => void = () => {},
  steps = STEPS,
): Promise<boolean> {
  let until = performance.now() + SLICE_MS;
  for (let at = 0; at < limit(); at++) {
    if (at % steps === 0 && performance.now() >= until) {
      onPause(at);
      await new Promise((resolve) => setImmediate(resolve));
      if (signal?.aborted === true) return false;
      until = performance.now() + SLICE_MS;
    }
    if (!step(at)) return false;
  }
  return signal?.aborted !== true;
}
