import type { NoticeFacts } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { OutageReader } from '../../../../src/history/activity/format/events/outage-reader.ts';
import type { LoggedEvent } from '../../../../src/history/activity/store/event-log.ts';

const notice = (atMs: number, facts: NoticeFacts): LoggedEvent => ({ kind: 'notice', atMs, facts });
const down = (atMs: number, name: string, more = {}): LoggedEvent =>
  notice(atMs, { what: 'memberDown', name, reason: null, ...more });
const back = (atMs: number, name: string, more = {}): LoggedEvent =>
  notice(atMs, { what: 'memberBack', name, awayMs: 5, ...more });
const leader = (atMs: number, name: string, epoch: number): LoggedEvent => ({
  kind: 'leader',
  atMs,
  name,
  epoch,
});
const stop = (atMs: number): LoggedEvent => ({ kind: 'statesEnd', atMs });
const condition = { state: 'down', reason: 'refused', sinceMs: 1 };
const state = (atMs: number, name: string, fields: object) =>
  ({ kind: 'state', atMs, name, ...fields }) as LoggedEvent;
const read = (...events: LoggedEvent[]) => new OutageReader().read({ events, compactions: 0 });

it('lists each outage of a member once, however often the log is read or compacted', () => {
  const events = [
    down(1, 'zk1', { condition }),
    down(2, 'zk2'),
    back(3, 'zk1', { isNotServing: true }),
    down(4, 'zk1'),
    back(6, 'zk1'),
    down(7, 'zk1'),
    back(9, 'zk1', { isUnobserved: true }),
  ];
  const reader = new OutageReader();
  for (let length = 0; length <= events.length; length++)
    reader.read({ events: events.slice(0, length), compactions: Math.floor(length / 5) });
  expect(reader.read({ events, compactions: 1 })).toEqual(read(...events));
  expect(read(...events).members).toEqual([
    { name: 'zk1', sinceMs: 1, condition, untilMs: 6, awayMs: 5 },
    { name: 'zk2', sinceMs: 2, untilMs: null, awayMs: null },
    { name: 'zk1', sinceMs: 7, untilMs: 9, awayMs: null },
  ]);
});

it('does not list a member that was only unreachable', () => {
  expect(read(down(1, 'zk1', { isUnobserved: true }), back(6, 'zk1')).members).toEqual([]);
  expect(read(down(1, 'zk1'), down(1, 'zk1', { isUnobserved: true })).members).toEqual([]);
});

it('lists an election between two runs, since the last run that saw a leader', () => {
  expect(read(leader(1, 'zk3', 1), stop(5), stop(7), leader(9, 'zk2', 2)).missedElections).toEqual([
    { leader: 'zk2', epoch: 2, sinceMs: 5, untilMs: 9 },
  ]);
});

it('lists neither the first leader nor a recorded election as missed', () => {
  const elected = notice(10, { what: 'elected', name: 'zk2', epoch: 2, from: 'zk3', gapMs: 300 });
  expect(read(stop(5), leader(9, 'zk2', 2)).missedElections).toEqual([]);
  expect(read(leader(1, 'zk3', 1), stop(5), leader(9, 'zk2', 2), elected).missedElections).toEqual([]);
});

it('ends an outage that an earlier release logged with the member’s first answer', () => {
  const { members } = read(down(1, 'zk1'), back(3, 'zk1', { isNotServing: true }), down(9, 'zk1'));
  expect(members.map(({ untilMs }) => untilMs)).toEqual([3, null]);
});

it('does not list an election as missed that followed a restart in the same epoch', () => {
  const found = state(20, 'zk3', { state: 'serving', reason: 'answers', mode: 'leader' });
  expect(read(leader(1, 'zk3', 1), stop(5), found, leader(90_000, 'zk2', 2)).missedElections).toEqual([]);
});

it('lists a member that stopped serving, but neither a short interruption nor its start', () => {
  const serves = (atMs: number) => state(atMs, 'zk1', { state: 'serving', reason: 'answers' });
  const stops = (atMs: number) => state(atMs, 'zk1', { state: 'notServing', reason: 'saysSo' });
  const events = [stops(0), serves(9_000), stops(20_000), serves(20_400), stops(30_000), serves(70_000)];
  expect(read(...events, stops(80_000), stop(90_000)).members).toMatchObject([
    { sinceMs: 30_000, untilMs: 70_000, awayMs: 40_000, condition: { state: 'notServing' } },
    { sinceMs: 80_000, untilMs: 90_000, awayMs: null },
  ]);
});

it('measures an outage from its first stop, although the member restarted twice', () => {
  const events = [down(1, 'zk1', { condition }), back(9, 'zk1', { isNotServing: true }), down(45, 'zk1')];
  expect(read(...events, back(50, 'zk1')).members).toMatchObject([{ sinceMs: 1, awayMs: 49 }]);
});

it('lists a member that was already out at the start once it is back', () => {
  expect(read(back(20, 'zk1', { wasOutAtStart: true })).members).toEqual([
    { name: 'zk1', sinceMs: 15, untilMs: 20, awayMs: 5, wasOutAtStart: true },
  ]);
});
