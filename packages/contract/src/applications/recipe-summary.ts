import { waitersBehindOwnLock } from './own-lock.ts';
import type { FoundRecipe, RecipeParticipant, RecipeSummary, RecipeView } from './recipes.ts';

type Facts = Exclude<RecipeView['facts'], { kind: 'none' }>;

/**
 * Returns a copy of `recipe` with `size` and `summary` computed from `view`, so that the recipe list and the view show
 * the same state. Returns `recipe` unchanged if `view` is null or has another path or kind.
 */
export function withSummary(recipe: FoundRecipe, view: RecipeView | null): FoundRecipe {
  if (view === null || view.path !== recipe.path || view.facts.kind !== recipe.kind) return recipe;
  return { ...recipe, size: sizeOf(view.facts), summary: summaryOf(view.facts) };
}

function sizeOf(facts: Facts): number {
  if (facts.kind === 'configuration') return 0;
  return facts.kind === 'queue' ? facts.depth : facts.total;
}

function summaryOf(facts: Facts): RecipeSummary {
  switch (facts.kind) {
    case 'lock': {
      const summary = inLine(facts.holders[0], facts.waiting ?? facts.total - facts.holders.length);
      return waitersBehindOwnLock(facts).length > 0 ? { ...summary, isBehindOwnLock: true } : summary;
    }
    case 'election':
      return inLine(facts.leader ?? undefined, facts.total - (facts.leader === null ? 0 : 1));
    case 'queue': {
      const { depth, items, inPerSecond, outPerSecond } = facts;
      const grows = inPerSecond === null || outPerSecond === null ? null : inPerSecond - outPerSecond;
      return {
        by: null,
        session: null,
        sinceMs: items[0]?.sinceMs ?? null,
        waiting: depth,
        perSecond: grows,
      };
    }
    case 'group':
      return { by: null, session: null, sinceMs: null, waiting: facts.total, perSecond: null };
    case 'configuration':
      return { by: null, session: null, sinceMs: facts.current.atMs, waiting: 0, perSecond: null };
  }
}

function inLine(first: RecipeParticipant | undefined, waiting: number): RecipeSummary {
  const { text = null, name = null, session = null, heldSinceMs = null } = first ?? {};
  const summary = { by: text ?? name, session, sinceMs: heldSinceMs, waiting, perSecond: null };
  return first?.heldSinceKind === 'atLeast' ? { ...summary, earliestSinceMs: first.sinceMs } : summary;
}
