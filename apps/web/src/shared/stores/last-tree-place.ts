import { createStore } from '../store.ts';
import type { TreeSearch } from '../url/tree-search.ts';
import { treePlace } from './tree-place.ts';

/** Where the user left the page Tree. */
export const lastTreePlace = createStore<TreeSearch>(treePlace.get('address') ?? {});
lastTreePlace.subscribe(() => treePlace.set('address', lastTreePlace.get()));
