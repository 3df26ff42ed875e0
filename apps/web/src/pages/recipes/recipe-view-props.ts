import type { RecipeView } from '@vivarium/contract';
import type { RecipeTranslate } from './en.ts';
import type { RecipeClock } from './reference-time.ts';

/** Properties that all recipe views share. */
export interface RecipeViewProps<F extends RecipeView['facts']> {
  readonly path: string;
  readonly facts: F;
  readonly moment: RecipeClock;
  /** Client address of each session, keyed by the alias that is shown in place of the session id. */
  readonly hosts: ReadonlyMap<string, string>;
  readonly tRecipe: RecipeTranslate;
}
