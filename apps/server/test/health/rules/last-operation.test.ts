import { describe, expect, it } from 'vitest';
import { runs } from '../../../../../e2e/harness/runs.ts';
import { failedWrites } from '../../../src/health/rules/clients/failed-writes.ts';
import { failingClient } from '../../../src/health/rules/clients/failing-client.ts';
import { seeded } from '../../seeded.ts';
import { answersOf, judge, member, metricsOf, statusOf } from '../rule-bench.ts';
import { type Setting, watch } from './client-bench.ts';

// `cons` shows the request after which a client rests, and says nothing about the others. So a rule may blame a client
// only for requests that the members' counters leave room for.

const SEEDS = Array.from({ length: runs(12) }, (_, seed) => seed);

/** Requests a second of one client, which is the only one that writes. */
interface Mix {
  readonly reads: number;
  readonly succeeded: number;
  readonly failed: number;
}

/** Returns the findings about such a client. `hasCounters` is false before ZooKeeper 3.6. */
async function findingsOf(
  mix: Mix,
  opAt: (second: number) => string,
  hasCounters: boolean,
  setting: Setting = {},
) {
  const { reads, succeeded, failed } = mix;
  const counted = (s: number) => ({
    cnt_readlatency: reads * s,
    cnt_updatelatency: (succeeded + failed) * s,
    cnt_shop_write_per_namespace: succeeded * s,
  });
  const { ids } = await watch(
    (s) => ({
      clients: [{ id: 66, received: (reads + succeeded + failed) * s, op: opAt(s) }],
      metrics: hasCounters ? counted(s) : {},
    }),
    { ...setting, writesPerSecond: succeeded + failed, ...(!hasCounters && { counters: {} }) },
  );
  return ids;
}

describe.each(SEEDS)('a healthy client, seed %i,', (seed) => {
  const draw = seeded(seed);
  const failed = 1 + draw(2);
  const others = failed * (7 + draw(seed % 2 === 0 ? 7 : 30));
  const reads = draw(others + 1);
  const mix = { reads, succeeded: others - reads, failed };
  const step = seed % 3 === 0 ? 15 : 3;

  it('is not blamed if each burst ends with its only failed write', async () => {
    expect(await findingsOf(mix, () => 'NA', true, { step })).toEqual([]);
    expect(await findingsOf({ reads: others, succeeded: 0, failed }, () => 'NA', false, { step })).toEqual(
      [],
    );
  });

  it('is not blamed without counters if one of its writes was seen to succeed', async () => {
    // A success is remembered for 15 answers, and the bench has up to 16.
    const at = step * (1 + draw(2));
    expect(await findingsOf(mix, (s) => (s === at ? 'DELE' : 'NA'), false, { step })).toEqual([]);
  });

  it('sends no storm of reads if its bursts of writes end with a read', async () => {
    expect(await findingsOf({ ...mix, succeeded: 200 + draw(800) }, () => 'GETD', true, { step })).toEqual(
      [],
    );
  });
});

describe.each([true, false])('a client whose writes all fail, with counters: %s,', (hasCounters) => {
  it.each([2, 5, 8, 12, 20, 60, 200, 2_000])('is named at %i a second', async (failed) => {
    const setting = { rules: [failedWrites, failingClient], seconds: 27 };
    for (const reads of [0, failed]) {
      const ids = await findingsOf({ reads, succeeded: 0, failed }, () => 'NA', hasCounters, setting);
      expect(ids).toContain(`soon ${failed < 10 ? 'failing-client' : 'failed-writes'} 127.0.0.66`);
    }
  });

  it('is named in a storm although an earlier write succeeded', async () => {
    const mix = { reads: 0, succeeded: 0, failed: 200 };
    expect(await findingsOf(mix, (s) => (s === 0 ? 'CREA' : 'NA'), hasCounters)).toEqual([
      'soon failed-writes 127.0.0.66',
    ]);
  });
});

it('names a storm of failed writes beside multis, which count once for each path', async () => {
  const { ids } = await watch(
    (s) => ({
      clients: [{ id: 66, received: 200 * s, op: 'NA' }],
      metrics: { cnt_updatelatency: 300 * s, cnt_shop_write_per_namespace: 1_000 * s },
    }),
    { writesPerSecond: 300 },
  );
  expect(ids).toEqual(['soon failed-writes 127.0.0.66']);
});

it('names a storm of reads although the counters of its member are reset', async () => {
  const { ids } = await watch((s) => ({
    clients: [{ id: 66, received: 900 * s, op: 'GETD' }],
    metrics: { cnt_readlatency: s < 15 ? 1_000_000 + 900 * s : 900 * (s - 15) },
  }));
  expect(ids).toEqual(['soon read-storm 127.0.0.66']);
});

it.each([
  [200, failedWrites],
  [4, failingClient],
])('names a client that fails %i times a second on a member that does not answer mntr', (perSecond, rule) => {
  const idle = metricsOf({ cnt_updatelatency: 0, cnt_shop_write_per_namespace: 0 });
  const client = { alias: 's-66', host: '10.1.0.66', member: member(3), perSecond, hasWritten: false };
  const { findings } = judge(rule, {
    status: statusOf(),
    writeRate: perSecond,
    traffic: [{ ...client, ops: ['NA', 'NA', 'NA'], failures: 3 }],
    mntr: [1, 2].map((id) => answersOf(id, { 0: idle, 12000: idle })),
  });
  expect(findings.map(({ id }) => id)).toEqual([`${rule.id} 10.1.0.66`]);
});

it.each([30, 200, 900])(
  'gives no estimate that lacks the %i failures a second on a member without mntr',
  (perSecond) => {
    const counted = (updates: number) =>
      metricsOf({ cnt_updatelatency: updates, cnt_shop_write_per_namespace: 0 });
    const client = { alias: 's-66', host: '10.1.0.66', member: member(3), perSecond, hasWritten: false };
    const { findings } = judge(failedWrites, {
      status: statusOf(),
      writeRate: perSecond + 12,
      traffic: [{ ...client, ops: ['NA', 'NA', 'NA'], failures: 3 }],
      mntr: [1, 2].map((id) => answersOf(id, { 0: counted(0), 12000: counted(72) })),
    });
    expect(findings.map(({ value }) => value)).toEqual([perSecond]);
    expect(JSON.stringify(findings)).not.toContain('An estimated');
  },
);
