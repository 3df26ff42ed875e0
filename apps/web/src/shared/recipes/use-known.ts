import type { FoundRecipe, RecipeKind } from '@vivarium/contract';
import { useEffect } from 'react';
import { useStore } from '../store.ts';
import { found, searchEvery } from './found-store.ts';

/** Interval between searches for a recipe, as long as none is found, ms. */
const LOOK_MS = 5_000;
const SURENESS = { certain: 0, told: 0, likely: 1, possible: 2 } as const;

/** Returns the recipes of a kind, the most certain first, then by path. */
export function inOrder(recipes: readonly FoundRecipe[], kind: RecipeKind): FoundRecipe[] {
  return recipes
    .filter((recipe) => recipe.kind === kind)
    .sort((a, b) => SURENESS[a.confidence] - SURENESS[b.confidence] || (a.path < b.path ? -1 : 1));
}

/**
 * Returns the path of the best match for this kind of recipe under the path `below`. Polls until there is a match.
 * Returns null if there is no match yet, or if `isWanted` is false.
 */
export function useKnown(kind: RecipeKind, below: string, isWanted: boolean): string | null {
  const path = useStore(found, ({ list }) => {
    const ours = (list?.recipes ?? []).filter((recipe) => recipe.path.startsWith(`${below}/`));
    return inOrder(ours, kind)[0]?.path ?? null;
  });
  const isMissing = isWanted && path === null;
  useEffect(() => (isMissing ? searchEvery(LOOK_MS) : undefined), [isMissing]);
  return isWanted ? path : null;
}
