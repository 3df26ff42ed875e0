import type { FoundRecipe, RecipeKind } from '@vivarium/contract';
import { compareNames } from '../../shared/path.ts';

const CERTAINTY = { certain: 0, told: 0, likely: 1, possible: 2 } as const;

/** Returns the recipes of a kind, the most interesting first. See `weightOf`. */
export function inOrder(recipes: readonly FoundRecipe[], kind: RecipeKind): FoundRecipe[] {
  const isContended = ({ summary }: FoundRecipe): boolean => kind === 'lock' && (summary?.waiting ?? 0) > 0;
  return recipes
    .filter((recipe) => recipe.kind === kind)
    .sort(
      (a, b) =>
        Number(isContended(b)) - Number(isContended(a)) ||
        weightOf(b) - weightOf(a) ||
        CERTAINTY[a.confidence] - CERTAINTY[b.confidence] ||
        compareNames(a.path, b.path),
    );
}

/** Groups are sorted largest first, configurations newest first, and all other kinds oldest first. */
function weightOf({ kind, size, summary }: FoundRecipe): number {
  if (kind === 'group') return size;
  const sinceMs = summary?.earliestSinceMs ?? summary?.sinceMs ?? null;
  if (sinceMs === null) return Number.MIN_SAFE_INTEGER;
  return kind === 'configuration' ? sinceMs : -sinceMs;
}
