import type { FailoverSummary } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { en, type FailoverTranslate } from '../../../src/pages/failover/en.ts';
import { explain } from '../../../src/pages/failover/explanation.ts';
import { fittingText, spreadLabels } from '../../../src/pages/failover/fit-labels.ts';
import { english } from '../../english.ts';
import { summary, whole } from './failovers.ts';

const t: FailoverTranslate = (key, values = {}) => {
  const message = en[key];
  return typeof message === 'string' ? message : message(values);
};
const sentenceOf = (facts: Partial<FailoverSummary>): string[] =>
  explain({ ...whole, summary: { ...summary, ...facts } }, { t: english, tFailover: t, isStuck: false }).map(
    ({ text }) => text,
  );

it.each([
  ['Of 30 client connections, 20 are back and 10 are still missing.', {}],
  [
    'Of 30 client connections, 29 came back and 1 was still missing after 45 s.',
    { after: 29, untilTMs: 45_600 },
  ],
  ['The clients were back within 3 s: 30 connections before, 31 after.', { after: 31 }],
  ['The members that could be counted had 30 client connections before, and 20 after.', { isPartial: true }],
  ['No clients were connected.', { before: 0, after: 0 }],
])('ends the story of a failover with "%s"', (sentence, counts) => {
  const clients = { before: 30, after: 20, afterTMs: 2_100, untilTMs: null, isPartial: false, ...counts };
  expect(sentenceOf({ clients }).at(-1)).toBe(sentence);
});

it('tells an election that was not observed by two times, and without a length', () => {
  expect(sentenceOf({ isUnobserved: true, gapMs: null, gapBoundsMs: { min: 0, max: 42_000 } })).toEqual([
    expect.stringMatching(/between \S+:10 and \S+:11\.$/),
  ]);
});

it('shows a length whole or not at all', () => {
  const measure = (text: string): number => 6 * text.length;
  const label = (fromPx: number, toPx: number) => ({ fromPx, toPx, texts: ['back after 11 s', '11 s'] });
  expect([100, 50, 20].map((px) => fittingText(label(0, px), measure))).toEqual([
    'back after 11 s',
    '11 s',
    undefined,
  ]);
  const spread = spreadLabels([label(0, 4), label(180, 184), label(196, 200)], 200, measure);
  expect(spread.map(({ centrePx }) => centrePx)).toEqual([185, 15]);
});
