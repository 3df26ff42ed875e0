import { createStore } from '../store.ts';
import type { TreeSearch } from '../url/tree-search.ts';
import { treeLocation } from './tree-location.ts';

/** The user's last location on the Tree page. */
export const lastTreeLocation = createStore<TreeSearch>(treeLocation.get('address') ?? {});
lastTreeLocation.subscribe(() => treeLocation.set('address', lastTreeLocation.get()));
