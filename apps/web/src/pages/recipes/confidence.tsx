import type { RecipeConfidence } from '@vivarium/contract';
import type { RecipeTranslate } from './en.ts';

interface ConfidenceProps {
  readonly confidence: RecipeConfidence;
  readonly tRecipe: RecipeTranslate;
}

/** Marks a recipe whose detection is uncertain, or whose type the user chose. */
export function Confidence({ confidence, tRecipe }: ConfidenceProps) {
  if (confidence === 'certain') return null;
  return <span className="label">{tRecipe(`confidence.${confidence}`)}</span>;
}
