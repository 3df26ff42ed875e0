import type { PlanValue } from '@vivarium/contract';
import { visible } from '../path.ts';

/** Number of equal characters that are kept before the first difference, so that it is in view. */
const LEAD_CHARS = 24;
/** Number of characters at the end of a cut excerpt that are looked up in the other one. */
const TAIL_CHARS = 32;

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
  const isCut = value.isCutAfter || other.isCutAfter;
  let [to, theirTo] = isCut ? alignedEnds(own, theirs, from) : [own.length, theirs.length];
  while (to > from && theirTo > from && own[to - 1] === theirs[theirTo - 1])
    [to, theirTo] = [to - 1, theirTo - 1];
  const start = Math.max(0, from - LEAD_CHARS);
  return {
    lead: (start > 0 ? '…' : open) + oneLine(own.slice(start, from)),
    marked: oneLine(own.slice(from, to)),
    rest: oneLine(own.slice(to)) + close,
  };
}

/**
 * Returns where two cut excerpts reach the same place. Both are cut at one offset, so after a change of length the end
 * of one lies inside the other.
 */
function alignedEnds(own: readonly string[], theirs: readonly string[], from: number): [number, number] {
  const inOwn = endOfTail(theirs, own, from);
  const inTheirs = endOfTail(own, theirs, from);
  return inOwn >= inTheirs && inOwn > 0 ? [inOwn, theirs.length] : [own.length, inTheirs || theirs.length];
}

/** Returns where the tail of `chars` last ends in `within`, after the offset `from`; 0 if it is not there. */
function endOfTail(chars: readonly string[], within: readonly string[], from: number): number {
  const tail = chars.slice(-TAIL_CHARS);
  for (let end = within.length; end - tail.length >= from; end -= 1)
    if (tail.every((char, at) => within[end - tail.length + at] === char)) return end;
  return 0;
}

function oneLine(chars: readonly string[]): string {
  return visible(chars.join('').replaceAll('\n', '↵'));
}
