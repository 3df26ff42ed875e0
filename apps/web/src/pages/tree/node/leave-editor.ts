import { flushSync } from 'react-dom';
import { isMaximised } from '../maximised.ts';

/** Moves the focus from the editor to the tree. */
export function leaveEditor(): void {
  // A hidden tree cannot take the focus.
  flushSync(() => isMaximised.set(false));
  document.getElementById('tree')?.focus();
}
