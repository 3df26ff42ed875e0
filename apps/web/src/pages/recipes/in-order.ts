import type { FoundRecipe, RecipeKind } from '@vivarium/contract';

const SURENESS = { certain: 0, told: 0, likely: 1, possible: 2 } as const;

/** Returns the recipes of a kind, the most certain first, then by path. */
export function inOrder(recipes: readonly FoundRecipe[], kind: RecipeKind): FoundRecipe[] {
  return recipes
    .filter((recipe) => recipe.kind === kind)
    .sort((a, b) => SURENESS[a.confidence] - SURENESS[b.confidence] || (a.path < b.path ? -1 : 1));
}
