import { createStore, useStore } from '../store.ts';
import { type Live, live } from '../stores/live.ts';
import { writeBlockOf } from '../stores/write-block.ts';

/** Action to run after the unlock dialog succeeds; null while the dialog is closed. */
export const unlockStep = createStore<{ readonly next: () => void } | null>(null);

/** Whether writes are locked, on an ensemble where each user must unlock writes separately. */
function isHeld(now: Live): boolean {
  return now.guard?.unlock !== undefined && writeBlockOf(now) === 'write.locked';
}

/**
 * Returns a function that opens the unlock dialog and then runs an action. Returns null if no per-user lock blocks
 * writes. Callers keep blocked actions visible, so that users see what unlocking would allow.
 */
export function useHold(): ((next: () => void) => void) | null {
  return useStore(live, isHeld) ? (next) => unlockStep.set({ next }) : null;
}
