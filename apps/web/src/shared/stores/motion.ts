import { useSyncExternalStore } from 'react';
import { useStore } from '../store.ts';
import { storedChoice } from './stored-choice.ts';

/** How often the numbers on the page are refreshed, ms. `paused` applies while animations are paused. */
export const FIGURES_MS = { moving: 1_000, overview: 3_000, paused: 5_000 };

const motion = storedChoice('vivarium.motion', ['moving', 'paused']);
const REDUCED = '(prefers-reduced-motion: reduce)';

function onReduced(listener: () => void): () => void {
  const reduced = matchMedia(REDUCED);
  reduced.addEventListener('change', listener);
  return () => reduced.removeEventListener('change', listener);
}

/** Returns the animation state. `isMoving` is false if animations are paused or the system asks for reduced motion. */
export function useMotion() {
  const isPaused = useStore(motion, (state) => state === 'paused');
  const isReduced = useSyncExternalStore(onReduced, () => matchMedia(REDUCED).matches);
  return { isMoving: !isPaused && !isReduced, isPaused, isReduced };
}

/** Registers a listener that is called when animations are paused or resumed. Returns a function that unsubscribes. */
export const onMotion = motion.subscribe;

export function isMotionPaused(): boolean {
  return motion.get() === 'paused';
}

export function pauseMotion(isPaused: boolean): void {
  motion.set(isPaused ? 'paused' : 'moving');
}
