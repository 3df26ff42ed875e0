import { plural as countWithNoun } from '@vivarium/base';
import { formatCount } from './format.ts';

/** Formats a number with separators: `1,234`. Chinese uses the same format. */
export function formatInteger(n: unknown): string {
  return formatCount(Number(n ?? 0));
}

/** Formats a number with its noun: `1 znode`, `1,234 znodes`. */
export function plural(n: unknown, one: string, other: string): string {
  return countWithNoun(Number(n ?? 0), one, other);
}
