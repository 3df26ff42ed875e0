import { createStore, useStore } from '../store.ts';
import { FIGURES_MS, isMotionPaused } from './motion.ts';
import { streamStore, useStream } from './stream-store.ts';
import { everyWhileSeen } from './while-seen.ts';

/** Shared clock for all relative times on the page ("5 s ago"), so that they update together. */
const clock = createStore(Date.now());
let listeners = 0;
let stopTicking = () => {};

/**
 * Advances the clock. While animations are paused, it advances only every 5 s. If the page is disconnected, it always
 * advances every second, because the reconnect countdown needs that.
 */
function tick(): void {
  const nowMs = Date.now();
  const isSlow = isMotionPaused() && streamStore.get().link.state === 'live';
  // Subtract 500 ms, so that a timer that fires slightly early still advances the clock.
  if (isSlow && nowMs - clock.get() < FIGURES_MS.paused - 500) return;
  clock.set(nowMs);
}

const ticking = {
  ...clock,
  subscribe(listener: () => void) {
    const stop = clock.subscribe(listener);
    listeners += 1;
    if (listeners === 1) {
      clock.set(Date.now());
      stopTicking = everyWhileSeen(1_000, tick);
    }
    return () => {
      stop();
      listeners -= 1;
      if (listeners === 0) stopTicking();
    };
  },
};

/** Returns the browser's time in ms. It updates every second, or every 5 s while animations are paused. */
export function useNowMs(): number {
  return useStore(ticking, (now) => now);
}

/** Like `useNowMs`, by the server's clock. */
export function useServerNowMs(): number {
  return useClockValue((nowMs) => nowMs);
}

/**
 * Calls `derive` with the server's time on every clock tick and returns its result. Re-renders only if the result changes.
 */
export function useClockValue<T>(derive: (nowMs: number) => T): T {
  const skewMs = useStream((state) => state.skewMs);
  return useStore(ticking, (nowMs) => derive(nowMs + skewMs));
}
