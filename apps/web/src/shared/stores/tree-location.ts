import { tabStorage } from '../browser-storage.ts';
import { ensembleKey } from '../http/address.ts';
import type { TreeSearch } from '../url/tree-search.ts';

/** The parts of the user's place in Tree that are not in the URL. */
interface TreeLocation {
  /** The expanded znodes. */
  readonly open: readonly string[];
  /** The first row in view with its index, and the znode that was open. */
  readonly top: { readonly path: string; readonly at: number; readonly cursor: string };
  /** The first row in view of each recently scrolled table, oldest first. */
  readonly tables: readonly (readonly [table: string, at: number])[];
  readonly address: TreeSearch;
}

/** Keeps the place for each ensemble and browser tab, so that it survives a reload and a change of ensemble. */
export const treeLocation = {
  get<K extends keyof TreeLocation>(part: K): TreeLocation[K] | null {
    // Trust the type: only `set` writes these entries.
    return tabStorage.getJson(ensembleKey(`vivarium.tree.${part}`)) as TreeLocation[K] | null;
  },
  set<K extends keyof TreeLocation>(part: K, value: TreeLocation[K]): void {
    tabStorage.set(ensembleKey(`vivarium.tree.${part}`), JSON.stringify(value));
  },
};
