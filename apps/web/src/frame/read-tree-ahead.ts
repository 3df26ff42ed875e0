import { type QueryClient, QueryObserver } from '@tanstack/react-query';
import { nodeQuery } from '../shared/api/tree.ts';
import { changes } from '../shared/stores/changes.ts';
import type { TreeStore } from '../shared/stores/tree-store.ts';
import { validateTreeSearch } from '../shared/url/tree-search.ts';
import { router } from './router.tsx';
import { parseSearchText } from './search-text.ts';

/** Requests the znode and the rows that an address of the live Tree names, without waiting for that page's code. */
export function readTreeAhead(queries: QueryClient, tree: TreeStore): void {
  const { path = '/', sort = 'name', at, resume } = validateTreeSearch(parseSearchText(location.search));
  if (at !== undefined || resume !== undefined) return;
  tree.sort(sort);
  tree.follow('rows');
  // The cache drops a znode that has no observer.
  const release = new QueryObserver(queries, nodeQuery(path)).subscribe(() => undefined);
  void tree.reveal(path);
  const stops = [release, changes.onMissed(stop), router.subscribe('onRendered', stop)];
  function stop(): void {
    for (const each of stops) each();
  }
}
