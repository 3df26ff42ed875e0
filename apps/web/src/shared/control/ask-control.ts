import type { ControlBody } from '@vivarium/contract';
import { createStore } from '../store.ts';

/** Actions on members or links (kill, pause, cut) that await confirmation; null if there are none. */
export const askedControls = createStore<readonly ControlBody[] | null>(null);

/** Opens the confirmation dialog for actions that stop or pause members or cut links. Confirming sends them. */
export function askControl(...controls: readonly ControlBody[]): void {
  if (controls.length > 0) askedControls.set(controls);
}
