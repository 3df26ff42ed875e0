import { createStore, useStore } from '../store.ts';
import { live } from './live.ts';
import { FIGURES_MS, isMotionPaused } from './motion.ts';
import { everyWhileSeen } from './while-seen.ts';

/** One clock for all ages on the page, so that they change at the same time. */
const clock = createStore(Date.now());
let listeners = 0;
let stopTicking = () => {};

/**
 * Advances the clock. While animations are paused, it advances only every `FIGURES_MS.paused`, unless the page is
 * disconnected: the reconnect countdown needs an update every second.
 */
function tick(): void {
  const nowMs = Date.now();
  const isSlow = isMotionPaused() && live.get().link.state === 'live';
  // Half a second allows for timers that fire early.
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

/** Returns the browser's time in ms, updated every second, or every `FIGURES_MS.paused` while motion is paused. */
export function useNowMs(): number {
  return useStore(ticking, (now) => now);
}

/** Computes a value every time the clock ticks and re-renders only if it has changed. */
export function useOfNow<T>(tell: (nowMs: number) => T): T {
  return useStore(ticking, tell);
}
