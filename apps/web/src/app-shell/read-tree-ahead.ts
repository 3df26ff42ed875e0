import type { QueryClient } from '@tanstack/react-query';
import { changeEmitter } from '../shared/stores/changes.ts';
import { readNodeAhead } from '../shared/stores/node-query.ts';
import { treeLocation } from '../shared/stores/tree-location.ts';
import type { TreeStore } from '../shared/stores/tree-store.ts';
import { validateTreeSearch } from '../shared/url/tree-search.ts';
import { router } from './router.tsx';
import { parseSearchText } from './search-text.ts';

/** Requests the znode and the rows that an address of the live Tree names, and that page's code, all at once. */
export function readTreeAhead(queries: QueryClient, tree: TreeStore): void {
  const { path = '/', sort = 'name', at, resume } = validateTreeSearch(parseSearchText(location.search));
  if (at !== undefined || resume !== undefined) return;
  tree.sort(sort);
  tree.follow('rows');
  const release = readNodeAhead(queries, path);
  void tree.reveal(path);
  tree.reopen(treeLocation.get('open') ?? []);
  void router.loadRouteChunk(router.routesByPath['/c/$conn/tree']);
  const stops = [release, changeEmitter.onMissed(stop), router.subscribe('onRendered', stop)];
  function stop(): void {
    for (const each of stops) each();
  }
}
