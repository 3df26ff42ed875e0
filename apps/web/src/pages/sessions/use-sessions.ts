import { useQueries, useQuery } from '@tanstack/react-query';
import type { RecipeView, SessionList } from '@vivarium/contract';
import { useEffect } from 'react';
import { parentOf } from '../../shared/path.ts';
import { found, searchEvery } from '../../shared/recipes/found-store.ts';
import { useStore } from '../../shared/store.ts';
import { sessionsApi } from './sessions-api.ts';

/** Interval at which the session list is polled while the page is visible, ms. */
const REREAD_MS = 5_000;
/** Maximum number of recipes that are read for a session. */
const RECIPES_MAX = 8;
/** Interval between scans for recipes while the selected session may take part in one, ms. */
const RECIPES_MS = 30_000;

export const SESSIONS_KEY = ['sessions'];

/**
 * The last known session list. It stays on the screen while there is no leader, because members without a leader list
 * no sessions.
 */
let lastTold: SessionList | null = null;

async function readSessions(signal: AbortSignal): Promise<SessionList> {
  const list = await sessionsApi.list(signal);
  if (isTold(list)) lastTold = list;
  return list;
}

/**
 * Returns whether any data source lists sessions. A non-empty list does not prove that, because Vivarium's own sessions
 * are always listed.
 */
export function isTold({ sessions, sources }: SessionList): boolean {
  return (sources ?? []).length > 0 || sessions.some(({ member }) => member !== null);
}

/**
 * Returns whether the session list is complete. It is complete if all members answered, or if it uses the observer tap
 * (the dashboard's feed of the leader's transactions).
 */
export function isWhole({ blind, sources }: SessionList): boolean {
  return blind.length === 0 || (sources ?? []).some(({ name }) => name === 'tap');
}

/** Returns the session list to display: `list`, or the last known list if no data source reports sessions now. */
export function shownOf(list: SessionList): { readonly list: SessionList; readonly isOld: boolean } {
  return isTold(list) || lastTold === null ? { list, isOld: false } : { list: lastTold, isOld: true };
}

/** Polls the session list while `isWanted` is true. */
export function useSessions(isWanted = true) {
  return useQuery({
    enabled: isWanted,
    queryKey: SESSIONS_KEY,
    queryFn: ({ signal }) => readSessions(signal),
    refetchInterval: REREAD_MS,
    staleTime: REREAD_MS,
  });
}

/**
 * Returns the predicted effects of closing a session. They are fetched once and refreshed only on request, because
 * the server needs the expensive `wchc` command for them.
 */
export function useBlast(alias: string | null) {
  return useQuery({
    queryKey: ['blast', alias],
    queryFn: ({ signal }) => sessionsApi.blast(alias ?? '', signal),
    enabled: alias !== null,
    staleTime: 0,
    gcTime: 0,
  });
}

/** Returns the detected recipes (such as locks) that these ephemeral nodes belong to, at most `RECIPES_MAX`. */
export function useHeldRecipes(paths: readonly string[]): readonly RecipeView[] {
  const parents = [...new Set(paths.map((path) => parentOf(path)))];
  const isWanted = parents.length > 0;
  useEffect(() => (isWanted ? searchEvery(RECIPES_MS) : undefined), [isWanted]);
  const recipes = useStore(found, ({ list }) => list?.recipes);
  const known = new Set(recipes?.map(({ path }) => path));
  return useQueries({
    queries: parents
      .filter((path) => known.has(path))
      .slice(0, RECIPES_MAX)
      .map((path) => ({
        queryKey: ['recipe-held', path],
        queryFn: ({ signal }: { signal: AbortSignal }) => sessionsApi.recipe(path, signal),
        staleTime: REREAD_MS,
      })),
    combine: (results) => results.flatMap(({ data }) => (data === undefined ? [] : [data])),
  });
}
