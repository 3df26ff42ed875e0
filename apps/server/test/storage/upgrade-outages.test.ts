import { expect, it } from 'vitest';
import { outageList } from '../../src/history/activity/format/events/outage-list.ts';
import type { LoggedEvent } from '../../src/history/activity/store/event-log.ts';
import { upgradeOutages } from '../../src/storage/upgrade/outages.ts';

const notice = (atMs: number, facts: object) => ({ kind: 'notice', atMs, facts });
const down = (atMs: number, name: string, more = {}) =>
  notice(atMs, { what: 'memberDown', name, reason: null, ...more });
const back = (atMs: number, name: string, more = {}) =>
  notice(atMs, { what: 'memberBack', name, awayMs: 5, ...more });
const condition = { state: 'down', reason: 'refused', sinceMs: 1 };

function read(...lines: object[]) {
  const events = upgradeOutages(lines as never[]) as LoggedEvent[];
  const outages = new Map(
    events.flatMap((each) => (each.kind === 'outage' ? [[each.outage.id, each.outage]] : [])),
  );
  return { events, outages: [...outages.values()], members: outageList({ events, outages }).members };
}

it('converts each outage of a member to one record, whose ID does not depend on earlier lines', () => {
  const lines = [
    down(1, 'zk1', { condition }),
    down(2, 'zk2'),
    back(3, 'zk1', { isNotServing: true }),
    back(6, 'zk1'),
    down(7, 'zk1'),
    back(9, 'zk1', { isUnobserved: true }),
  ];
  const { members, events } = read(...lines);
  expect(members).toMatchObject([
    { name: 'zk1', sinceMs: 1, condition, untilMs: 6, awayMs: 5 },
    { name: 'zk2', sinceMs: 2, untilMs: null, awayMs: null },
    { name: 'zk1', sinceMs: 7, untilMs: 9, awayMs: null },
  ]);
  expect(events.filter(({ kind }) => kind !== 'outage')).toEqual([]);
  expect(read(...lines.slice(4)).members).toEqual(members.slice(2));
});

it('does not list a member that was only unreachable', () => {
  expect(read(down(1, 'zk1', { isUnobserved: true }), back(6, 'zk1')).members).toEqual([]);
  expect(read(down(1, 'zk1'), down(1, 'zk1', { isUnobserved: true })).members).toEqual([]);
});

it('ends an outage that an earlier release logged with the member’s first response', () => {
  const { members } = read(down(1, 'zk1'), back(3, 'zk1', { isNotServing: true }), down(9, 'zk1'));
  expect(members.map(({ untilMs }) => untilMs)).toEqual([3, null]);
});

it('lists a member that stopped serving, but neither a short interruption nor its start', () => {
  const state = (atMs: number, fields: object) => ({ kind: 'state', atMs, name: 'zk1', ...fields });
  const serves = (atMs: number) => state(atMs, { state: 'serving', reason: 'answers' });
  const stops = (atMs: number) => state(atMs, { state: 'notServing', reason: 'saysSo' });
  const lines = [stops(0), serves(9_000), stops(20_000), serves(20_400), stops(30_000), serves(70_000)];
  expect(read(...lines, stops(80_000), { kind: 'statesEnd', atMs: 90_000 }).members).toMatchObject([
    { sinceMs: 30_000, untilMs: 70_000, awayMs: 40_000, condition: { state: 'notServing' } },
    { sinceMs: 80_000, untilMs: 90_000, awayMs: null },
  ]);
  expect(read(...lines.map((line) => ({ ...line, v: 2 }))).members).toEqual([]);
});

it('measures an outage from its first stop, although the member restarted twice', () => {
  const lines = [down(1, 'zk1', { condition }), back(9, 'zk1', { isNotServing: true }), down(45, 'zk1')];
  expect(read(...lines, back(50, 'zk1')).members).toMatchObject([
    { sinceMs: 1, awayMs: 49 },
    { sinceMs: 45, awayMs: null },
  ]);
});

it('lists a member that was already out at the start once it is back', () => {
  expect(read(back(20, 'zk1', { wasOutAtStart: true })).members).toMatchObject([
    { name: 'zk1', sinceMs: 15, untilMs: 20, awayMs: 5, wasOutAtStart: true },
  ]);
});

it.each(['quorumBack', 'elected'])('ends a lost quorum with the event %s', (what) => {
  expect(read(notice(1, { what: 'quorumLost' }), notice(8, { what })).outages).toMatchObject([
    { kind: 'ensemble', isQuorumLost: true, lengthMs: 7 },
  ]);
});

it.each([
  ['back more', 'more'],
  ['more back', 'back'],
  ['missing missing', 'missing'],
  ['back missing back', 'back'],
  ['back missing missing', 'missing'],
])('keeps of the client events "%s" that version 0.7 logged for one outage only "%s"', (logged, kept) => {
  const counted = (atMs: number, sinceMs: number, verdict: string) =>
    notice(atMs, { what: 'clientsCounted', recovery: { sinceMs, verdict } });
  const lines = logged.split(' ').map((verdict, n) => counted(10 + n, 5, verdict));
  expect(read(counted(1, 0, 'back'), ...lines).events).toMatchObject(
    ['back', kept].map((verdict) => ({ facts: { recovery: { verdict } } })),
  );
});
