import { nameOf, parentOf } from '../../../shared/path.ts';
import { createStore, useStore } from '../../../shared/store.ts';
import type { Selection } from './selection.ts';

interface Selecting {
  readonly parent: string;
  readonly selection: Selection;
  /** The listing and the filter to which it belongs; null if it was made in the tree, until the table takes it over. */
  readonly of: string | null;
  /** Set by the key Del in the tree, until the table has opened its dialog. */
  readonly asksToDelete?: boolean;
}

/** The selected children, which the tree and the table share. While there are some, the table's rows keep their places. */
export const selecting = createStore<Selecting | null>(null);

/** Whether a znode was selected by its name. */
export function useIsTicked(path: string): boolean {
  return useStore(
    selecting,
    (now) => now?.parent === parentOf(path) && now.selection.picked.has(nameOf(path)),
  );
}
