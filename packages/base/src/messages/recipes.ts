import type { Catalogue, Fill } from '../message.ts';
import { count, plural } from '../texts.ts';
import { type SPAN_EN, spanText } from './span-text.ts';

/** The messages that the Recipes page shares with `vivarium locks`. */
export const RECIPE_EN = {
  'found.looked': ({ n }) => `Scanned ${plural(Number(n), 'znode', 'znodes')}`,
  'heading.partial': 'in the scanned part of the tree',
  'state.holds': ({ age }) => `held for ${age}`,
  'state.leads': ({ age }) => `leading for ${age}`,
  'state.waits': ({ age }) => `waiting for ${age}`,
  more: ({ n }) => `${count(Number(n))} more not shown.`,
  range: ({ min, max }) => `${min} to ${max}`,
  noSession: 'no owner session',
  'ownLock.short': 'waiting behind its own lock',
} satisfies Catalogue;

/** Formats the time since an acquisition, as a range if it happened at some time between `earliestMs` and `latestMs`. */
export function holdTimeText(
  earliestMs: number,
  latestMs: number,
  nowMs: number,
  t: (key: 'range' | keyof typeof SPAN_EN, fill: Fill) => string,
): string {
  const min = spanText(nowMs - latestMs, t);
  const max = spanText(nowMs - earliestMs, t);
  return min === max ? min : t('range', { min, max });
}
