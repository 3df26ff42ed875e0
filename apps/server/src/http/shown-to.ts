import type { Change } from '@vivarium/contract';
import { isMaskedRecipe, maskedRecipe } from '../auth/access/masks.ts';
import type { EnsembleRules } from '../auth/access/rules.ts';
import type { Principal } from '../base/principal.ts';
import { type GuardViewDeps, guardFor } from './guard-for.ts';

export interface ShownToDeps extends GuardViewDeps {
  readonly rules: () => EnsembleRules;
}

/** Returns a function that adapts a streamed change to one user: removes masked values and adds the user's rights. */
export function shownTo(deps: ShownToDeps, principal: Principal): (change: Change) => Change {
  return (change) => {
    if (change.kind === 'guard') return { kind: 'guard', guard: guardFor(deps, principal) };
    if (change.kind === 'znode' && change.data !== undefined && deps.rules().hides(change.path)) {
      const { data: _, ...rest } = change;
      return rest;
    }
    if (change.kind === 'recipe' && isMaskedRecipe(deps.rules(), change.recipe))
      return { kind: 'recipe', recipe: maskedRecipe(change.recipe) };
    return change;
  };
}
