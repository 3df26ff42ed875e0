import { useQueries } from '@tanstack/react-query';
import type { RecipeView, SessionList, SessionPage } from '@vivarium/contract';
import { recipeQuery } from '../../shared/api/recipes.ts';
import { parentOf } from '../../shared/path.ts';
import { useLiveRecipes } from '../../shared/recipes/use-detected-recipes.ts';

/** Maximum number of recipes that are read for a session. */
const RECIPES_MAX = 8;
/** Interval between scans for recipes while the selected session may take part in one, ms. */
const RECIPES_MS = 30_000;

/**
 * Returns whether the session list is complete. It is complete if all members answered, or if it uses the observer tap
 * (the dashboard's feed of the leader's transactions).
 */
export function isWhole({ blind, sources }: Pick<SessionList, 'blind' | 'sources'>): boolean {
  return blind.length === 0 || (sources ?? []).some(({ name }) => name === 'tap');
}

/** Whether a session that is not in the list has ended. Only the leader knows those that are between two members. */
export function provesEnd(list: SessionPage | undefined): boolean {
  if (list === undefined || list.isLastKnown || !isWhole(list)) return false;
  return list.timeoutsCount || (list.sources ?? []).some(({ name }) => name === 'tap');
}

/** Whether the list has only the owners of ephemeral znodes, because no member lists its sessions. */
export function isOfOwners(list: SessionPage | undefined): boolean {
  return list?.owners !== undefined && !list.hasSource;
}

/** Returns the detected recipes (such as locks) that these ephemeral nodes belong to, at most `RECIPES_MAX`. */
export function useHeldRecipes(paths: readonly string[]): readonly RecipeView[] {
  const parents = [...new Set(paths.map((path) => parentOf(path)))];
  const recipes = useLiveRecipes(parents.length > 0 ? RECIPES_MS : null);
  const knownPaths = new Set(recipes?.map(({ path }) => path));
  return useQueries({
    queries: parents
      .filter((path) => knownPaths.has(path))
      .slice(0, RECIPES_MAX)
      .map(recipeQuery),
    combine: (results) => results.flatMap(({ data }) => (data === undefined ? [] : [data])),
  });
}
