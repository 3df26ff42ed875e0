import type { FailoverSummary, MemberSeries, SeriesPage } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { answersOf } from '../../../src/pages/metrics/answers.ts';
import { chartsOf } from '../../../src/pages/metrics/charts.ts';
import { pathsOf, runsOf } from '../../../src/pages/metrics/curve.ts';
import { marksOf } from '../../../src/pages/metrics/marks.ts';
import { scaleOf } from '../../../src/pages/metrics/scale.ts';
import { rangeOf, rangesWithData, windowOf } from '../../../src/pages/metrics/time-window.ts';
import { validateMetricsSearch } from '../../../src/shared/url/metrics-search.ts';

const HOUR_MS = 3_600_000;
const COUNT = 10;

function member(id: number, averages: MemberSeries['averages'], silent: number[] = []): MemberSeries {
  const usual = { outstanding: same(0), leads: same(id === 1 ? 1 : 0), latencyMs: same(1) };
  return { id, name: `zk-${id}`, silent, averages: { ...usual, ...averages }, peaks: {} };
}

const same = (value: number | null): (number | null)[] => Array(COUNT).fill(value);

function page(...members: MemberSeries[]): SeriesPage {
  return { fromMs: 0, stepMs: 60_000, count: COUNT, sinceMs: 0, members };
}

const failover = (id: number, startedAtMs: number, gapMs: number | null): FailoverSummary =>
  ({ id, startedAtMs, gapMs }) as FailoverSummary;

describe('answers', () => {
  it('report no problem while nothing happens', () => {
    const calm = page(member(1, { znodes: same(50) }), member(2, {}), member(3, {}));
    expect(answersOf(calm, [], null)).toEqual({
      pace: { is: 'fine', gap: null },
      slow: { is: 'fine', ms: 1 },
      growth: { is: 'fine' },
      limits: { is: 'unknown' },
    });
  });

  it('name the member at which requests wait, or that is behind', () => {
    expect(answersOf(page(member(1, {}), member(2, { outstanding: same(40) })), [], null).pace).toEqual({
      is: 'waiting',
      member: 'zk-2',
      n: 40,
    });
    expect(answersOf(page(member(1, {}), member(2, { lag: same(9_000) })), [], null).pace).toMatchObject({
      is: 'behind',
      n: 9_000,
    });
    const leaderless = page(member(1, { leads: same(0) }), member(2, {}));
    expect(answersOf(leaderless, [], null).pace.is).toBe('leaderless');
  });

  it('say that there is no leader during an outage, although the last samples had one', () => {
    expect(answersOf(page(member(1, {})), [], null, true).pace).toEqual({ is: 'leaderless' });
  });

  it('name the longest time without writes', () => {
    const failovers = [failover(1, 60_000, 120), failover(2, 120_000, 410), failover(3, 990_000, 9_000)];
    expect(answersOf(page(member(1, {})), failovers, null).pace).toEqual({
      is: 'fine',
      gap: { ms: 410, atMs: 120_000 },
    });
  });

  it('distinguish a slow disk from slow requests, and say until when a member was slow', () => {
    const disk = member(2, { fsyncMs: [5, 5, 5, 5, 5, 5, 90, 100, 110, 120], latencyMs: same(30) });
    const others = [member(1, { fsyncMs: same(5) }), member(3, { fsyncMs: same(5) })];
    expect(answersOf(page(...others, disk), [], null).slow).toEqual({
      is: 'slow',
      member: 'zk-2',
      why: 'disk',
      ms: 120,
    });
    const past = member(2, { latencyMs: [1, 50, 50, 50, 50, 1, 1, 1, 1, 1] });
    expect(answersOf(page(...others, past), [], null).slow).toEqual({
      is: 'was',
      member: 'zk-2',
      why: 'requests',
      ms: 50,
      untilMs: 300_000,
    });
    // If all members are equally slow, none is reported as the slow one.
    const all = [1, 2, 3].map((id) => member(id, { latencyMs: same(50) }));
    expect(answersOf(page(...all), [], null).slow.is).toBe('fine');
  });

  it('call a znode near its limit from 75 %, as the Overview does', () => {
    const files = { openFiles: same(800), openFilesMax: same(1_000) };
    const limitsAt = (bytes: number) =>
      answersOf(page(member(1, { ...files, largestZnodeBytes: same(bytes) })), [], null).limits;
    expect(limitsAt(815_000)).toMatchObject({ is: 'near', what: 'largestZnodeBytes', percent: 78 });
    expect(limitsAt(700_000)).toMatchObject({ is: 'fine', what: 'openFiles', percent: 80 });
  });

  it('find the closest limit', () => {
    const near = {
      openFiles: same(900),
      openFilesMax: same(1_000),
      busiestHost: same(6),
      busiestHostMax: same(60),
    };
    expect(answersOf(page(member(1, near)), [], null).limits).toEqual({
      is: 'near',
      what: 'openFiles',
      member: 'zk-1',
      percent: 90,
    });
    // A stale metric must not count as near its limit.
    const old = {
      openFiles: [950, 950, 950, null, null, null, null, null, null, null],
      openFilesMax: same(1_000),
    };
    expect(answersOf(page(member(1, old)), [], null).limits.is).toBe('unknown');
  });

  it('name the subtree that grows, if subtrees are known', () => {
    const grows = page(member(1, { znodes: [100, 100, 100, 100, 100, 100, 100, 100, 100, 150] }));
    expect(answersOf(grows, [], null).growth).toEqual({ is: 'znodes', n: 50 });
    const subtrees = [{ path: '/a/locks', nodes: 9_000, nodesPerDay: 1_870.4, bytesPerDay: 0 }];
    expect(answersOf(grows, [], { sinceMs: 0, subtrees }).growth).toEqual({
      is: 'subtree',
      path: '/a/locks',
      perDay: 1_870,
    });
  });
});

describe('charts', () => {
  it('leave out what no member reports, and show the next figure instead', () => {
    const members = [member(1, { answerMs: same(2), fsyncMs: same(3) }), member(2, { answerMs: same(4) })];
    const names = chartsOf(page(...members), 'slow', false).map(({ kind }) => kind.name);
    expect(names).toEqual(['latencyMs', 'fsyncMs', 'answerMs']);
  });

  it('join members into one line: sums of counts, averages of times', () => {
    const members = [
      member(1, { outstanding: same(4), latencyMs: same(2) }),
      member(2, { outstanding: same(null), latencyMs: same(4) }),
      member(3, { outstanding: same(6), latencyMs: same(null) }),
    ];
    const [waiting] = chartsOf(page(...members), 'pace', true);
    const [latency] = chartsOf(page(...members), 'slow', true);
    expect([waiting?.lines[0]?.values[0], latency?.lines[0]?.values[0]]).toEqual([10, 3]);
  });

  it('break a line where a member did not answer, but not where nothing happened', () => {
    const paths = (values: (number | null)[], answered: (number | null)[]) =>
      pathsOf(
        { values, answered },
        { low: 0, high: 10, ticks: [] },
        { left: 0, right: 10 * values.length, top: 0, bottom: 10 },
      );
    expect(paths([1, null, 2, null, 3, 4], [0, 0, 0, null, 0, 0])).toEqual({
      curve: 'M5,9L25,8M45,7L55,6',
      ground: 'M5,9L25,8L25,10L5,10ZM45,7L55,6L55,10L45,10Z',
    });
    expect(paths([5, null, 5, 5], [0, null, 0, 0]).curve).toBe('M5,5ZM25,5L35,5');
    expect(runsOf([2, 3, 4, 8])).toEqual([
      [2, 5],
      [8, 9],
    ]);
  });

  it('have round scales that contain all values', () => {
    const scale = (name: 'znodes' | 'outstanding' | 'openFiles', high: number, limit?: number) => {
      const limits = limit === undefined ? {} : { openFilesMax: same(limit) };
      const values = [...same(high).slice(1), high - high / 20];
      const shown = page(member(1, { [name]: values, ...limits }));
      const question = name === 'znodes' ? 'growth' : name === 'openFiles' ? 'limits' : 'pace';
      const found = chartsOf(shown, question, false).find(({ kind }) => kind.name === name);
      return found === undefined ? null : scaleOf(found);
    };
    expect(scale('outstanding', 0)?.ticks).toEqual([0, 1, 2]);
    expect(scale('outstanding', 19)?.ticks).toEqual([0, 10, 20]);
    expect(scale('znodes', 46_000)).toMatchObject({ low: 42_000, high: 46_000 });
    // The y-axis includes a metric's limit only if the values are near it. A distant limit would flatten the curve.
    expect(scale('openFiles', 1_000, 4_000)?.high).toBeGreaterThan(4_000);
    expect(scale('openFiles', 100, 20_000)?.high).toBeLessThan(300);
  });

  it('have ticks that are round in the unit of a size', () => {
    const shown = page(member(1, { largestZnodeBytes: same(37 * 1_024) }));
    const chart = chartsOf(shown, 'limits', false).find(({ kind }) => kind.name === 'largestZnodeBytes');
    expect(chart && scaleOf(chart).ticks).toEqual([0, 20 * 1_024, 40 * 1_024]);
  });
});

describe('marks', () => {
  it('are the recorded elections, and what older figures show', () => {
    const one = member(1, { leads: [1, 1, 1, 0, 0, 0, 0, 0, 1, 1], uptimeMs: same(null) });
    const two = member(2, {
      leads: [0, 0, 0, 1, 1, 1, 1, 1, 0, 0],
      uptimeMs: [70_000, 80_000, null, null, 10_000, 9_990, 30_000, 40_000, 50_000, 60_000],
    });
    const silence = { ...failover(6, 60_000, 5), fromLeader: 1, toLeader: 1, toEpoch: null };
    const failovers = [silence, failover(7, 185_000, 5), failover(8, 9 * HOUR_MS, 5)];
    expect(marksOf(page(one, two), failovers)).toEqual([
      { kind: 'election', atMs: 185_000, failover: 7 },
      { kind: 'restart', atMs: 240_000, member: 'zk-2' },
      { kind: 'election', atMs: 480_000, failover: null },
    ]);
  });
});

describe('time ranges', () => {
  it('are offered only if they contain more data than the shorter ones', () => {
    const after = (hours: number) => rangesWithData(0, hours * HOUR_MS);
    expect(rangesWithData(null, 5)).toEqual(['1h']);
    expect(after(0.5)).toEqual(['1h']);
    expect(after(7)).toEqual(['1h', '6h', '24h']);
    expect(after(400)).toEqual(['1h', '6h', '24h', '7d', '90d']);
    expect([rangeOf({}, after(0.5)), rangeOf({}, after(400)), rangeOf({ range: '7d' }, after(1))]).toEqual([
      '1h',
      '24h',
      '7d',
    ]);
  });

  it('come from the address', () => {
    const search = { range: '6h', from: '5', to: '9', cursor: '7', by: 'ensemble' };
    expect(validateMetricsSearch(search)).toEqual(search);
    expect(validateMetricsSearch({ from: '5', to: '9', cursor: '7' })).toEqual({
      from: '5',
      to: '9',
      cursor: '7',
    });
    expect(validateMetricsSearch({ range: '2h', from: '9', to: '5', cursor: 'x', by: 'x' })).toEqual({});
    expect(windowOf({ from: '5', to: '9' }, '1h', 99)).toEqual({ fromMs: 5, toMs: 9 });
    expect(windowOf({}, '1h', HOUR_MS)).toEqual({ fromMs: 0, toMs: HOUR_MS });
  });

  it.each([
    [1, 5],
    [6, 15],
    [29, 30],
    [31, 60],
  ])('grow with a recording of %i minutes, to %i minutes', (recorded, shown) => {
    const { fromMs, toMs } = windowOf({}, '1h', HOUR_MS, HOUR_MS - recorded * 60_000);
    expect(toMs - fromMs).toBe(shown * 60_000);
  });
});
