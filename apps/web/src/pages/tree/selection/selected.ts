import { SELECTED_NAMES_MAX } from '@vivarium/contract';
import { createStore, useStore } from '../../../shared/store.ts';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { useNodeTexts } from '../en.ts';
import { countOf, EMPTY_SELECTION, type Selection } from './selection.ts';

/** The selection that the tree, the table and the results of a search share. An empty one is always `EMPTY_SELECTION`. */
export const selectionStore = createStore<Selection>(EMPTY_SELECTION);

export const useSelection = (): Selection => useStore(selectionStore, (state) => state);

export function setSelection(next: Selection): void {
  selectionStore.set(countOf(next) === 0 ? EMPTY_SELECTION : next);
}

/** Returns a function that sets a selection which may have grown, or says that it is too large for a request. */
export function useSetSelection(): (next: Selection) => void {
  const t = useNodeTexts();
  return (next) => {
    if (Math.max(next.checked.size, next.unchecked.size) <= SELECTED_NAMES_MAX) setSelection(next);
    else showToast(t('selection.tooMany', { n: SELECTED_NAMES_MAX }));
  };
}

/** Notes that the user opens a znode. Ticks stay, so that those of another folder can join them. */
export function leaveSelection(): void {
  const current = selectionStore.get();
  setSelection(current.isFleeting ? EMPTY_SELECTION : { ...current, isDismissed: true });
}

/** The znode to which the tree itself is moving the cursor. Every other way to a znode leaves the selection. */
export const steppedTo = createStore<string | null>(null);
