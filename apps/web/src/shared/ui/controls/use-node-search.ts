import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo } from 'react';
import { nodesByNameQuery } from '../../api/tree.ts';
import { isWithin, pathMatcher } from '../../path.ts';
import { changeEmitter } from '../../stores/changes.ts';
import { useZnodeView } from '../../stores/znode-view.ts';
import { useDebounced } from '../loading/use-debounced.ts';

/** Shortest time between two searches after changes, so that a busy folder causes few requests, ms. */
const AGAIN_MS = 1_000;
/** The same while the stream has too many changes to name them, ms. */
const BUSY_MS = 5_000;
/** This many of the best matches are followed one by one, which also works without a recursive watch. */
const FOLLOWED_MAX = 50;

interface FoundNodes {
  /** The best matches first. */
  readonly paths: readonly string[];
  /** Number of all matches; null if it is unknown. */
  readonly total: number | null;
  readonly isSearching: boolean;
  readonly error: Error | null;
}

/** Finds znodes by a part of their name while the user types, and follows those that are created or deleted. */
export function useNodeSearch(name: string, under = '/'): FoundNodes {
  const settled = useDebounced(name);
  const { data, isPending, isPlaceholderData, error, refetch } = useQuery(nodesByNameQuery(settled, under));
  const matches = useMemo(() => {
    const fits = pathMatcher(name);
    return (path: string): boolean => name !== '' && isWithin(path, under) && fits(path);
  }, [name, under]);
  // Until the answer arrives, keep those earlier results that still match.
  const paths = useMemo(() => data?.paths.filter(matches) ?? [], [data, matches]);
  const view = useZnodeView(
    { stats: paths.slice(0, FOLLOWED_MAX) },
    {
      pauseMs: AGAIN_MS,
      async read(part) {
        if (settled === '') return;
        // A first request is joined instead of repeated, and may be older than the change.
        if (isPending || isPlaceholderData) await refetch();
        await refetch({ throwOnError: true });
        if (part === 'busy') await new Promise((resolve) => setTimeout(resolve, BUSY_MS));
      },
      onChange({ change, path, stat, isDenied }) {
        if (change === 'stat' && stat === null && !isDenied && paths.includes(path)) void view.reload();
      },
    },
  );
  useEffect(
    () =>
      changeEmitter.on('event', ({ event: { what, path } }) => {
        if (what === 'eventsThinned') void view.reload('busy');
        else if (what !== 'znodeChanged' && path !== null && matches(path)) void view.reload();
      }),
    [view, matches],
  );
  const isSearching = name !== '' && (settled !== name || isPending || isPlaceholderData);
  return {
    paths,
    total: name === '' || isSearching || error ? null : (data?.total ?? null),
    isSearching,
    error,
  };
}
