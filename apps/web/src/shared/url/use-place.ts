import { useNavigate, useSearch } from '@tanstack/react-router';
import type { TreeSearch } from './tree-search.ts';

/** Returns the state of the Tree page from the URL, and a function that changes it. */
export function usePlace() {
  // The route may have changed already while this component is still mounted.
  const search = useSearch({ from: '/c/$conn/tree', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/tree' });
  /** Adds an entry to the browser history, unless `replace` is set. Set it when only the tree's cursor moves. */
  const go = (next: TreeSearch, replace = false) =>
    navigate({ search: (now: TreeSearch) => ({ ...now, ...next }), replace });
  return { search, path: search.path ?? '/', go };
}
