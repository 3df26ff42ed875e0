import type { RecipeConfidence } from '@vivarium/contract';
import type { RecipeTranslate } from './en.ts';
import css from './recipes.module.css';

interface ConfidenceProps {
  readonly confidence: RecipeConfidence;
  readonly tRecipe: RecipeTranslate;
}

/** Marks a recipe whose detection is uncertain, or whose type the user chose. */
export function Confidence({ confidence, tRecipe }: ConfidenceProps) {
  if (confidence === 'certain') return null;
  return <span className={`label ${css.confidence}`}>{tRecipe(`confidence.${confidence}`)}</span>;
}
