import type { Right } from '@vivarium/contract';
import { createStore } from '../store.ts';
import { writeDisabledReason } from '../stores/disabled-reason.ts';
import { type StreamState, useStream } from '../stores/stream-store.ts';

/** Action to run after the unlock dialog succeeds; null while the dialog is closed. */
export const unlockStep = createStore<{ readonly next: () => void } | null>(null);

/** Whether only the lock blocks a write, on an ensemble where each user must unlock writes separately. */
function isHeld(current: StreamState, right: Right, paths: readonly string[]): boolean {
  return current.guard?.unlock !== undefined && writeDisabledReason(current, right, paths) === 'write.locked';
}

/**
 * Returns a function that opens the unlock dialog and then runs an action. Returns null unless the user can allow a
 * write to `paths` by unlocking. Callers keep blocked actions visible, so that users see what unlocking would allow.
 */
export function useUnlockPrompt(
  right: Right = 'edit',
  ...paths: readonly string[]
): ((next: () => void) => void) | null {
  return useStream((state) => isHeld(state, right, paths)) ? (next) => unlockStep.set({ next }) : null;
}
