import type { FoundRecipe } from '@vivarium/contract';
import { useState } from 'react';

/**
 * Returns the path of the recipe that is shown until the user selects one: the first of the sorted list. Once all
 * states are known, it stays selected while it exists, although the list is sorted again with every change of a holder.
 */
export function useDefaultRecipe(recipes: readonly FoundRecipe[]): string | null {
  const [pinned, setPinned] = useState<string | null>(null);
  if (recipes.some(({ path }) => path === pinned)) return pinned;
  const first = recipes[0]?.path ?? null;
  if (first !== null && recipes.every(({ summary }) => summary !== undefined)) setPinned(first);
  return first;
}
