import type { AlertRule } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { AlertEvaluator, DEFAULT_RULES, REPEAT_MS } from '../../../src/health/alerts/alert-evaluator.ts';
import type { Facts, MemberFacts } from '../../../src/health/alerts/facts.ts';
import { dayAgo, withCount } from '../../../src/health/alerts/hourly-counts.ts';
import type { MemberSample } from '../../../src/history/series/member-sample.ts';

const S = 1_000;
const MIN = 60 * S;
const HOUR = 60 * MIN;
const DAY = 24 * HOUR;
const START = Date.UTC(2026, 11, 23);

interface Moment extends Partial<Omit<Facts, 'members' | 'nowMs'>> {
  /** State of the second member; the others are healthy. */
  readonly second?: Partial<MemberFacts>;
  /** Metrics that the second member reports every ten seconds. */
  readonly figures?: MemberSample['values'];
}

const member = (name: string, more: Partial<MemberFacts> = {}): MemberFacts => ({
  name,
  isSilent: false,
  leads: name === 'zk-1',
  samples: [],
  ...more,
});

/** Runs all rules once per simulated second. Returns one string per alert change, starting with its time in seconds. */
function run(
  lastsMs: number,
  at: (ms: number) => Moment,
  evaluator = new AlertEvaluator(DEFAULT_RULES),
): string[] {
  const told: string[] = [];
  for (let ms = 0; ms <= lastsMs; ms += S) {
    const { second = {}, figures, ...rest } = at(ms);
    const sampledMs = ms - (ms % (10 * S));
    const sample = (atMs: number) => ({ member: 2, atMs: START + atMs, values: at(atMs).figures ?? {} });
    const samples = figures === undefined ? [] : [sample(sampledMs), sample(Math.max(0, sampledMs - 10 * S))];
    const news = evaluator.step({
      nowMs: START + ms,
      members: [member('zk-1'), member('zk-2', { samples, ...second }), member('zk-3')],
      isLed: true,
      elections: [],
      znodes: null,
      znodesDayAgo: null,
      certificates: [],
      canAudit: true,
      ...rest,
    });
    for (const { alert, isRepeat } of news) {
      const what = isRepeat ? 'lasts' : alert.endedMs === null ? 'begins' : 'ends';
      told.push([ms / S, alert.rule, alert.about ?? '', what].filter((part) => part !== '').join(' '));
    }
  }
  return told;
}

/** Returns a function of time that yields `inside` from `fromMs` until `toMs`, and `outside` otherwise. */
const during =
  (fromMs: number, toMs: number, inside: Moment, outside: Moment = {}) =>
  (ms: number) =>
    ms >= fromMs && ms < toMs ? inside : outside;

it('reports nothing about a healthy ensemble', () => {
  const figures = { outstanding: 3, fsyncMs: 4, openFiles: 100, openFilesMax: 1_024, lag: 12 };
  expect(run(HOUR, () => ({ figures, znodes: 300, znodesDayAgo: 5 }))).toEqual([]);
});

describe.each<[AlertRule, string, Moment, Moment, number, number]>([
  ['no-leader', '', { isLed: false }, {}, 10 * S, 5 * S],
  ['two-leaders', '', { second: { leads: true } }, {}, 15 * S, 15 * S],
  ['member-silent', 'zk-2', { second: { isSilent: true } }, {}, MIN, 10 * S],
  ['outstanding', 'zk-2', { figures: { outstanding: 11 } }, { figures: { outstanding: 10 } }, MIN, MIN],
  ['fsync', 'zk-2', { figures: { fsyncMs: 91 } }, { figures: { fsyncMs: 90 } }, 5 * MIN, 5 * MIN],
  [
    'open-files',
    'zk-2',
    { figures: { openFiles: 86, openFilesMax: 100 } },
    { figures: { openFiles: 85, openFilesMax: 100 } },
    MIN,
    5 * MIN,
  ],
  ['audit', '', { canAudit: false }, {}, 0, MIN],
])('the rule %s', (rule, about, bad, good, forMs, calmMs) => {
  const name = about === '' ? rule : `${rule} ${about}`;

  it('reports a problem that lasts, and its end', () => {
    const told = run(20 * MIN, during(MIN, 10 * MIN, bad, good));
    expect(told).toEqual([`${(MIN + forMs) / S} ${name} begins`, `${(10 * MIN + calmMs) / S} ${name} ends`]);
  });

  it('ignores a shorter one', () => {
    if (forMs > 0) expect(run(20 * MIN, during(MIN, MIN + forMs - 10 * S, bad, good))).toEqual([]);
  });
});

it('reports three leader changes in ten minutes, and their end', () => {
  const at = [MIN, 4 * MIN, 8 * MIN];
  const told = run(30 * MIN, (ms) => ({
    elections: at.filter((each) => each <= ms).map((each) => START + each),
  }));
  expect(told).toEqual(['480 leader-changes begins', '720 leader-changes ends']);
  const slow = [MIN, 7 * MIN, 13 * MIN, 19 * MIN].map((each) => START + each);
  expect(run(30 * MIN, (ms) => ({ elections: slow.filter((each) => each <= START + ms) }))).toEqual([]);
});

it('reports a follower whose lag grows for a minute, not one that catches up', () => {
  const growing = (ms: number) => ({ figures: { lag: ms < MIN ? 0 : (ms - MIN) / 10 } });
  expect(run(5 * MIN, growing)).toEqual(['130 lag zk-2 begins']);
  const wavy = (ms: number) => ({ figures: { lag: 9_000 + (ms % (40 * S)) } });
  expect(run(10 * MIN, wavy)).toEqual([]);
});

it('reports a tree that grew by 20 % in a day, not the first data of a small one', () => {
  const grown = during(HOUR, 3 * HOUR, { znodes: 120_001, znodesDayAgo: 100_000 }, { znodes: 100_000 });
  expect(run(2 * HOUR, grown)).toEqual(['3600 znodes begins']);
  expect(run(MIN, () => ({ znodes: 120_000, znodesDayAgo: 100_000 }))).toEqual([]);
  expect(run(MIN, () => ({ znodes: 40_000, znodesDayAgo: 300 }))).toEqual([]);
});

it('reports a certificate that ends in less than 14 days until it is renewed', () => {
  const ends = (days: number) => ({ certificates: [{ name: 'zk1:2281', endsMs: START + days * DAY }] });
  expect(run(MIN, () => ends(15))).toEqual([]);
  expect(run(MIN, during(0, 30 * S, ends(13), ends(365)))).toEqual([
    '0 certificate zk1:2281 begins',
    '30 certificate zk1:2281 ends',
  ]);
});

it('repeats a lasting problem after four hours, also over a restart', () => {
  const evaluator = new AlertEvaluator(DEFAULT_RULES);
  const told = run(9 * HOUR, () => ({ isLed: false }), evaluator);
  const again = (times: number) => `${10 + (times * REPEAT_MS) / S} no-leader lasts`;
  expect(told).toEqual(['10 no-leader begins', again(1), again(2)]);
  expect(run(MIN, () => ({ isLed: false }), new AlertEvaluator(DEFAULT_RULES, evaluator.firing))).toEqual([]);
});

it('neither raises nor resolves alerts while facts are unknown', () => {
  const evaluator = new AlertEvaluator(DEFAULT_RULES);
  const silent: Moment = { isLed: null, second: { isSilent: null } };
  expect(run(HOUR, () => silent, evaluator)).toEqual([]);
  run(2 * MIN, () => ({ figures: { outstanding: 50 } }), evaluator);
  expect(evaluator.firing.map(({ rule }) => rule)).toEqual(['outstanding']);
  expect(run(HOUR, () => silent, evaluator)).toEqual([]);
});

it('ends problems of members that have left the ensemble', () => {
  const gone = {
    rule: 'member-silent',
    about: 'zk-9',
    value: null,
    sinceMs: START - HOUR,
    endedMs: null,
  } as const;
  const evaluator = new AlertEvaluator(DEFAULT_RULES, [{ ...gone, toldMs: START - HOUR }]);
  expect(run(S, () => ({}), evaluator)).toEqual(['0 member-silent zk-9 ends']);
});

it('keeps one count an hour, and finds the one of a day ago', () => {
  let counts: ReturnType<typeof withCount> = [];
  for (let ms = 0; ms <= 3 * DAY; ms += 10 * MIN) counts = withCount(counts, START + ms, ms / HOUR);
  expect(counts.length).toBeLessThan(28);
  expect(dayAgo(counts, START + 3 * DAY)).toBe(48);
  expect(dayAgo(counts.slice(-5), START + 3 * DAY)).toBeNull();
});
