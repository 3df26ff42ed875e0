import { spanText } from '../../shared/i18n/span-text.ts';
import type { RecipeTranslate } from './en.ts';

/** Formats the time since an acquisition, as a range if it happened at some time between `earliestMs` and `latestMs`. */
export function holdTimeText(
  earliestMs: number,
  latestMs: number,
  nowMs: number,
  t: RecipeTranslate,
): string {
  const min = spanText(nowMs - latestMs, t);
  const max = spanText(nowMs - earliestMs, t);
  return min === max ? min : t('range', { min, max });
}
