import type { Change, EventView, FailoverSummary, VerdictView } from '@vivarium/contract';
import { type Condition, isMute, type StateChange, unknownMember, type Verdict } from '@vivarium/timeline';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { MemberNotices } from '../../../src/history/notices/member-notices.ts';
import { NoticeList } from '../../../src/history/notices/notice-list.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';
import { StreamHub } from '../../../src/stream/hub.ts';

const START_MS = 1_000_000;
const SERVING: Condition = { state: 'serving', reason: 'answers', sinceMs: null };
const BEHIND: Condition = { state: 'serving', reason: 'stalled', sinceMs: null };
const USUAL: Partial<Record<EventView['what'], Condition>> = {
  memberDown: { state: 'down', reason: 'refused', sinceMs: null },
  memberUnreachable: { state: 'unreachable', reason: 'noWitness', sinceMs: null },
};

beforeEach(() => void vi.useFakeTimers({ now: START_MS }));
afterEach(() => void vi.useRealTimers());

/** Creates a `MemberNotices` and collects its notices in `told`, each with its time in ms since `START_MS`. */
function watchMembers() {
  const viewModel = new EnsembleViewModel({ label: '', embedded: true, pollIntervalMs: 100 }, 0);
  const hub = new StreamHub(Date.now);
  const members = new MemberNotices({ hub, viewModel });
  const told: (string | number)[][] = [];
  members.listen((facts, atMs) =>
    told.push([facts.what, atMs - START_MS, ...(facts.what === 'memberBack' ? [facts.awayMs] : [])]),
  );
  const standing = (kind: string, gapSinceMs: number | null): void =>
    hub.publish({
      kind: 'standing',
      standing: { verdict: { kind }, gapSinceMs },
    } as Change);
  return {
    members,
    viewModel,
    told,
    /** Advances the clock by `ms`, then reports that member zk-1 is up or down. */
    async after(ms: number, what: EventView['what'], judgement = USUAL[what] ?? SERVING): Promise<void> {
      await vi.advanceTimersByTimeAsync(ms);
      const condition = { ...judgement, sinceMs: Date.now() };
      viewModel.update({ ...viewModel.current, members: [{ ...unknownMember(1), name: 'zk-1', condition }] });
      hub.addEvent(what, {
        member: 'zk-1',
        ...(isMute(condition.state) && { condition }),
      });
    },
    /** Lists members by their server ids for five seconds. */
    async list(conditions: Record<number, Condition>): Promise<void> {
      const listed = Object.entries(conditions).map(([id, condition]) => ({
        ...unknownMember(Number(id)),
        server: Number(id),
        name: `zk-${id}`,
        condition,
      }));
      viewModel.update({ ...viewModel.current, members: listed });
      standing('led', null);
      await vi.advanceTimersByTimeAsync(5_000);
    },
    async failover(failover: Partial<FailoverSummary>): Promise<void> {
      hub.publish({ kind: 'failover', failover: { state: 'ended', gapMs: 178, ...failover } } as Change);
      await vi.advanceTimersByTimeAsync(1_000);
    },
    async quorum(kind: VerdictView['kind'], forMs: number, gapSinceMs: number | null = null): Promise<void> {
      viewModel.update({ ...viewModel.current, verdict: { kind } as Verdict });
      standing(kind, gapSinceMs);
      await vi.advanceTimersByTimeAsync(forMs);
    },
  };
}

it('reports a member that stops answering and returns, at the times at which it did', async () => {
  const { told, after } = watchMembers();
  await after(0, 'memberUp');
  await after(1_000, 'memberDown');
  await after(5_000, 'memberUp');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(told).toEqual([
    ['memberDown', 1_000],
    ['memberBack', 6_000, 5_000],
  ]);
});

it.each([1_000, 4_000, 90_000])(
  'ends the fault of a member that serves %i ms after its first answer',
  async (ms) => {
    const { members, after } = watchMembers();
    const listener = vi.fn();
    members.listen(listener);
    await after(0, 'memberUp');
    await after(1_000, 'memberDown');
    await after(5_000, 'memberUp', { state: 'notServing', reason: 'saysSo', sinceMs: null });
    await after(ms, 'modeChanged');
    await vi.advanceTimersByTimeAsync(5_000);
    expect(listener.mock.calls.map(([facts]) => facts)).toMatchObject([
      { what: 'memberDown' },
      ...(ms > 3_000 ? [{ what: 'memberBack', isNotServing: true }] : []),
      { what: 'memberBack', isServing: true, awayMs: expect.closeTo(5_000 + ms, -3) },
    ]);
  },
);

it('tells a late member as silent, and corrects that when its end shows', async () => {
  const { members, after } = watchMembers();
  const told: unknown[] = [];
  members.listen(
    (facts) => facts.what === 'memberDown' && told.push([facts.condition?.reason, facts.isUnobserved]),
  );
  await after(0, 'memberUp');
  await after(1_000, 'memberUnreachable', { state: 'silent', reason: 'late', sinceMs: null });
  await after(2_000, 'memberDown', { state: 'down', reason: 'leftOut', sinceMs: null });
  await after(2_000, 'memberDown');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(told).toEqual([
    ['late', undefined],
    ['refused', undefined],
  ]);
});

it.each([
  ['noConnection', ['leftOut']],
  ['noAnswer', ['leftOut', 'refused']],
] as const)(
  'tells the closed port of a member that was silent by %s with the events %j',
  async (code, reasons) => {
    const { members, viewModel, after } = watchMembers();
    const told: unknown[] = [];
    members.listen((facts) => facts.what === 'memberDown' && told.push(facts.condition?.reason));
    await after(0, 'memberUp');
    await after(1_000, 'memberDown', { state: 'down', reason: 'leftOut', sinceMs: null });
    const changes = [
      { state: 'down', reason: 'leftOut', sinceMs: Date.now(), failure: { reason: { code } } },
      { state: 'down', reason: 'refused', sinceMs: Date.now() + 35_000 },
    ] as StateChange[];
    viewModel.update({ ...viewModel.current, changes: { '#1': changes } });
    await after(35_000, 'memberDown');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(told).toEqual(reasons);
  },
);

it('ends a lost quorum once there is a leader, and a fault that an earlier run has left open', async () => {
  const { members, told, quorum, after } = watchMembers();
  members.resume([
    {
      atMs: 0,
      facts: { what: 'memberDown', name: 'zk-1', condition: USUAL.memberDown!, reason: null },
    },
  ]);
  for (const kind of ['led', 'noQuorum', 'unknown'] as const) await quorum(kind, 5_000);
  expect(told.map(([what]) => what)).toEqual(['quorumLost']);
  await after(0, 'memberUp');
  await quorum('led', 5_000);
  expect(told.map(([what]) => what)).toEqual(['quorumLost', 'memberBack', 'quorumBack']);
});

it('reports neither a member that starts nor one that misses an answer for a moment', async () => {
  const { told, after } = watchMembers();
  await after(0, 'memberDown');
  await after(2_000, 'memberUp');
  for (let times = 0; times < 5; times++) {
    await after(500, 'memberDown');
    await after(20, 'memberUp');
  }
  await vi.advanceTimersByTimeAsync(10_000);
  expect(told).toEqual([]);
});

it('reports one outage for a member that answers now and then while it is overloaded', async () => {
  const { told, after } = watchMembers();
  await after(0, 'memberUp');
  for (let times = 0; times < 4; times++) {
    await after(500, 'memberDown');
    await after(1_500, 'memberUp');
  }
  await vi.advanceTimersByTimeAsync(5_000);
  expect(told).toEqual([
    ['memberDown', 500],
    ['memberBack', 8_000, 7_500],
  ]);
});

it('reports a lost quorum once, also of an ensemble whose first election it did not see', async () => {
  const { told, quorum } = watchMembers();
  await quorum('noQuorum', 5_000);
  expect(told).toEqual([]);
  await quorum('led', 5_000);
  await quorum('noQuorum', 2_000);
  await quorum('led', 500);
  await quorum('noQuorum', 2_000);
  expect(told.map(([what]) => what)).toEqual(['quorumLost']);
});

it.each<VerdictView['kind'][]>([
  ['electing', 'noQuorum'],
  ['noQuorum', 'unreachable', 'noQuorum'],
  ['unreachable', 'noQuorum'],
  ['noQuorum', 'electing', 'noQuorum'],
])('reports a lost quorum once, at the start of the outage (%#)', async (...kinds) => {
  const { told, quorum } = watchMembers();
  await quorum('led', 20_000);
  for (const kind of kinds) await quorum(kind, 10_000, START_MS + 8_000);
  expect(told).toEqual([['quorumLost', 8_000]]);
});

it('reports the return of a member also if Vivarium stops right after it', async () => {
  const { members, told, after } = watchMembers();
  await after(0, 'memberUp');
  await after(500, 'memberDown');
  await after(2_000, 'memberUp');
  await vi.advanceTimersByTimeAsync(200);
  members.close();
  expect(told.map(([what]) => what)).toEqual(['memberDown', 'memberBack']);
});

it('reports no election if the leader only stopped answering for a while', async () => {
  const { told, failover } = watchMembers();
  await failover({ id: 1, fromLeader: 3, toLeader: 3, toEpoch: null });
  expect(told).toEqual([]);
  await failover({ id: 2, fromLeader: 3, toLeader: 3, toEpoch: 2 });
  expect(told.map(([what]) => what)).toEqual(['elected']);
});

it('reports an election that has a leader but is not over also if Vivarium stops then', async () => {
  const { members, told, failover } = watchMembers();
  const running = { state: 'running', startedAtMs: START_MS + 300, fromLeader: 3 } as const;
  await failover({ ...running, id: 1, toLeader: null, toEpoch: null });
  await failover({ ...running, id: 1, toLeader: 2, toEpoch: 2 });
  expect(told).toEqual([]);
  members.close();
  expect(told).toEqual([['elected', 300]]);
});

it('reports once that Vivarium did not run, at the time at which it ran again', async () => {
  const { told, viewModel, quorum } = watchMembers();
  const suspension = { sinceMs: START_MS - 60_000, untilAtMs: 0, forMs: 60_000, hasSlept: true };
  viewModel.update({ ...viewModel.current, suspension });
  await quorum('led', 1_000);
  await quorum('led', 1_000);
  expect(told).toEqual([['suspended', 0]]);
});

it('reports an election whose leader is not seen, once its epoch is known', async () => {
  const { members, failover } = watchMembers();
  const told: unknown[] = [];
  members.listen((facts, _atMs, id) => told.push([facts, id]));
  await failover({ id: 1, fromLeader: null, toLeader: null, toEpoch: null });
  expect(told).toEqual([]);
  await failover({ id: 1, fromLeader: null, toLeader: null, toEpoch: 4 });
  expect(told).toEqual([[{ what: 'elected', name: '', epoch: 4, from: null, gapMs: 178 }, 1]]);
});

it('reports a member out of reach as not observed, and a time without sight once it has ended', async () => {
  const { members, viewModel, after } = watchMembers();
  const told: object[] = [];
  members.listen((facts) => told.push(facts));
  await after(0, 'memberUp');
  await after(1_000, 'memberUnreachable');
  await vi.advanceTimersByTimeAsync(20_000);
  const span = { sinceMs: START_MS, untilMs: START_MS + 20_000, hadElection: false, hadWrites: true };
  viewModel.update({ ...viewModel.current, unobserved: [span] });
  await after(0, 'memberUp');
  await after(5_000, 'modeChanged');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(told).toMatchObject([
    { what: 'memberDown', isUnobserved: true },
    { what: 'unobserved', forMs: 20_000, hadWrites: true },
    { what: 'memberBack' },
  ]);
});

it('reports a member as down if it refuses right after a broken connection', async () => {
  const { members, after } = watchMembers();
  const listener = vi.fn();
  members.listen(listener);
  await after(0, 'memberUp');
  await after(1_000, 'memberUnreachable');
  await after(50, 'memberDown');
  await vi.advanceTimersByTimeAsync(5_000);
  expect(listener.mock.lastCall?.[0]).toEqual({
    what: 'memberDown',
    name: 'zk-1',
    condition: expect.objectContaining({ state: 'down', reason: 'refused' }),
    reason: null,
  });
});

it('reports an election whose epoch shows only after its record has ended', async () => {
  const { told, failover } = watchMembers();
  await failover({ id: 1, fromLeader: 3, toLeader: 3, toEpoch: null });
  await failover({ id: 1, fromLeader: 3, toLeader: 2, toEpoch: 2 });
  expect(told.map(([what]) => what)).toEqual(['elected']);
});

it('gives no length for an outage that ended in a long time without sight', async () => {
  const { members, failover } = watchMembers();
  const listener = vi.fn();
  members.listen(listener);
  const outage = { gapMs: 1_800_000, gapBoundsMs: { min: 200, max: 3_600_000 } };
  await failover({ id: 1, fromLeader: 3, toLeader: 2, toEpoch: 2, ...outage });
  expect(listener.mock.lastCall?.[0]).toMatchObject({ what: 'elected', gapMs: null });
});

it.each<Condition>([
  { state: 'serving', reason: 'leaderLost', sinceMs: null },
  { state: 'notServing', reason: 'saysSo', sinceMs: null },
])(
  'reports a follower that is behind once, and its end only when it is in sync ($reason)',
  async (between) => {
    const { told, list } = watchMembers();
    for (const condition of [SERVING, BEHIND, between, BEHIND, between, SERVING])
      await list({ 1: condition });
    expect(told).toEqual([
      ['memberBehind', expect.closeTo(5_000, -3)],
      ['memberCaughtUp', expect.closeTo(25_000, -3)],
    ]);
  },
);

it('does not report a follower that is behind for a moment', async () => {
  const { told, after } = watchMembers();
  await after(0, 'memberUp', BEHIND);
  await after(2_000, 'memberUp');
  await vi.advanceTimersByTimeAsync(10_000);
  expect(told).toEqual([]);
});

it.each([SERVING, USUAL.memberDown!])(
  'ends all faults of a removed member with one event, while another is $state',
  async (other) => {
    const { told, after, list } = watchMembers();
    await after(0, 'memberUp');
    await list({ 1: BEHIND, 2: SERVING, 3: other });
    await after(0, 'memberDown');
    await list({ 1: USUAL.memberDown!, 2: SERVING, 3: other });
    await list({ 2: SERVING, 3: other });
    await list({ 1: SERVING, 2: SERVING, 3: other });
    expect(told.map(([what]) => what)).toEqual(['memberBehind', 'memberDown', 'memberRemoved']);
  },
);

it('ends the faults of an earlier run by a removal only once all members are found', async () => {
  const { members, told, list } = watchMembers();
  members.resume([
    ...['zk-1', 'zk-3', 'zk-4'].map((name) => ({ atMs: 0, facts: { what: 'memberBehind', name } as const })),
    { atMs: 1, facts: { what: 'memberRemoved', name: 'zk-4' } },
  ]);
  await list({ 2: SERVING });
  await list({ 2: SERVING, 3: unknownMember(3).condition });
  expect(told).toEqual([]);
  await list({ 2: SERVING, 3: SERVING });
  expect(told.map(([what]) => what)).toEqual(['memberRemoved', 'memberCaughtUp']);
});

it('does not report a follower again that an earlier run has reported as behind', async () => {
  const { members, told, list } = watchMembers();
  members.resume([{ atMs: 0, facts: { what: 'memberBehind', name: 'zk-1' } }]);
  for (const condition of [{ ...SERVING, sinceMs: START_MS }, BEHIND, SERVING]) await list({ 1: condition });
  expect(told).toEqual([['memberCaughtUp', expect.closeTo(10_000, -3)]]);
});

it.each([
  [[], ['memberBack']],
  [[{ what: 'memberBack', name: 'zk-1', awayMs: 1, isNotServing: true } as const], []],
])('ends an outage of an earlier release only if that logged no return (%#)', async (returns, ends) => {
  const { members, told, list } = watchMembers();
  const down = { what: 'memberDown', name: 'zk-1', reason: null } as const;
  members.resume([down, ...returns].map((facts, atMs) => ({ facts, atMs })));
  await list({ 1: SERVING });
  expect(told.map(([what]) => what)).toEqual(ends);
});

it('dates the return of a member as its lane does, although a slow poll shows it later', async () => {
  const { told, after, list } = watchMembers();
  await after(0, 'memberUp');
  await after(1_000, 'memberDown');
  await after(5_000, 'memberUp', { state: 'notServing', reason: 'saysSo', sinceMs: null });
  await vi.advanceTimersByTimeAsync(30_000);
  await list({ 1: { ...SERVING, sinceMs: START_MS + 33_000 } });
  expect(told.at(-1)).toEqual(['memberBack', 33_000, 32_000]);
});

it('completes the event of an election once, at the same time, when its winner becomes known', async () => {
  const { members, failover } = watchMembers();
  const list = new NoticeList();
  const times = new Set<number>();
  members.listen((facts, atMs) => {
    list.add(facts, atMs);
    times.add(atMs);
  });
  for (const toLeader of [null, null, 3, 3])
    await failover({
      id: 1,
      fromLeader: 1,
      toLeader,
      toEpoch: 2,
      isUnobserved: true,
      startedAtMs: 5,
      endedAtMs: 9,
    });
  expect(list.all).toMatchObject([{ count: 1, facts: { name: '3', startBoundsMs: { min: 5, max: 9 } } }]);
  expect(times.size).toBe(1);
});

it.each([
  ['a new dashboard', [], { awayMs: expect.closeTo(10_000, -2), wasOutAtStart: true }],
  ['a restarted dashboard', [START_MS - 5_000], { awayMs: expect.closeTo(15_000, -2), wasUnreachable: true }],
])('reports the return of a member that was down when %s started', async (_name, loggedMs, expected) => {
  const { members, viewModel, after } = watchMembers();
  const down = { what: 'memberDown', name: 'zk-1', reason: null, isUnobserved: true } as const;
  members.resume(loggedMs.map((atMs) => ({ facts: down, atMs })));
  const events: unknown[] = [];
  members.listen((facts) => events.push(facts));
  await after(0, 'memberDown');
  const changes = [
    { state: 'down', reason: 'refused', sinceMs: START_MS },
    { state: 'serving', reason: 'answers', sinceMs: START_MS + 10_000 },
  ] as StateChange[];
  viewModel.update({ ...viewModel.current, changes: { '#1': changes } });
  await after(10_000, 'memberUp');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(events).toEqual([{ what: 'memberBack', name: 'zk-1', isServing: true, ...expected }]);
});
