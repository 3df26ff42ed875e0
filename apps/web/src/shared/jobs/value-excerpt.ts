import type { PlanValue } from '@vivarium/contract';
import { visible } from '../path.ts';

/** Number of equal characters that are kept before the first difference, so that it is in view. */
const LEAD_CHARS = 24;

/** A value on one line, split around the part that differs from another value. */
export interface Excerpt {
  readonly lead: string;
  readonly marked: string;
  readonly rest: string;
}

/** Returns the excerpt of a text value. Nothing is marked if `other` is no text. */
export function excerptOf(value: PlanValue, other: PlanValue | null): Excerpt {
  const own = [...(value.text ?? '')];
  const [open, close] = [value.isCutBefore ? '…' : '', value.isCutAfter ? '…' : ''];
  if (other?.text == null) return { lead: open + oneLine(own) + close, marked: '', rest: '' };
  const theirs = [...other.text];
  const shorter = Math.min(own.length, theirs.length);
  let from = 0;
  while (from < shorter && own[from] === theirs[from]) from += 1;
  let equalEnd = 0;
  while (equalEnd < shorter - from && own.at(-1 - equalEnd) === theirs.at(-1 - equalEnd)) equalEnd += 1;
  const to = own.length - equalEnd;
  const start = Math.max(0, from - LEAD_CHARS);
  return {
    lead: (start > 0 ? '…' : open) + oneLine(own.slice(start, from)),
    marked: oneLine(own.slice(from, to)),
    rest: oneLine(own.slice(to)) + close,
  };
}

function oneLine(chars: readonly string[]): string {
  return visible(chars.join('').replaceAll('\n', '↵'));
}
