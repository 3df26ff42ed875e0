import { describe, expect, it } from 'vitest';
import {
  changesOf,
  drawnState,
  type EventBody,
  marginOf,
  recordedLanes,
  serviceStateOf,
  stateAt,
} from '../src/index.ts';
import { STATUS } from './events.ts';
import { FIVE, THREE, Watched, zxidIn } from './watched.ts';

const led = (): Watched =>
  new Watched(THREE, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');
const states = ({ view }: Watched): string[] =>
  view.members.map(({ condition }) => `${condition.state} ${condition.reason}`);

describe('the state of a member', () => {
  it('goes from unreachable to silent to down as witnesses answer, and keeps the time of the first failure', () => {
    const watched = led().fails(3, 'timeout');
    const { sinceMs } = watched.view.members[2]?.condition ?? {};
    expect(states(watched)).toEqual(['serving leaderLost', 'serving leaderLost', 'unreachable noWitness']);
    expect(states(watched.wait(200).says(1, 'follower'))[2]).toBe('silent noAnswer');
    watched.fails(1, 'not-serving').fails(2, 'not-serving');
    expect(states(watched)).toEqual(['notServing saysSo', 'notServing saysSo', 'down leftOut']);
    expect(changesOf(watched.view, 3).slice(-2)).toMatchObject([
      { mode: 'leader' },
      { state: 'down', sinceMs },
    ]);
  });

  it('is drawn as leader again after a pause, although the answer was asked for before our session broke', () => {
    const watched = led().wait(1_000).fold(3, { type: 'sessionSilent' }).wait(4_000).says(1, 'follower');
    expect(states(watched)[2]).toBe('silent late');
    const status = { ...STATUS, mode: 'leader', zxid: zxidIn(1) } as const;
    const late = { type: 'statusPolled', status, askedAtMs: 1_000 } as const;
    const { view } = watched.says(2, 'follower').fold(3, late).says(3, 'leader');
    const last = [changesOf(view, 3).at(-1), view.failovers[0]?.lanes[2]?.bands.at(-1)];
    expect(last.map((each) => drawnState({ state: 'unknown', ...each }))).toEqual(['leader', 'leader']);
    expect(last[0]?.reason).toBe('answers');
  });

  it('is drawn as read-only exactly while it says so', () => {
    const watched = led().fails(1, 'not-serving').says(1, 'read-only').fails(1, 'not-serving');
    const drawn = changesOf(watched.view, 1).slice(-3).map(drawnState);
    expect(drawn).toEqual(['notServing', 'read-only', 'notServing']);
  });

  const proxyFailed = { reason: { code: 'proxyFailed', at: 'proxy:1080', fault: 'down' } } as const;
  it.each<[string, EventBody]>([
    [
      'the proxy fails',
      { type: 'dataSourceChanged', dataSource: 'status-poll', state: { name: 'failed', ...proxyFailed } },
    ],
    ['this process was suspended', { type: 'suspended', forMs: 60_000, hasSlept: true }],
  ])('is unknown for all members, without a failover, after %s', (_, event) => {
    const { members, verdict, failovers } = led().fold(0, event).view;
    expect(members.map(({ condition }) => condition.state)).toEqual(['unknown', 'unknown', 'unknown']);
    expect([verdict.kind, failovers]).toEqual(['unknown', []]);
  });

  it('is down if its port refuses, although the leader still counts a follower too many', () => {
    const figures = { atMs: 30_000, followersInSync: 2 };
    const watched = led().fails(1, 'refused').wait(30_000).says(3, 'leader', zxidIn(1), { figures });
    expect(states(watched)[0]).toBe('down refused');
  });

  it('keeps its history when its id is replaced by its server id', () => {
    const watched = new Watched(null, [1, 2]).fails(1, 'refused').fails(2, 'not-serving');
    const [first, second] = [1, 2].map((id) => changesOf(watched.view, id));
    watched.fold(1, { type: 'memberListed', name: 'zk2', address: 'zk2:2181' });
    watched.fold(2, { type: 'memberListed', name: 'zk1', address: 'zk1:2181' });
    expect([2, 1].map((id) => changesOf(watched.view, id))).toEqual([first, second]);
  });
});

describe('the quorum', () => {
  it('does not count a follower at an address that is not in the configuration', () => {
    const members = [1, 2, 3].map((id) => ({ id, server: id, role: 'voter' as const }));
    const watched = new Watched(null, [1, 2, 3, 4]).fold(0, {
      type: 'membersConfigured',
      members,
      strays: [4],
    });
    watched.says(3, 'leader').says(1, 'follower').says(2, 'follower').says(4, 'follower');
    expect(watched.view.verdict).toMatchObject({ kind: 'led', voters: 3, needed: 2, inStep: 3 });
  });

  it('counts all five given addresses, also one that has never answered', () => {
    const watched = new Watched(null, [1, 2, 3, 4, 5]).fails(5, 'unreachable').says(1, 'leader');
    for (const id of [2, 3, 4]) watched.says(id, 'follower');
    expect(watched.view.verdict).toMatchObject({ kind: 'led', voters: 5, inStep: 4 });
  });

  it('has no known leader once a follower shows a later epoch than the leader', () => {
    expect(led().says(1, 'follower', zxidIn(2)).view.verdict.kind).toBe('leaderUnseen');
  });

  it('is not called lost while it is unknown whether the others serve', () => {
    const { verdict } = new Watched(THREE, [1, 2, 3]).fails(1, 'not-serving').view;
    expect(verdict).toMatchObject({ kind: 'electing', isUncertain: true });
  });
});

describe('the cause of a failover', () => {
  it('does not name a follower that stops after the outage', () => {
    const watched = new Watched(FIVE, [1, 2, 3, 4, 5]).says(5, 'leader');
    for (const id of [1, 2, 3, 4]) watched.says(id, 'follower');
    watched.wait(9_000).fails(5, 'refused');
    for (const id of [1, 2, 3, 4]) watched.fails(id, 'not-serving');
    watched.says(4, 'leader', zxidIn(2)).says(3, 'follower', zxidIn(2)).says(2, 'follower', zxidIn(2));
    const { failovers } = watched.wait(1_000).says(4, 'leader', zxidIn(2)).fails(1, 'refused').view;
    expect(failovers).toMatchObject([{ cause: { kind: 'leaderLost', absent: [{ member: 5 }] } }]);
  });
});

describe('a server that runs standalone beside an ensemble', () => {
  const strayed = (): Watched => led().fails(1, 'refused').says(1, 'standalone', zxidIn(1, 900));

  it('leaves the others their leader, and counts as a voter that does not serve', () => {
    const { view, stops } = strayed();
    expect(view.verdict).toMatchObject({ kind: 'led', leader: 3, voters: 3, inStep: 2 });
    expect([marginOf(view.verdict), serviceStateOf(view), view.failovers]).toEqual([0, 'partial', []]);
    expect(stops).toEqual(['safe', 'quorumLost', 'quorumLost']);
  });

  it('is named when the quorum is lost', () => {
    const { view } = strayed().wait(10_000).says(3, 'leader').fails(2, 'refused').fails(3, 'not-serving');
    expect(view.verdict.kind).toBe('noQuorum');
    expect(view.failovers).toMatchObject([{ cause: { kind: 'quorumLost', members: [1, 2] } }]);
  });
});

describe('a retired address without a list of members', () => {
  const watch = (): Watched => new Watched(null, [1, 2, 3, 4]).fails(4, 'unreachable');
  const serving = (): Watched => watch().says(3, 'leader').says(1, 'follower').says(2, 'follower');

  it('is no voter, but no stop is called safe that would not be if it were one', () => {
    const { view, stops } = serving();
    expect(view.verdict).toMatchObject({ kind: 'led', voters: 3, needed: 2, margin: null });
    expect(stops).toEqual(['unknown', 'unknown', 'unknown', null]);
  });

  it.each([
    ['stops', () => serving().fails(1, 'refused').wait(9_000)],
    ['is down from the start', () => watch().fails(1, 'refused')],
  ])('leaves the quorum to the others if a follower %s', (_, begin) => {
    const { view, stops } = begin().says(3, 'leader').says(2, 'follower');
    expect([view.verdict, view.failovers]).toMatchObject([{ kind: 'led', voters: 3, inStep: 2 }, []]);
    expect(stops).toEqual([null, 'quorumLost', 'quorumLost', null]);
  });

  it('is not blamed for an election', () => {
    const watched = serving().wait(9_000).fails(3, 'refused').fails(1, 'not-serving').fails(2, 'not-serving');
    const { view } = watched.says(2, 'leader', zxidIn(2)).says(1, 'follower', zxidIn(2));
    expect(view.failovers).toMatchObject([{ cause: { kind: 'leaderLost', absent: [{ member: 3 }] } }]);
  });

  it.each([
    ['answers', () => serving().says(4, 'follower').fails(4, 'refused')],
    ['must be the leader', () => watch().says(1, 'follower').says(2, 'follower').says(3, 'follower')],
    [
      'is counted',
      () => serving().says(3, 'leader', zxidIn(1), { figures: { atMs: 0, followersInSync: 3 } }),
    ],
  ])('is a voter once it %s', (_, watched) => {
    expect(watched().view.verdict).toMatchObject({ voters: 4 });
  });
});

describe('an outage that began before the first answers', () => {
  it('has a record that names the voters that were down', () => {
    const watched = new Watched(THREE, [1, 2, 3])
      .fails(1, 'refused')
      .fails(2, 'refused')
      .fails(3, 'not-serving');
    const { view } = watched.wait(40_000).says(3, 'leader', zxidIn(2, 0)).says(1, 'follower');
    expect(view.failovers).toMatchObject([{ cause: { kind: 'beforeStart', members: [1, 2] }, toLeader: 3 }]);
    expect(view.failovers[0]?.gapMs).toBeGreaterThan(40_000);
  });

  it.each(['follower', 'leader'] as const)('is not concluded before a %s has been asked', (mode) => {
    const watched = new Watched(null, [1, 2]).fails(1, 'not-serving').says(2, mode, zxidIn(1, 900));
    expect(watched.view.failovers).toEqual([]);
  });

  it('counts a voter as out from the start only if it never answered', () => {
    const watched = new Watched(THREE, [1, 2, 3]).fails(2, 'not-serving').fails(3, 'not-serving');
    watched.wait(5_000).fails(1, 'refused').wait(20_000).fails(2, 'refused');
    const times = watched.view.failovers[0]?.cause.absent?.map(({ member, tMs }) => [member, tMs > 0]);
    expect(times).toEqual([
      [1, false],
      [2, true],
    ]);
  });

  it('ends in the lane of writes also if the winner is not observed', () => {
    const watched = new Watched(THREE, [1, 2]).fails(1, 'not-serving').fails(2, 'not-serving');
    const { view } = watched.wait(9_000).says(1, 'follower').says(2, 'follower');
    const drawn = view.failovers.map((each) =>
      recordedLanes({ ...each, summary: { ...each, startedAtMs: each.startedMs } }, view.members),
    );
    const writes = drawn.flatMap((each) => [5_000, 10_000].map((tMs) => stateAt(each.writes, tMs)));
    expect(writes).toEqual(['blocked', 'writable']);
  });

  it('is not concluded from closed ports alone, as of a tunnel that opens later', () => {
    const watched = new Watched(null, [1, 2, 3]).fails(1, 'refused').fails(2, 'refused').fails(3, 'refused');
    expect(watched.wait(40_000).says(3, 'leader', zxidIn(1, 900)).says(1, 'follower').view.failovers).toEqual(
      [],
    );
  });

  it('is concluded from closed ports and an empty epoch, also if a follower answers first', () => {
    const watched = new Watched(null, [1, 2, 3]).fails(1, 'refused').fails(2, 'refused').fails(3, 'refused');
    const { view } = watched
      .wait(40_000)
      .says(1, 'follower')
      .says(2, 'follower')
      .says(3, 'leader', zxidIn(2, 0));
    expect(view.failovers).toMatchObject([
      { cause: { kind: 'beforeStart', members: [1, 2, 3] }, toLeader: 3 },
    ]);
  });

  it.each([
    ['leader', 1],
    ['follower', 0],
  ] as const)('is proven by the only address if that becomes %s: %i records', (mode, records) => {
    const watched = new Watched(null, [1]).fails(1, 'not-serving').wait(40_000).says(1, mode, zxidIn(2, 0));
    expect(watched.view.failovers).toHaveLength(records);
  });
});
