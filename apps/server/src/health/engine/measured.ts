import { count, plain } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';
import type { RuleOutcome } from './rule.ts';

/** Returns the figure of a passed rule with its limit. `unit` follows both numbers, as in " ms" or "/s". */
export function measured(
  value: number,
  limit: number,
  unit: string | LocalText = '',
): Required<Pick<RuleOutcome, 'summary' | 'summaryLimit'>> {
  const { en, zh } = typeof unit === 'string' ? plain(unit) : unit;
  const textOf = (n: number): LocalText => ({ en: count(n) + en, zh: count(n) + zh });
  return { summary: textOf(value), summaryLimit: textOf(limit) };
}
