import { expect, it } from 'vitest';
import type { Collector, CollectorDeps, MissingData, Reading } from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import { isUnobservable } from '../../src/health/engine/is-unobservable.ts';
import { defineRule } from '../../src/health/engine/rule.ts';
import type { FactLookup } from '../../src/health/engine/rule-run.ts';
import { noLeader } from '../../src/health/rules/members/no-leader.ts';
import { outstanding } from '../../src/health/rules/members/outstanding.ts';
import type { IndexResult } from '../../src/tree/index/index-result.ts';
import { ComparedRunner } from './compared-runner.ts';
import { member, settingOf, statusOf } from './rule-bench.ts';

const text = (en: string) => ({ en, zh: en });
const gapAt = (second: number): MissingData => ({
  code: 'partlyRead',
  reason: text(`${second} s`),
  isPending: true,
});

/** Returns the seconds of two minutes in which the verdict was withheld. A read of null never ends. */
async function withheld(
  answerAt: (second: number) => Reading<1> | IndexResult<Reading<1>> | null,
): Promise<number[]> {
  let second = 0;
  const read = async () => answerAt(second) ?? new Promise<never>(() => undefined);
  const fact: Collector<1> = { name: 'fact', cost: 'reads', open: () => ({ everyMs: 1_000, read }) };
  const rule = defineRule({
    id: 'rule',
    area: null,
    level: 'now',
    title: text(''),
    when: '',
    needs: { fact },
    check: () => ({}),
  });
  const facts = new FactStore([fact], { index: {} } as CollectorDeps, () => 1_000 * second);
  const checks = new ComparedRunner([settingOf(rule)]);
  const seconds: number[] = [];
  for (; second < 120; second += 1) {
    void facts.readDue('watched');
    await new Promise(setImmediate);
    const results = checks.step(facts.latest, 1_000 * second);
    if (healthOf({ results, muteOf: () => null, isUnreachable: false }).verdict.state !== 'healthy')
      seconds.push(second);
  }
  return seconds;
}

it.each([1, 6, 30, 31, 45])(
  'withholds the first verdict, but a later one only after 30 s (gap of %i s)',
  async (length) => {
    const isBehind = (second: number) => second < 2 || (second >= 10 && second < 10 + length);
    const seconds = await withheld((second) => ({ value: 1, gaps: isBehind(second) ? [gapAt(second)] : [] }));
    expect(seconds).toEqual([0, 1, ...Array.from({ length: length - 30 }, (_, index) => 40 + index)]);
  },
);

it('withholds the verdict when an answer of the index is overdue, or a read does not end', async () => {
  const stale = { is: 'stale', value: { value: 1 }, sinceMs: 0 } as const;
  expect(await withheld(() => ({ ...stale, overdueSinceMs: null }))).toEqual([]);
  expect((await withheld(() => ({ ...stale, overdueSinceMs: 0 })))[0]).toBe(31);
  expect((await withheld((second) => (second < 10 ? { value: 1 } : null)))[0]).toBe(41);
});

it('recognises a known gap by its code and members, whatever its text says', () => {
  const of = (...members: string[]): MissingData[] => [{ ...gapAt(members.length), members }];
  expect(isUnobservable(null, [gapAt(2)], [gapAt(1)])).toBe(false);
  expect(isUnobservable('a', of('a'), of('a', 'b'))).toBe(false);
  expect(isUnobservable('a', of('a', 'b'), of('b'))).toBe(true);
});

it('stays healthy during a spike of requests, until it has lasted', () => {
  const checks = new ComparedRunner([settingOf(outstanding)]);
  const latest = (() => ({ value: statusOf([member(1, { outstanding: 500 })]) })) as FactLookup;
  const stateAt = (nowMs: number) =>
    healthOf({ results: checks.step(latest, nowMs), muteOf: () => null, isUnreachable: false }).verdict.state;
  expect([0, 29_000, 30_000].map(stateAt)).toEqual(['healthy', 'healthy', 'now']);
});

it('withholds the verdict as soon as it is unknown whether a leader serves', () => {
  const checks = new ComparedRunner([settingOf(noLeader)]);
  const states = ['standalone', 'unknown'].map((kind, second) => {
    const value = statusOf([member(1)], { standing: { verdict: { kind }, reasons: [] } });
    const results = checks.step((() => ({ value })) as FactLookup, 1_000 * second);
    return healthOf({ results, muteOf: () => null, isUnreachable: false }).verdict.state;
  });
  expect(states).toEqual(['healthy', 'checking']);
});
