import { useQueries } from '@tanstack/react-query';
import type { RecipeView } from '@vivarium/contract';
import { recipeQuery } from '../../shared/api/recipes.ts';
import { parentOf } from '../../shared/path.ts';
import { useLiveRecipes } from '../../shared/recipes/use-detected-recipes.ts';

/** Maximum number of recipes that are read for a session. */
const RECIPES_MAX = 8;
/** Interval between scans for recipes while the selected session may take part in one, ms. */
const RECIPES_MS = 30_000;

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
