import { useNavigate, useSearch } from '@tanstack/react-router';
import { NO_FILTER, type TreeSearch } from './tree-search.ts';

/** Returns the state of the Tree page from the URL, and a function that changes it. */
export function useTreeParams() {
  // Do not throw if the route does not match: it may change before this component is unmounted.
  const search = useSearch({ from: '/c/$conn/tree', shouldThrow: false }) ?? {};
  return { search, path: search.path ?? '/', go: useTreeGo() };
}

/** Returns one parameter of the Tree page. A change of the others renders nothing. */
export function useTreeParam<Name extends keyof TreeSearch>(name: Name): TreeSearch[Name] | undefined {
  const select = (search: TreeSearch): TreeSearch[keyof TreeSearch] => search[name];
  return useSearch({ from: '/c/$conn/tree', shouldThrow: false, select }) as TreeSearch[Name];
}

/**
 * Returns a function that updates the URL and adds a browser history entry. Pass `replace` to add no entry, as when
 * only the tree's cursor moves.
 */
export function useTreeGo() {
  const isOnTree = useSearch({ from: '/c/$conn/tree', shouldThrow: false, select: () => true });
  const navigate = useNavigate({ from: '/c/$conn/tree' });
  return (next: TreeSearch, replace = false) =>
    navigate({
      to: '/c/$conn/tree',
      search: (address: TreeSearch) => {
        // The parameters of another page mean something else.
        const current = isOnTree ? address : {};
        // The decoding steps and the filter of the children belong to one znode.
        const stays = next.path === undefined || next.path === (current.path ?? '/');
        // So does the choice of Data, or a folder without data would open on an empty editor.
        const tab = current.tab === 'data' ? undefined : current.tab;
        const leavesResults = next.path !== undefined && { ...current, ...next }.q !== undefined;
        return {
          ...current,
          ...(!stays && { as: undefined, find: undefined, tab, ...NO_FILTER }),
          ...(leavesResults && { pane: 'node' as const }),
          ...next,
        };
      },
      replace,
    });
}
