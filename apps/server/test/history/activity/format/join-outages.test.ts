import { type AlertView, type NoticeFacts, noticeView } from '@vivarium/contract';
import fc from 'fast-check';
import Value from 'typebox/value';
import { expect, it } from 'vitest';
import { runs } from '../../../../../../e2e/harness/runs.ts';
import { joinOutages } from '../../../../src/history/activity/format/events/join-outages.ts';
import { latestEvents } from '../../../../src/history/activity/format/events/latest-events.ts';
import type { TimedEntry } from '../../../../src/history/activity/format/events/list-parts.ts';

function event(atMs: number, facts: object): TimedEntry {
  const about = 'members';
  const rest = { who: null, failover: null, job: null, writes: null };
  return { atMs, about, told: { kind: 'event', atMs, about, facts: facts as NoticeFacts, ...rest } };
}
const down = (atMs: number, name: string) => event(atMs, { what: 'memberDown', name, reason: null });
const back = (atMs: number, name: string, awayMs: number) =>
  event(atMs, { what: 'memberBack', name, awayMs });
const alert = (atMs: number, about: string, endedMs: number | null): TimedEntry => {
  const view = { rule: 'member-silent', about, value: null, sinceMs: 0, endedMs } as AlertView;
  return { atMs, about: 'alerts', told: { kind: 'alert', atMs, alert: view } };
};
const textOf = ({ atMs, told }: TimedEntry) => {
  if (told.kind === 'alert') return `${atMs} alert ${told.alert.about} until ${told.alert.endedMs}`;
  const facts = told.kind === 'event' ? told.facts : null;
  if (facts?.what !== 'memberDown' && facts?.what !== 'memberBack') return facts?.what;
  return `${atMs} ${facts.what} ${facts.name} ${facts.awayMs ?? 'away'}`;
};

it('names members that stop and return together in one entry', () => {
  const events = [
    down(1_000, 'zk-1'),
    down(1_400, 'zk-2'),
    back(4_800, 'zk-2', 3_400),
    back(5_000, 'zk-1', 4_000),
  ];
  expect(joinOutages(events).map(textOf)).toEqual(['1000 memberDown zk-1, zk-2 4000']);
});

it('gives an entry a time and a length that hold for each member that it names', () => {
  const outage = fc.record({ atMs: fc.nat(8_000), awayMs: fc.integer({ min: 55_000, max: 65_000 }) });
  const holds = (outages: { atMs: number; awayMs: number }[]): void => {
    const events = outages
      .flatMap(({ atMs, awayMs }, index) => [down(atMs, `${index}`), back(atMs + awayMs, `${index}`, awayMs)])
      .sort((a, b) => a.atMs - b.atMs);
    for (const { atMs, told } of joinOutages(events)) {
      const facts = told.kind === 'event' ? told.facts : null;
      if (facts?.what !== 'memberDown' && facts?.what !== 'memberBack') throw new Error('another entry');
      for (const own of facts.name.split(', ').map((name) => outages[Number(name)]!)) {
        const ownMs = own.atMs + (facts.what === 'memberBack' ? own.awayMs : 0);
        expect(Math.abs(atMs - ownMs)).toBeLessThanOrEqual(1_000);
        expect(Math.abs((facts.awayMs ?? own.awayMs) - own.awayMs)).toBeLessThanOrEqual(1_000);
      }
    }
  };
  fc.assert(fc.property(fc.array(outage, { maxLength: 5 }), holds), { numRuns: runs(500) });
});

it('lists a short fault of our link once, although the members are seen again seconds apart', () => {
  const unseen = (name: string) =>
    event(1_000, { what: 'memberDown', name, reason: null, isUnobserved: true });
  const events = [unseen('zk-1'), unseen('zk-2'), back(9_000, 'zk-1', 8_000), back(12_000, 'zk-2', 11_000)];
  expect(joinOutages(events).map(textOf)).toEqual(['1000 memberDown zk-1, zk-2 8000']);
});

it('lists a member that stays down separately from one that returns', () => {
  const events = [
    down(1_000, 'zk-1'),
    down(1_400, 'zk-2'),
    back(4_000, 'zk-2', 2_600),
    back(90_000, 'zk-1', 89_000),
  ];
  expect(joinOutages(events).map(textOf)).toEqual([
    '1000 memberDown zk-1 away',
    '1400 memberDown zk-2 2600',
    '90000 memberBack zk-1 89000',
  ]);
});

it('shows a resolved problem only once, at the time at which it ended', () => {
  const events = [alert(60_000, 'zk-1', null), alert(61_000, 'zk-2', null), alert(90_000, 'zk-1', 89_000)];
  expect(joinOutages(events).map(textOf)).toEqual([
    '61000 alert zk-2 until null',
    '89000 alert zk-1 until 89000',
  ]);
});

it('counts the repeats of an alert among the latest events, apart from one that still fires', () => {
  const resolved = [1, 2, 3, 4].map((n) => alert(n, 'zk-1', n));
  const events = [...resolved, alert(5, 'zk-2', 5), alert(6, 'zk-1', null)];
  expect(latestEvents(events, 'important').entries).toMatchObject([
    { atMs: 6 },
    { atMs: 5 },
    { atMs: 4, firstAtMs: 1, count: 4 },
  ]);
});

it('joins the long names of pods into an entry that the API can send', () => {
  const pod = (n: number): string =>
    `orders-zookeeper-${n}.orders-zookeeper-headless.shop.svc.cluster.local:2181`;
  const joined = joinOutages([0, 1, 2].map((n) => down(1_000, pod(n))));
  const isValid = ({ told }: TimedEntry): boolean =>
    told.kind === 'event' && Value.Check(noticeView.properties.facts, told.facts);
  expect(joined.map(isValid)).toEqual([true]);
});

it('lists an election once, with its winner if that became known', () => {
  const events = [
    event(1_000, { what: 'elected', name: '' }),
    event(1_000, { what: 'elected', name: 'zk-3' }),
    event(9_000, { what: 'elected', name: '' }),
  ];
  expect(joinOutages(events)).toEqual(events.slice(1));
});

it.each([
  ['back more', 'more'],
  ['more back', 'back'],
  ['missing missing', 'missing'],
  ['back missing back', 'back'],
  ['back missing missing', 'missing'],
])('lists the client events "%s" that version 0.7 logged for one outage as "%s"', (logged, listed) => {
  const counted = (atMs: number, sinceMs: number, verdict: string) =>
    event(atMs, { what: 'clientsCounted', recovery: { sinceMs, verdict } });
  const events = logged.split(' ').map((verdict, n) => counted(10 + n, 5, verdict));
  const verdicts = joinOutages([counted(1, 0, 'back'), ...events]).map(
    ({ told }) =>
      told.kind === 'event' && told.facts.what === 'clientsCounted' && told.facts.recovery.verdict,
  );
  expect(verdicts.join(' ')).toBe(`back ${listed}`);
});
