import { count, plain } from '@vivarium/base';
import type { RuleOutcome } from './rule.ts';

/** Returns the figure of a passed rule with its limit. `unit` follows both numbers, as in " ms" or "/s". */
export function measured(
  value: number,
  limit: number,
  unit = '',
): Required<Pick<RuleOutcome, 'summary' | 'summaryLimit'>> {
  return { summary: plain(`${count(value)}${unit}`), summaryLimit: plain(`${count(limit)}${unit}`) };
}
