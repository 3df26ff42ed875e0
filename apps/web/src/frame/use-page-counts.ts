import type { EnsembleView, FoundRecipes } from '@vivarium/contract';
import { useEffect, useMemo } from 'react';
import { found, searchEvery } from '../shared/recipes/found-store.ts';
import { KIND_OF, RECIPE_PAGES } from '../shared/recipes/recipe-kinds.ts';
import { useStore } from '../shared/store.ts';
import { can } from '../shared/stores/capabilities.ts';
import { live } from '../shared/stores/live.ts';

/** Interval at which recipes are counted, ms. */
const COUNT_MS = 15_000;

/** Returns the count to show next to each page in the navigation, by page key. Unknown counts are omitted. */
export function usePageCounts(): ReadonlyMap<string, number> {
  const ensemble = useStore(live, (now) => now.ensemble);
  const recipes = useStore(found, (now) => now.list);
  const running = useStore(live, ({ jobs }) => jobs.filter((job) => job.endedAtMs === null).length);
  const isFree = can(ensemble, 'freeQueries');
  // If requests cost the members something, search for recipes only when the user asks.
  useEffect(() => (isFree ? searchEvery(COUNT_MS) : undefined), [isFree]);
  return useMemo(() => {
    const jobs: [string, number][] = running === 0 ? [] : [['/c/$conn/jobs', running]];
    return new Map([...ofEnsemble(ensemble), ...ofRecipes(recipes), ...jobs]);
  }, [ensemble, recipes, running]);
}

function ofEnsemble(ensemble: EnsembleView | null): [string, number][] {
  if (ensemble === null) return [];
  const { members, failovers } = ensemble;
  const known: [string, number][] = [
    ['/c/$conn/ensemble', members.length],
    ['/c/$conn/failover', failovers.filter(({ cause }) => cause.kind !== 'started').length],
  ];
  const sessions = members.flatMap((member) => (member.sessions === null ? [] : [member.sessions]));
  // Every member reports the sessions of the whole ensemble; one that lags may report fewer, so take the
  // maximum.
  if (sessions.length > 0) known.push(['/c/$conn/sessions', Math.max(...sessions)]);
  return known;
}

function ofRecipes(list: FoundRecipes | null): [string, number][] {
  if (list === null) return [];
  return RECIPE_PAGES.map((page) => [
    `/c/$conn/recipes/$kind ${page}`,
    list.recipes.filter(({ kind }) => kind === KIND_OF[page]).length,
  ]);
}
