import { KIND_OF, type RecipePageName } from '../shared/recipes/recipe-kinds.ts';
import { useLiveRecipes } from '../shared/recipes/use-detected-recipes.ts';
import { useCapability } from '../shared/stores/capabilities.ts';

/** Interval at which recipes are counted, ms. */
const COUNT_MS = 15_000;

/** Counts the recipes of one page, or of all pages. */
export function useRecipeCount(page?: RecipePageName): number | undefined {
  const hasFreeQueries = useCapability('freeQueries');
  // If requests cost the members something, search for recipes only when the user asks.
  const recipes = useLiveRecipes(hasFreeQueries ? COUNT_MS : null);
  return recipes?.filter(({ kind }) => page === undefined || kind === KIND_OF[page]).length;
}
