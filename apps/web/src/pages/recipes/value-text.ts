import { escapeInvisible } from '../../shared/path.ts';
import type { RecipeTranslate } from './en.ts';

/** Returns the text to show for the value of a recipe's znode; null if the value is empty or binary. */
export function valueText(
  { text, isMasked }: { readonly text: string | null; readonly isMasked?: true },
  tRecipe: RecipeTranslate,
): string | null {
  if (isMasked) return tRecipe('masked');
  return text === null ? null : escapeInvisible(text);
}
