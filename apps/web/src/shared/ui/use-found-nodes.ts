import { useQuery } from '@tanstack/react-query';
import { nodesByNameQuery } from '../api/tree.ts';
import { pathMatcher } from '../path.ts';
import { useZnodeView } from '../stores/znode-view.ts';
import { useSettled } from './use-settled.ts';

/** Shortest time between two searches after deletions, so that a busy folder causes few requests, ms. */
const AGAIN_MS = 500;

interface FoundNodes {
  readonly paths: readonly string[];
  /** Whether the answer is that to the present text, and no other znode matches. */
  readonly isComplete: boolean;
  readonly isSearching: boolean;
}

/** Whether a text is worth a search. A single letter matches nearly everything, but one Chinese character is a word. */
export const isSearchable = (text: string): boolean => /..|\P{ASCII}/u.test(text);

/** Finds znodes in the whole tree by a part of their name, while the user types. */
export function useFoundNodes(text: string): FoundNodes {
  const name = isSearchable(text) ? text : '';
  const settled = useSettled(name);
  const { data, isFetching, isError, refetch } = useQuery(nodesByNameQuery(settled));
  const found = (settled !== '' && data?.paths) || [];
  const view = useZnodeView(
    { stats: found },
    {
      pauseMs: AGAIN_MS,
      read: async () => settled !== '' && refetch(),
      onChange({ change, path, stat, isDenied }) {
        if (change === 'stat' && stat === null && !isDenied && found.includes(path)) void view.reload();
      },
    },
  );
  if (name === '') return { paths: [], isComplete: false, isSearching: false };
  const isSearching = settled !== name || isFetching;
  // Until the answer arrives, keep those earlier results that still match.
  const paths = data?.paths.filter(pathMatcher(name)) ?? [];
  return { paths, isComplete: !isSearching && !isError && data?.isComplete === true, isSearching };
}
