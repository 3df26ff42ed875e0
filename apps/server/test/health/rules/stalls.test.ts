import { expect, it } from 'vitest';
import type { CollectorDeps, Follow } from '../../../src/health/engine/collector.ts';
import { mntr } from '../../../src/health/facts/mntr.ts';
import { stalls } from '../../../src/health/facts/stalls.ts';
import { statusWithCounters } from '../../../src/health/facts/status.ts';
import { memberPauses } from '../../../src/health/rules/members/member-pauses.ts';
import { slowDisk } from '../../../src/health/rules/members/slow-disk.ts';
import { slowRequests } from '../../../src/health/rules/members/slow-requests.ts';
import { answersOf, judge, member, metricsOf, readOnce, statusOf } from '../rule-bench.ts';

const [MINUTE, MONTH] = [60_000, 2_600_000_000];
const STEP_MS = 24_000;
type Totals = readonly [count: number, sumMs: number, maxMs: number];

/** Returns the findings after a member has reported these figures, one in each step. */
async function findingsOf(name: string, uptime: number, steps: readonly Totals[], elections = 1) {
  let facts = { mntr: [] as unknown[], polls: [] as unknown[] };
  const follow = (collector: unknown) => () => {
    if (collector === statusWithCounters) return { value: statusOf([member(1, { uptimeMs: uptime })]) };
    return { value: collector === mntr ? facts.mntr : facts.polls };
  };
  const reader = stalls.open({} as CollectorDeps, follow as Follow);
  let value: unknown;
  for (const [step, [count, sumMs, maxMs]] of steps.entries()) {
    const atMs = step * STEP_MS;
    const figures = { [`cnt_${name}`]: count, [`sum_${name}`]: sumMs, [`max_${name}`]: maxMs };
    const status = {
      latencyMs: { min: 0, avg: 1, max: name === 'latency' ? maxMs : 9 },
      sent: 1,
      outstanding: 0,
    };
    facts = {
      mntr: [answersOf(1, { [atMs]: metricsOf({ ...figures, uptime, looking_count: elections }) })],
      polls: [{ member: member(1), polls: [{ atMs, waitedMs: 1, status }] }],
    };
    ({ value } = await readOnce(reader, { nowMs: atMs, pace: 'rest' }));
  }
  return [slowDisk, memberPauses, slowRequests]
    .flatMap((rule) => judge(rule, { ...facts, stalls: value }).findings)
    .map(({ level, text }) => `${level}: ${text.en}`);
}

it.each([
  ['fsynctime', 'An fsync on zk-1 took 12,003 ms'],
  ['jvm_pause_time_ms', 'A pause on zk-1 took 12,003 ms'],
  ['latency', 'A request to zk-1 took 12,003 ms'],
])('reports one long stall in %s with its length, for 10 minutes', async (name, text) => {
  const calm: Totals = [1_000_000, 2_000_000, 80];
  const stalled: Totals = [1_000_100, 2_012_200, 12_003];
  expect(await findingsOf(name, MONTH, [calm, calm])).toEqual([]);
  expect(await findingsOf(name, MONTH, [calm, stalled, stalled])).toEqual([`soon: ${text}`]);
  expect(await findingsOf(name, 5 * MINUTE, [stalled])).toEqual([`soon: ${text}`]);
  expect(await findingsOf(name, MONTH, [stalled])).toEqual([`advice: ${text} at an unknown time`]);
  expect(await findingsOf(name, MONTH, [calm, ...Array<Totals>(27).fill(stalled)])).toEqual([]);
});

it('does not date a maximum by the uptime since an election', async () => {
  expect(await findingsOf('fsynctime', MINUTE, [[900, 14_000, 12_000]], 2)).toEqual([
    expect.stringMatching(/^advice/),
  ]);
});

it('finds a stall below an old maximum, but takes no heavy load for one', async () => {
  const before: Totals = [1_000_000, 2_000_000, 30_000];
  expect(await findingsOf('fsynctime', MONTH, [before, [1_000_050, 2_009_100, 30_000]])).toEqual([
    expect.stringMatching(/^soon: An fsync on zk-1 may have taken about 9,00\d ms$/),
  ]);
  expect(await findingsOf('fsynctime', MONTH, [before, [1_004_000, 2_020_000, 30_000]])).toEqual([
    expect.stringMatching(/^advice/),
  ]);
});

it('finds a second stall on a busy member, and takes no change of its load for one', async () => {
  /** Returns the findings after steps of so many fsyncs, which took so long in all. */
  const after = (...steps: (readonly [count: number, ms: number])[]) => {
    const totals: Totals[] = [[1_000_000, 2_000_000, 8_000]];
    for (const [count, ms] of steps) totals.push([totals.at(-1)![0] + count, totals.at(-1)![1] + ms, 8_000]);
    return findingsOf('fsynctime', MONTH, totals);
  };
  const usual = [1_200, 2_400] as const;
  for (const count of [900, 1_200])
    expect(await after(usual, [count, 2 * (count - 1) + 6_000])).toEqual([
      expect.stringMatching(/^soon: An fsync on zk-1 may have taken about 6,0\d\d ms$/),
    ]);
  const heavy = [4_000, 20_000] as const;
  expect(await after(usual, usual, heavy, heavy, heavy, heavy, heavy)).toEqual([
    expect.stringMatching(/^advice/),
  ]);
});

it('calls a disk slow if all its fsyncs may be, and gives no length of one', () => {
  const totals = (count: number, ms: number) => metricsOf({ cnt_fsynctime: count, sum_fsynctime: ms });
  const { findings } = judge(slowDisk, {
    mntr: [answersOf(1, { 0: totals(1_000, 2_000), [STEP_MS]: totals(1_100, 22_000) })],
    stalls: [{ member: member(1), kind: 'fsync', ms: 8_000, isEstimate: true, withinMs: STEP_MS }],
  });
  expect(findings).toMatchObject([{ level: 'now', value: 200 }]);
});
