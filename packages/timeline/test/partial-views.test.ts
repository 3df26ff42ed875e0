import { describe, expect, it } from 'vitest';
import { consequenceOf, hasQuorum, marginOf } from '../src/index.ts';
import { FIVE, type Seat, stateOf, THREE, Watched, zxidIn } from './watched.ts';

const WEIGHTS: readonly Seat[] = [3, 1, 1].map((weight) => ({ group: 1, weight }));
const GROUPS: readonly Seat[] = [1, 1, 1, 2, 3].map((group) => ({ group, weight: 1 }));
const KEEPER = { version: 'ClickHouse Keeper v25.8.1.1-stable', hasPlainZxid: true } as const;

describe('an ensemble of which only some members are observed', () => {
  it('concludes a leader from one follower, and gives no advice that depends on the others', () => {
    const { view, stops } = new Watched(THREE, [1]).says(1, 'follower');
    expect(view.verdict).toMatchObject({ kind: 'leaderUnseen', voters: 3, unobserved: 2, silent: [] });
    expect([hasQuorum(view.verdict), marginOf(view.verdict)]).toEqual([true, null]);
    expect(stops).toEqual(['unknown', null, null]);
  });

  it('concludes a leader from a follower or observer even without the configuration', () => {
    for (const mode of ['follower', 'observer'] as const) {
      const { view, stops } = new Watched(null, [1]).says(1, mode);
      expect([view.verdict.kind, marginOf(view.verdict), stops]).toEqual(['leaderUnseen', null, ['unknown']]);
    }
  });

  it('does not count the unseen leader of two followers as proof', () => {
    const { view, stops } = new Watched(THREE, [1, 2]).says(1, 'follower').says(2, 'follower');
    expect([marginOf(view.verdict), stops]).toEqual([null, ['unknown', 'unknown', null]]);
  });

  it('takes a leader that is observed alone to have a quorum of unknown margin', () => {
    const { view, stops } = new Watched(THREE, [3]).says(3, 'leader');
    expect([view.verdict.kind, marginOf(view.verdict), stops[2]]).toEqual(['led', null, 'unknown']);
  });

  it('runs the clock while the only observed member is electing, and keeps no record if it only rejoined', () => {
    const watched = new Watched(THREE, [1]).says(1, 'follower');
    expect(hasQuorum(watched.fails(1, 'refused').view.verdict)).toBeNull();
    const { verdict, gap } = watched.fails(1, 'not-serving').view;
    expect([verdict, hasQuorum(verdict), gap !== null]).toMatchObject([{ isPartial: true }, false, true]);
    expect(watched.says(1, 'follower').wait(6_000).says(1, 'follower').view.failovers).toEqual([]);
  });

  it('reports no quorum if the unobserved voters cannot make up for the lost ones', () => {
    const watched = new Watched(FIVE, [1, 2, 3, 4]).says(1, 'follower').fails(1, 'not-serving');
    for (const id of [2, 3, 4]) watched.fails(id, 'refused');
    expect([watched.view.verdict.kind, hasQuorum(watched.view.verdict)]).toEqual(['noQuorum', false]);
  });

  it('records one failover with unknown leaders and outage when the epoch of a follower rises', () => {
    const watched = new Watched(THREE, [1]).says(1, 'follower').says(1, 'follower', zxidIn(1, 2));
    watched.fails(1, 'not-serving').says(1, 'follower', zxidIn(1, 2));
    watched.fold(1, { type: 'zxidSeen', zxid: zxidIn(2) }).says(1, 'follower', zxidIn(2, 5));
    expect(watched.view.failovers).toMatchObject([
      { state: 'ended', fromEpoch: 1, toEpoch: 2, fromLeader: null, toLeader: null, gapBoundsMs: { min: 0 } },
    ]);
  });

  it('records no failover when the first write shows an epoch that began before the dashboard', () => {
    const { view } = new Watched(THREE, [1]).says(1, 'follower').says(1, 'follower', zxidIn(4));
    expect([view.epoch, view.failovers]).toEqual([4, []]);
  });

  it('measures the outage that two followers prove, and adds the epoch to the same record later', () => {
    const watched = new Watched(THREE, [1, 2]).says(1, 'follower').says(2, 'follower');
    watched.says(1, 'follower', zxidIn(1, 2)).fails(1, 'not-serving').fails(2, 'not-serving');
    watched.says(1, 'follower').says(2, 'follower').wait(6_000).says(1, 'follower');
    expect(watched.view.failovers).toMatchObject([
      { state: 'ended', toEpoch: null, cause: { member: null } },
    ]);
    expect(watched.says(2, 'follower', zxidIn(2)).view.failovers).toMatchObject([
      { fromEpoch: 1, toEpoch: 2, fromLeader: null, toLeader: null, gapMs: 50 },
    ]);
  });
});

describe('a leader that is named but not seen to lead', () => {
  const led = (): Watched =>
    new Watched(THREE, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');

  it('calls no stop safe while a member that serves no clients may be the leader, as with leaderServes=no', () => {
    const watched = new Watched(THREE, [1, 2, 3])
      .says(1, 'follower')
      .says(2, 'follower')
      .fails(3, 'not-serving');
    expect([marginOf(watched.view.verdict), watched.stops]).toEqual([
      null,
      ['unknown', 'unknown', 'unknown'],
    ]);
    watched.fails(3, 'refused').fails(1, 'not-serving').fails(2, 'not-serving').says(1, 'follower');
    expect([marginOf(watched.view.verdict), watched.stops]).toEqual([0, ['quorumLost', 'quorumLost', null]]);
  });

  it('records the epoch of a new leader whose mode was reported before its zxid', () => {
    const watched = led().fails(3, 'refused').fails(1, 'not-serving').fails(2, 'not-serving');
    watched.fold(2, { type: 'modeChanged', mode: 'leader', reason: { code: 'statusPoll' } });
    const { view } = watched.says(2, 'leader', zxidIn(2)).says(1, 'follower');
    expect(view.failovers).toMatchObject([{ state: 'ended', fromLeader: 3, toLeader: 2, toEpoch: 2 }]);
  });

  it.each([2, 3, 5])(
    'records one election of epoch %i if a follower answers before its leader',
    (toEpoch) => {
      const watched = led().fails(3, 'refused').fails(1, 'not-serving').fails(2, 'not-serving');
      const { view } = watched.says(1, 'follower').says(2, 'leader', zxidIn(toEpoch));
      expect(view.failovers).toMatchObject([
        { state: 'ended', fromEpoch: 1, toEpoch, toLeader: 2, gapMs: 150 },
      ]);
    },
  );

  it('takes a skipped epoch that shows long after the outage for another election', () => {
    const watched = led().fails(3, 'refused').fails(1, 'not-serving').fails(2, 'not-serving');
    const { view } = watched.says(1, 'follower').wait(30_000).says(2, 'leader', zxidIn(3));
    expect(view.failovers).toMatchObject([{ toEpoch: null }, { toEpoch: 3, isUnobserved: true }]);
  });

  it('does not believe followers that have not yet noticed the loss of their leader', () => {
    const watched = led().fails(3, 'timeout').wait(9_000).says(1, 'follower');
    expect([hasQuorum(watched.view.verdict), watched.view.failovers]).toEqual([null, []]);
    const { view } = watched.fails(1, 'not-serving').fails(2, 'not-serving');
    expect([view.verdict.kind, hasQuorum(view.verdict)]).toEqual(['electing', false]);
    expect(view.failovers).toMatchObject([{ fromLeader: 3, gapSinceMs: view.members[2]?.failure?.sinceMs }]);
  });

  it('reports no outage if the followers outlast the silence of their leader', () => {
    const watched = led().fails(3, 'refused').wait(6_000).says(1, 'follower').says(2, 'follower');
    const { view } = watched.wait(6_000).says(1, 'follower');
    expect(view.verdict.kind).toBe('leaderUnseen');
    expect(view.failovers).toEqual([]);
  });
});

describe('groups and weights', () => {
  it('forbids stopping the member that has most of the weight, and lets it serve alone', () => {
    const watched = new Watched(WEIGHTS, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');
    expect([marginOf(watched.view.verdict), watched.stops]).toEqual([
      0,
      ['quorumLost', 'safe', 'newElection'],
    ]);
    const { members, cuts } = watched.view;
    expect(consequenceOf({ members, cuts, leader: 3 }, { action: 'kill', member: 1 }).outcome).toBe(
      'quorumLost',
    );
    watched.fails(2, 'refused').fails(3, 'refused').says(1, 'leader', zxidIn(2));
    expect(watched.view.verdict).toMatchObject({ kind: 'led', leader: 1, inStep: 1, needed: 1 });
  });

  it('needs a majority of the groups, not of the voters', () => {
    const watched = new Watched(GROUPS, [1, 2, 3, 4, 5]).says(5, 'leader').says(4, 'follower');
    for (const id of [1, 2, 3]) watched.fails(id, 'refused');
    expect(watched.view.verdict.kind).toBe('led');
    for (const id of [4, 5]) watched.fails(id, 'refused');
    for (const id of [1, 2, 3]) watched.fails(id, 'not-serving');
    expect(watched.view.verdict.kind).toBe('noQuorum');
  });
});

describe('a ClickHouse Keeper that says "Mode: standalone"', () => {
  const cluster = (seats: readonly Seat[] | null): Watched =>
    new Watched(seats, [1, 2, 3, 4])
      .says(4, 'standalone', 9, KEEPER)
      .says(1, 'leader', 9, KEEPER)
      .says(2, 'follower', 9, KEEPER)
      .says(3, 'follower', 9, KEEPER);

  it('is an observer beside a leader, with and without the configuration', () => {
    for (const seats of [null, [...THREE, { role: 'observer' as const }]]) {
      const { view } = cluster(seats).says(4, 'standalone', 10, KEEPER);
      expect([view.verdict.kind, view.members[3]?.mode, view.failovers]).toEqual(['led', 'observer', []]);
    }
  });

  it('proves a leader if it is an observer and the only observed member', () => {
    const { view } = new Watched([...THREE, { role: 'observer' }], [4]).says(4, 'standalone', 9, KEEPER);
    expect(view.verdict.kind).toBe('leaderUnseen');
  });

  it('has no quorum if it is a leader whose followers do not answer', () => {
    const watched = new Watched(THREE, [1, 2, 3]).fails(2, 'refused').fails(3, 'refused');
    expect(watched.says(1, 'standalone', 9, KEEPER).view.verdict.kind).toBe('noQuorum');
  });

  it('is standalone if the configuration names no other', () => {
    expect(new Watched([{}], [1]).says(1, 'standalone', 9, KEEPER).view.verdict.kind).toBe('standalone');
  });
});

describe('members that are not reachable from here', () => {
  const led = (): Watched =>
    new Watched(THREE, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');
  const blind = (): Watched => led().fails(3, 'timeout').fails(1, 'timeout').fails(2, 'timeout').wait(40_000);

  it('leave a span that was not observed, and no failover, if the epoch stays', () => {
    const watched = blind();
    expect(watched.view.members.map(stateOf)).toEqual(['unknown', 'unknown', 'unknown']);
    const { view } = watched.says(3, 'leader', zxidIn(1, 90));
    expect(view).toMatchObject({ failovers: [], unobserved: [{ hadElection: false, hadWrites: true }] });
  });

  it('leave an unobserved election if the epoch rises, whose leader is added when it answers', () => {
    const watched = blind().says(1, 'follower', zxidIn(2));
    const record = { isUnobserved: true, fromLeader: 3, toEpoch: 2, toLeader: null, gapMs: null };
    expect(watched.view).toMatchObject({ failovers: [record], unobserved: [{ hadElection: true }] });
    expect(watched.says(2, 'leader', zxidIn(2)).view.failovers).toMatchObject([{ toLeader: 2 }]);
  });

  it.each([
    [1, 'down'],
    [2, 'unknown'],
  ])('are, if the leader counts %i followers and one answers, %s', (followersInSync, state) => {
    const watched = led().fails(1, 'timeout').wait(2_000);
    watched.says(3, 'leader', zxidIn(1), { figures: { atMs: 2_000, followersInSync } });
    expect(watched.wait(6_000).says(2, 'follower').view.members.map(stateOf)).toEqual([state, 'up', 'up']);
  });

  it('include those that refuse us while the writes that need them go on', () => {
    const watched = led().fails(1, 'refused').fails(2, 'refused');
    const { view } = watched
      .wait(1_000)
      .says(3, 'leader')
      .says(3, 'leader', zxidIn(1, 2))
      .says(3, 'leader', zxidIn(1, 2));
    expect([view.verdict.kind, ...view.members.map(stateOf)]).toEqual(['led', 'unknown', 'unknown', 'up']);
    expect(view.failovers).toEqual([]);
  });
});

it('divides the lane of a polled member into phases by the durations that it publishes', () => {
  const watched = new Watched(THREE, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');
  watched.fails(3, 'refused').fails(1, 'not-serving').fails(2, 'not-serving').wait(300);
  const figures = { electionMs: 200, unavailableMs: 300, syncMs: 40 };
  watched.says(2, 'leader', zxidIn(2)).says(1, 'follower').fold(1, { type: 'electionMeasured', figures });
  expect(watched.view.failovers[0]?.lanes[0]).toMatchObject({
    figures,
    bands: [
      { phase: 'broadcast', fromTMs: 0 },
      { phase: 'election', fromTMs: 50 },
      { phase: 'discovery', fromTMs: 400 },
      { phase: 'synchronization', fromTMs: 460 },
      { phase: 'broadcast', fromTMs: 500 },
    ],
  });
});

describe('a member that is not reachable from here', () => {
  const led = (): Watched =>
    new Watched(THREE, [1, 2, 3]).says(1, 'leader').says(2, 'follower').says(3, 'follower');

  it('is counted by the leader only according to a count from long after it fell silent', () => {
    const watched = led().fails(3, 'timeout').wait(60_000);
    const isCounted = (atMs: number, followersInSync: number): boolean =>
      watched.says(1, 'leader', zxidIn(1), { figures: { atMs, followersInSync } }).view.members[2]?.condition
        .reason === 'countedByLeader';
    expect([isCounted(0, 2), isCounted(9_000, 2), isCounted(30_000, 2), isCounted(54_000, 1)]).toEqual([
      false,
      false,
      true,
      false,
    ]);
  });

  it('dates the outage by its forwarded port if it led, and its followers elect at once', () => {
    const closed = {
      type: 'statusUnavailable',
      kind: 'unreachable',
      sinceAtMs: 60_400,
      reason: { code: 'nothingListens', at: 'localhost:2181' },
    } as const;
    const watched = led().wait(60_000).says(1, 'leader').fold(1, closed);
    expect(watched.view.failovers).toEqual([]);
    watched
      .fails(2, 'not-serving')
      .fails(3, 'not-serving')
      .fold(1, closed)
      .says(2, 'leader', zxidIn(2, 0))
      .says(3, 'follower');
    expect(watched.view.failovers[0]?.gapBoundsMs?.max).toBeLessThan(1_000);
  });
});

describe('a follower whose zxid enters the epoch of a leader that is already lost', () => {
  const cases = [1, 2].flatMap((epoch) => ['poll', 'session'].map((by) => ({ epoch, by })));

  it.each(cases)('does not end the failover, from epoch $epoch by $by', ({ epoch, by }) => {
    const watched = new Watched(THREE, [1, 2, 3]).says(3, 'leader', zxidIn(3, 0));
    for (const id of [1, 2]) watched.says(id, 'follower', zxidIn(epoch));
    watched.fails(3, 'refused');
    for (const id of [1, 2]) {
      if (by === 'poll') watched.says(id, 'follower', zxidIn(3));
      else watched.fold(id, { type: 'zxidSeen', zxid: zxidIn(3) });
    }
    for (const id of [1, 2]) watched.fails(id, 'not-serving');
    watched.says(2, 'leader', zxidIn(4, 0)).says(1, 'follower', zxidIn(3));
    expect(watched.view.failovers).toMatchObject([{ fromLeader: 3, toLeader: 2, toEpoch: 4 }]);
  });
});
