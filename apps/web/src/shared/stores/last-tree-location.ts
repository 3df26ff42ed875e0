import { createStore } from '../store.ts';
import type { TreeSearch } from '../url/tree-search.ts';
import { treeLocation } from './tree-location.ts';

/** Where the user left the page Tree. */
export const lastTreeLocation = createStore<TreeSearch>(treeLocation.get('address') ?? {});
lastTreeLocation.subscribe(() => treeLocation.set('address', lastTreeLocation.get()));
