import { useQuery } from '@tanstack/react-query';
import type { Fault, FoundRecipes } from '@vivarium/contract';
import { useEffect } from 'react';
import { fetchFoundRecipes, pastRecipesQuery } from '../api/recipes.ts';
import { createStore, useStore } from '../store.ts';
import { SummaryView } from '../stores/summary-view.ts';
import { usePastMoment } from '../url/past-moment.ts';
import { faultOf } from '../wire/fault.ts';

export interface Found {
  readonly list: FoundRecipes | null;
  readonly fault: Fault | null;
}

/** Result of the last search for recipes. The navigation shows the number of recipes from it. */
export const found = createStore<Found>({ list: null, fault: null });

/** Interval between two searches while a page lists recipes, ms. */
const LOOK_MS = 10_000;

/** Whether searches cover the whole tree, however large. */
let isAll = false;

const view = new SummaryView(async (signal) => {
  try {
    const list = await fetchFoundRecipes(isAll);
    if (!signal.aborted) found.set({ list, fault: null });
  } catch (error) {
    if (!signal.aborted) found.set({ ...found.get(), fault: faultOf(error) });
    throw error;
  }
});

/** Searches the whole tree for recipes, however large it is. Later searches do the same until the page is reloaded. */
export function lookEverywhere(): Promise<void> {
  isAll = true;
  return view.reload();
}

/** Searches for recipes at most `intervalMs` after a change, until the returned function is called. */
export function searchEvery(intervalMs: number): () => void {
  return view.follow({ intervalMs });
}

/** Returns the detected recipes, live or at the past time that the page shows. Polls the live tree while mounted. */
export function useFound(): Found {
  const at = usePastMoment()?.at ?? null;
  const past = useQuery(pastRecipesQuery(at));
  // No message announces the progress of the server's search, which the list of recipes shows.
  useEffect(() => (at === null ? view.follow({ intervalMs: LOOK_MS, isPolled: true }) : undefined), [at]);
  const now = useStore(found, (each) => each);
  if (at === null) return now;
  return { list: past.data ?? null, fault: past.error === null ? null : faultOf(past.error) };
}
