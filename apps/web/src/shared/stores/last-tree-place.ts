import { createStore } from '../store.ts';
import type { TreeSearch } from '../url/tree-search.ts';

/** Where the user left the page Tree. */
export const lastTreePlace = createStore<TreeSearch>({});
