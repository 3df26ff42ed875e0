import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { plain, Samples } from '@vivarium/base';
import type { FindingLevel } from '@vivarium/contract';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Author } from '../../src/base/author.ts';
import { CheckRunner } from '../../src/health/engine/checks.ts';
import type { CollectionPace, Collector, CollectorDeps, Reading } from '../../src/health/engine/collector.ts';
import { FactStore } from '../../src/health/engine/fact-store.ts';
import { healthOf } from '../../src/health/engine/health-view.ts';
import { MuteStore } from '../../src/health/engine/mutes.ts';
import { defineRule, type Rule, type RuleOutcome } from '../../src/health/engine/rule.ts';
import { aboutZnode } from '../../src/health/engine/subjects.ts';
import { counterIncrease, withHistory } from '../../src/health/facts/member-history.ts';
import { exitCodeOf, printReport } from '../../src/health/report/print-report.ts';
import { reportOf } from '../../src/health/report/report.ts';
import { slowDisk } from '../../src/health/rules/members/slow-disk.ts';
import { answersOf, judge, member, metricsOf, settingOf } from './rule-bench.ts';

const findingText = (text: string) => ({ text, evidence: 'E', source: 'S', consequence: 'C', fix: 'F' });
const problem = (path: string): RuleOutcome => ({
  findings: [
    { ...aboutZnode(path), texts: { en: findingText(`${path} is bad`), zh: findingText('坏') }, copy: 'a=1' },
  ],
});
const fact: Collector<number> = {
  name: 'fact',
  cost: 'commands',
  open: () => ({ everyMs: 0, read: () => ({}) }),
};
const ruleOf = (
  check: () => RuleOutcome,
  more: Partial<Pick<Rule, 'pendingMs' | 'isOutage' | 'level'>> = {},
) =>
  defineRule({
    id: 'rule',
    area: null,
    level: 'now',
    title: plain('Title'),
    when: '',
    needs: { fact },
    check,
    ...more,
  });

/** Returns the health at each of the times. */
function healthAt(rule: Rule, times: number[], reading: Reading<number> = { value: 1 }, waitMaxMs?: number) {
  const checks = new CheckRunner([settingOf(rule)], waitMaxMs);
  return times.map((nowMs) => {
    const results = checks.step(<T>() => reading as Reading<T>, nowMs);
    return healthOf({ results, muteOf: () => null, isUnreachable: false });
  });
}

describe('the verdict', () => {
  it('counts a rule that throws or lacks a fact as unchecked, with the setting that would allow it', () => {
    const [thrown] = healthAt(
      ruleOf(() => JSON.parse('{')),
      [0],
    );
    expect(thrown).toMatchObject({ passed: [], verdict: { state: 'checking', passed: 0, unchecked: 1 } });
    expect(thrown?.unchecked[0]?.reason.en).toContain('The rule failed: SyntaxError');
    const gaps = [{ code: 'blocked', reason: plain('Blocked.'), setting: 'allow=it' }];
    for (const reading of [{ gaps }, { value: 1, gaps }])
      expect(
        healthAt(
          ruleOf(() => ({})),
          [0],
          reading,
        ),
      ).toMatchObject([{ passed: [], unchecked: [{ reason: { en: 'Blocked.' }, setting: 'allow=it' }] }]);
  });

  it('is not healthy before the first facts, or while an outage may be beginning', () => {
    const pending = { gaps: [{ code: 'staged', reason: plain('Wait.'), isPending: true }] };
    expect(
      healthAt(
        ruleOf(() => ({})),
        [0],
        pending,
      )[0]?.verdict.state,
    ).toBe('checking');
    const outage = ruleOf(() => problem('/a'), { pendingMs: 5_000, isOutage: true });
    const states = healthAt(outage, [0, 4_999, 5_000]).map(({ verdict }) => verdict.state);
    expect(states).toEqual(['checking', 'checking', 'now']);
  });

  it('waits less for a problem in a short check-up', () => {
    const slow = ruleOf(() => problem('/a'), { pendingMs: 60_000 });
    expect(healthAt(slow, [0, 7_500], undefined, 7_500).map(({ findings }) => findings.length)).toEqual([
      0, 1,
    ]);
  });

  it('is unknown if nothing answers, unless a finding names the cause', () => {
    const stateWith = (isOutage: boolean) => {
      const rule = ruleOf(() => problem('/a'), { isOutage });
      const results = new CheckRunner([settingOf(rule)]).step(<T>() => ({ value: 1 as T }), 0);
      return healthOf({ results, muteOf: () => null, isUnreachable: true }).verdict;
    };
    expect([true, false].map(stateWith).map(exitCodeOf)).toEqual([3, 2]);
  });
});

describe('a collector', () => {
  const open = (read: () => Promise<Reading<number>>) => {
    const everyMs = { rest: 60_000, watched: 10_000, hurried: 1_000 };
    const collector: Collector<number> = { ...fact, open: () => ({ everyMs, read }) };
    let nowMs = 0;
    const store = new FactStore([collector], {} as CollectorDeps, () => nowMs);
    return async (seconds: number, pace: CollectionPace) => {
      for (const end = nowMs + seconds * 1_000; nowMs < end; nowMs += 1_000) await store.readDue(pace);
      return store.latest(collector);
    };
  };

  it('reads at the pace of those who look, and not in the first half minute at rest', async () => {
    let reads = 0;
    const pass = open(async () => ({ value: ++reads }));
    expect(await pass(30, 'rest')).toMatchObject({ gaps: [{ isPending: true }] });
    expect([await pass(120, 'rest'), await pass(30, 'watched')]).toEqual([{ value: 2 }, { value: 5 }]);
  });

  it('is read at every step from the start if it only samples other facts', async () => {
    const source: Collector<number> = {
      name: 'source',
      cost: 'none',
      open: () => ({ everyMs: 0, read: () => ({ value: 1 }) }),
    };
    const sampler: Collector<number> = {
      name: 'sampler',
      cost: 'reads',
      open(_, follow) {
        follow(source);
        return { everyMs: 0, read: ({ nowMs }) => ({ value: nowMs }) };
      },
    };
    let nowMs = 0;
    const store = new FactStore([sampler], {} as CollectorDeps, () => nowMs);
    for (; nowMs < 5_000; nowMs += 1_000) {
      await store.readDue('rest');
      expect(store.latest(sampler)).toEqual({ value: nowMs });
    }
  });

  it('keeps its reading over three failed intervals, and then says why it has none', async () => {
    let reads = 0;
    const pass = open(async () => (++reads === 1 ? { value: 1 } : Promise.reject(new Error('no luck'))));
    expect(await pass(30, 'watched')).toEqual({ value: 1 });
    expect(await pass(20, 'watched')).toMatchObject({
      gaps: [{ reason: { en: 'Failed to read data (fact): no luck.' } }],
    });
  });

  it('keeps spaced answers for rates, and does not count across a restart', () => {
    const history = new Samples<number>({ maxSamples: 3, apartMs: 10 });
    const add = (atMs: number, value: number) => withHistory(history, member(1), { atMs, value });
    const [first, , , fourth] = [add(0, 100), add(4, 104), add(10, 110), add(12, 112)];
    expect(counterIncrease(first, Number, 60)).toBeNull();
    expect(fourth.history.map(({ atMs }) => atMs)).toEqual([0, 10, 12]);
    expect(counterIncrease(fourth, Number, 60)).toEqual({ by: 12, spanMs: 12 });
    add(30, 1);
    expect(counterIncrease(add(45, 8), Number, 60)).toEqual({ by: 7, spanMs: 15 });
  });
});

describe('slow-disk', () => {
  const after = (earlier: [number, number], later: [number, number]) => {
    const [before, now] = [earlier, later].map(([n, ms]) =>
      metricsOf({ cnt_fsynctime: n, sum_fsynctime: ms }),
    );
    return judge(slowDisk, { mntr: [answersOf(2, { 0: before, 10000: now })] });
  };

  it('judges the recent syncs, not the average since the start', () => {
    expect(after([90_000, 180_000], [90_004, 186_012]).findings).toMatchObject([
      { subject: { name: '10.0.0.2:2181' }, value: 1_503, text: { en: expect.stringContaining('1,503 ms') } },
    ]);
    expect(after([10, 90_000], [110, 90_200]).passed).toMatchObject([{ summary: { en: '2 ms' } }]);
  });

  it('neither passes nor accuses a member after one slow sync, or without the metric', () => {
    const unchecked = { findings: [], passed: [], unchecked: [{ rule: 'slow-disk' }] };
    expect(after([10, 20], [11, 2_000])).toMatchObject(unchecked);
    expect(judge(slowDisk, { mntr: [answersOf(1, { 0: metricsOf({}) })] })).toMatchObject(unchecked);
  });
});

it('keeps a mute over a restart, until its period ends or the level rises', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-mutes-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  let nowMs = 0;
  const audit = { beginControl: async () => 1, end: async () => undefined };
  const open = () => MuteStore.open({ dir, audit, connection: () => 'test', wallMs: () => nowMs });
  const first = await open();
  const mute = (id: string) =>
    first.mute({ id, level: 'soon' }, { id, reason: 'known', forMs: 60_000 }, { who: 'ann' } as Author);
  await Promise.all([mute('a'), mute('b')]);
  const second = await open();
  const levels: FindingLevel[] = ['advice', 'soon', 'now', 'soon'];
  expect(levels.map((level) => second.of('a', level)?.who)).toEqual(['ann', 'ann', undefined, undefined]);
  await second.close();
  const third = await open();
  expect([third.of('a', 'soon'), third.of('b', 'soon')?.reason]).toEqual([null, 'known']);
  nowMs = 60_000;
  expect(third.of('b', 'soon')).toBeNull();
});

it('prints names from the tree as text, in a terminal and in Markdown', () => {
  const [health] = healthAt(
    ruleOf(() => problem('/<b>\u001b[2J'), { level: 'soon' }),
    [0],
  );
  const report = reportOf({ ...health!, checkedAtMs: 0, coverage: [] }, 'prod', 'en');
  expect([exitCodeOf(report), report.findings[0]?.fix]).toEqual([1, 'F\na=1']);
  expect(printReport(report, 'text')).toContain('\nWARNING: /<b>\\u001b[2J is bad (rule)\n');
  expect(printReport(report, 'markdown')).toContain('## WARNING: /\\<b\\>\\\\u001b\\[2J is bad (rule)');
});
