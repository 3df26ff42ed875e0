import { Trends } from '@vivarium/base';
import { expect, it } from 'vitest';
import { type Backlog, GROWS_FOR_MS, reasonOf } from '../src/index.ts';

/** Returns the first of 20 minutes in which a backlog counts as growing; -1 if it never does. */
function firstMinute(lengthAt: (minute: number) => number, limits: Partial<Backlog> = {}): number {
  const trends = new Trends(GROWS_FOR_MS);
  const reasons = Array.from({ length: 20 }, (_, minute) => {
    const [waiting, nowMs] = [lengthAt(minute), minute * 60_000];
    const backlog = { name: 'q', path: '/q', waiting, oldestMs: null, limit: 1_000, ...limits };
    return reasonOf(backlog, trends.note('q', waiting, nowMs), nowMs);
  });
  return reasons.indexOf('growing');
}

it('reports a backlog five minutes after it reached a tenth of its limit', () => {
  expect(firstMinute(() => 99)).toBe(-1);
  expect(firstMinute(() => 100)).toBe(5);
  expect(firstMinute((minute) => (minute < 10 ? 0 : 500))).toBe(15);
});

it('does not report a backlog that shrinks now and then', () => {
  expect(firstMinute((minute) => 500 + (minute % 5))).toBe(-1);
});

it('reports a backlog that need not shrink only if it grows', () => {
  expect(firstMinute(() => 500, { mayGrowBy: 0 })).toBe(-1);
  expect(firstMinute((minute) => 500 + minute, { mayGrowBy: 0 })).toBe(5);
});
