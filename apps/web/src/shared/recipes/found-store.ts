import { useQuery } from '@tanstack/react-query';
import type { Fault, FoundRecipes } from '@vivarium/contract';
import { useEffect } from 'react';
import { fetchFoundRecipes, pastRecipesQuery } from '../api/recipes.ts';
import { createStore, useStore } from '../store.ts';
import { mayHaveChanged } from '../stores/after-news.ts';
import { changes } from '../stores/changes.ts';
import { everyWhileSeen } from '../stores/while-seen.ts';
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
/**
 * Interval at which the shared timer checks whether a search is due, ms. `EARLY_MS` is the tolerance for a timer that
 * fires early.
 */
const CHECK_MS = 5_000;
const EARLY_MS = 500;

/** Whether searches cover the whole tree, however large. */
let isAll = false;
/** Time of the last search, by the page's clock. */
let searchedAtMs = Number.NEGATIVE_INFINITY;

/** Searches the whole tree for recipes, however large it is. Later searches do the same until the page is reloaded. */
export async function lookEverywhere(): Promise<void> {
  isAll = true;
  await lookForRecipes();
}

export async function lookForRecipes(): Promise<void> {
  searchedAtMs = Date.now();
  try {
    found.set({ list: await fetchFoundRecipes(isAll), fault: null });
  } catch (error) {
    found.set({ ...found.get(), fault: faultOf(error) });
  }
}

/** Polling intervals requested by the callers of `searchEvery`. The shortest one is used. */
const needs = new Set<{ readonly intervalMs: number }>();
let stopChecking = () => {};

function check(): void {
  const intervalMs = Math.min(...[...needs].map((need) => need.intervalMs));
  // No message announces the progress of the server's search, which the list of recipes shows.
  const isDue = intervalMs <= LOOK_MS || found.get().fault !== null || mayHaveChanged(searchedAtMs);
  if (isDue && Date.now() - searchedAtMs >= intervalMs - EARLY_MS) void lookForRecipes();
}

/**
 * Searches for recipes every `intervalMs`, starting now unless the last search is recent. All callers share one timer
 * and one result. Returns a function that cancels this caller's polling.
 */
export function searchEvery(intervalMs: number): () => void {
  const need = { intervalMs };
  needs.add(need);
  if (needs.size === 1) stopChecking = everyWhileSeen(CHECK_MS, check);
  else check();
  return () => {
    needs.delete(need);
    if (needs.size === 0) stopChecking();
  };
}

/** Returns the detected recipes, live or at the past time that the page shows. Polls the live tree while mounted. */
export function useFound(): Found {
  const at = usePastMoment()?.at ?? null;
  const past = useQuery(pastRecipesQuery(at));
  useEffect(() => {
    if (at !== null) return;
    const stops = [searchEvery(LOOK_MS), changes.onMissed(() => void lookForRecipes())];
    return () => {
      for (const stop of stops) stop();
    };
  }, [at]);
  const now = useStore(found, (each) => each);
  if (at === null) return now;
  return { list: past.data ?? null, fault: past.error === null ? null : faultOf(past.error) };
}
