import type { HistoryRow, ModeChange, StatusChanges } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { ChangeLines, textOf } from '../src/commands/status/change-lines.ts';

const STATUS = { state: 'serving' as const, summary: '', followersInSync: null, members: [] };
const mode = (atMs: number, mode: ModeChange['mode'], seenMs: number | null = atMs): ModeChange => ({
  atMs,
  seenMs,
  mode,
  text: mode,
});
const START = mode(0, 'leader');
const RUNNING: HistoryRow = {
  type: 'failover',
  id: '1',
  atMs: 10,
  latestMs: null,
  isOngoing: true,
  text: 'zk1 went down',
  downtime: 'ongoing',
  downtimeMs: null,
};

function watch(): (changes: ModeChange[], history?: HistoryRow[]) => string[] {
  const response = (changes: ModeChange[], history: HistoryRow[] = []): StatusChanges => ({
    nowMs: 0,
    status: STATUS,
    lanes: [{ member: 'zk1', changes: [START, ...changes] }],
    history,
  });
  const lines = new ChangeLines(response([]));
  return (changes, history) => lines.next(response(changes, history)).map(textOf);
}

it('prints each change of mode once, also if several happen between two responses', () => {
  const next = watch();
  const changes = [mode(10, 'down'), mode(20, 'notServing'), mode(30, 'follower')];
  expect(next([])).toEqual([]);
  expect(next(changes)).toEqual(['zk1  down', 'zk1  notServing', 'zk1  follower']);
  expect(next(changes)).toEqual([]);
});

it('prints a corrected state, but not a corrected time', () => {
  const next = watch();
  expect(next([mode(10, 'silent')])).toEqual(['zk1  silent']);
  expect(next([mode(8, 'down')])).toEqual(['zk1  down']);
  expect(next([mode(9, 'down')])).toEqual([]);
});

it('prints a failover again when its record changes, and not when it leaves the list after its end', () => {
  const next = watch();
  const ended = { ...RUNNING, isOngoing: false, downtime: 'about 2 s' };
  expect(next([], [RUNNING])).toEqual(['zk1 went down · Write downtime: ongoing']);
  expect(next([], [RUNNING])).toEqual([]);
  expect(next([], [ended])).toEqual(['zk1 went down · Write downtime: about 2 s']);
  expect(next([], [])).toEqual([]);
});

it('takes back a failover whose record is withdrawn', () => {
  const next = watch();
  next([], [RUNNING]);
  expect(next([], [])).toEqual(['Withdrawn, because later polls did not confirm it: zk1 went down']);
});

it("prints a member's outage only when it has ended", () => {
  const next = watch();
  const outage = { ...RUNNING, type: 'outage' as const, downtime: null };
  expect(next([], [outage])).toEqual([]);
  expect(next([], [{ ...outage, isOngoing: false }])).toEqual(['zk1 went down']);
});

it('dates each line when it was first seen, so that times do not go backward', () => {
  const response = (
    nowMs: number,
    one: ModeChange[],
    two: ModeChange[],
    history: HistoryRow[],
  ): StatusChanges => ({
    nowMs,
    status: STATUS,
    lanes: [
      { member: 'zk1', changes: [START, ...one] },
      { member: 'zk2', changes: [mode(0, 'follower'), ...two] },
    ],
    history,
  });
  const lines = new ChangeLines(response(0, [], [], []));
  const down = [mode(10, 'down', 320)];
  const elected = [mode(5, 'notServing', null), mode(600, 'leader', 700)];
  const printed = [
    response(500, [mode(10, 'silent', 320)], [], [RUNNING]),
    response(1_000, down, elected, [{ ...RUNNING, isOngoing: false, downtime: 'about 1 s' }]),
    response(1_500, down, elected, [{ ...RUNNING, id: '2' }]),
    response(2_000, down, elected, []),
  ].flatMap((each) => lines.next(each));
  expect(printed).toMatchObject([
    { atMs: 320, mode: 'silent' },
    { atMs: 500, type: 'failover', startMs: 10 },
    { atMs: 700, mode: 'notServing' },
    { atMs: 700, mode: 'leader' },
    { atMs: 1_000, mode: 'down' },
    { atMs: 1_000, type: 'failover', startMs: 10, downtime: 'about 1 s' },
    { atMs: 1_500, type: 'failover', id: '2' },
    { atMs: 2_000, type: 'withdrawn' },
  ]);
});
