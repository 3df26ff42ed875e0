import type { FailoverSummary, Finding, LocalText, MemberSeries, SeriesPage } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { answerText, summaryText } from '../../../src/pages/metrics/answer-text.ts';
import { type Checks, recordedOf } from '../../../src/pages/metrics/answers.ts';
import type { Question } from '../../../src/pages/metrics/chart-kinds.ts';
import { chartsOf } from '../../../src/pages/metrics/charts.ts';
import { pathsOf, runsOf } from '../../../src/pages/metrics/curve.ts';
import { en } from '../../../src/pages/metrics/en.ts';
import { marksOf } from '../../../src/pages/metrics/marks.ts';
import { scaleOf } from '../../../src/pages/metrics/scale.ts';
import { rangeOf, rangesWithData, windowOf } from '../../../src/pages/metrics/time-window.ts';
import { en as common } from '../../../src/shared/i18n/en.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { validateMetricsSearch } from '../../../src/shared/url/metrics-search.ts';
import { finding, passed, unchecked } from '../findings.ts';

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
  const words = {
    mt: translate(en),
    t: translate(common),
    local: ({ en: text }: LocalText) => text,
    window: { fromMs: 0, toMs: HOUR_MS },
  };
  const calm = recordedOf(page(member(1, {})), [], null, 90);
  const none: Checks = { findings: [], passed: [], unchecked: [] };
  const said = (question: Question, checks: Partial<Checks> | null, recorded = calm): string => {
    const { short, more } = answerText(question, checks && { ...none, ...checks }, recorded, words);
    return `${short} ${more}`.trim();
  };

  it('reassure only if all checks of the question have passed', () => {
    const files = [passed('open-files')];
    expect(said('limits', { passed: files })).toBe('No. Passed: open-files.');
    expect(said('limits', { passed: files, unchecked: [unchecked('host-connections')] })).toBe(
      'Only partly checked. Not checked: host-connections.',
    );
    expect(said('slow', { passed: files })).toBe('Not known.');
    expect(summaryText(none, calm, words)).toEqual(['It is not known whether ZooKeeper keeps up.', '']);
  });

  it('state the findings, also muted ones and any that has a date', () => {
    const checks = { ...none, passed: ['open-files', 'lag'].map(passed) };
    const found = (...findings: Finding[]): Checks => ({ ...checks, findings });
    expect(said('slow', found(finding('slow-disk')))).toBe('Found slow-disk.');
    expect(said('pace', found(finding('outstanding')))).toBe('No. Found outstanding.');
    expect(said('limits', found(finding('large-znode')))).toBe('Yes. Found large-znode.');
    expect(said('limits', found(finding('other', { dueMs: 1 })))).toBe('Yes. Found other.');
    const mute = { reason: 'known', who: 'ann', atMs: 0, untilMs: 1 };
    expect(said('slow', found(finding('slow-disk', { mute })))).toBe('Found slow-disk (muted).');
    expect(summaryText(found(finding('other')), calm, words)).toEqual(['Found other.', '']);
  });

  it('do not judge a range in the past by the checks of the present', () => {
    expect(said('limits', null)).toBe('The checks judge only the present. Zoom out to see their results.');
  });

  it('name the longest time without writes', () => {
    const failovers = [failover(1, 60_000, 120), failover(2, 120_000, 410), failover(3, 990_000, 9_000)];
    expect(recordedOf(page(member(1, {})), failovers, null, 90).gap).toEqual({ ms: 410, atMs: 120_000 });
  });

  it('say until when a disk was above the limit of the rule, even if all are equally slow', () => {
    const disks = page(...[1, 2].map((id) => member(id, { fsyncMs: [5, 100, 120, 5, 5, 5, 5, 5, 5, 5] })));
    expect(recordedOf(disks, [], null, 90).slowDisk).toEqual({ member: 'zk-1', ms: 120, untilMs: 180_000 });
    expect(recordedOf(disks, [], null, 200).slowDisk).toBeNull();
  });

  it('give the growth of a large tree with the time that was recorded, and the subtree if it is known', () => {
    const grows = page(member(1, { znodes: [...same(null).slice(2), 100_000, 100_420] }));
    expect(said('growth', {}, recordedOf(grows, [], null, 90))).toBe('The tree grew by 420 znodes in 1 min.');
    const once = page(member(1, { znodes: [...same(null).slice(1), 100_000] }));
    expect(said('growth', {}, recordedOf(once, [], null, 90))).toBe('Not known.');
    const subtrees = [{ path: '/a/locks', nodes: 9_000, nodesPerDay: 1_870.4, bytesPerDay: 0 }];
    expect(recordedOf(grows, [], { sinceMs: 0, subtrees }, 90).subtree).toEqual({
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
  it('show no restart of a member whose uptime was reset by an election', () => {
    const uptimeMs = [10, 11, 12, 1, 2, 3, 4, 5, 1, 2].map((minutes) => minutes * 60_000);
    expect(marksOf(page(member(1, { uptimeMs })), [failover(7, 185_000, 5)])).toEqual([
      { kind: 'election', atMs: 185_000, failover: 7 },
      { kind: 'restart', atMs: 480_000, member: 'zk-1' },
    ]);
  });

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
