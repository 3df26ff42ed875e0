import { tabStorage } from '../browser-storage.ts';
import { ensembleKey } from '../http/address.ts';
import type { TreeSearch } from '../url/tree-search.ts';

/** The keys of the first rows in view, and the index that the first one had. */
export interface Place {
  readonly at: number;
  readonly keys: readonly string[];
  /** The open znode if it was in view: its key, its distance from the first row, and the number of rows that fit. */
  readonly open?: { readonly key: string; readonly from: number; readonly fit: number };
}

interface TreePlace extends Place {
  /** The key of a history entry, and its position in the history. */
  readonly entry: string | undefined;
  readonly index: number;
  readonly cursor: string;
}

/** The parts of the user's place in Tree that are not in the URL. */
interface TreeLocation {
  /** The expanded znodes. */
  readonly open: readonly string[];
  /** The rows in view in the tree, for each recent history entry and its open znode, oldest first. */
  readonly treePlaces: readonly TreePlace[];
  /** The rows in view in each recently scrolled table, oldest first. */
  readonly tablePlaces: readonly (readonly [table: string, place: Place])[];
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
