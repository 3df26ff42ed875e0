import { describe, expect, it } from 'vitest';
import { type EventBody, electionMsOf, FAILOVER_MARKS_MAX, FAILOVERS_KEPT, type Mode } from '../src/index.ts';
import { EPOCH, Timeline } from './timeline.ts';

describe('the verdict on an ensemble with an event feed', () => {
  it('counts voters in sync, but not observers', () => {
    expect(Timeline.serving().view.verdict).toMatchObject({
      kind: 'led',
      leader: 3,
      inStep: 3,
      voters: 3,
      needed: 2,
    });
    expect(Timeline.serving().thread(200, 4, 'killed').view.verdict).toMatchObject({
      kind: 'led',
      inStep: 3,
    });
  });

  it('reports a lost quorum when the second of three voters stops, even before the leader notices', () => {
    const timeline = Timeline.serving().thread(200, 1, 'killed').thread(210, 2, 'paused');
    expect(timeline.view.members[2]?.mode).toBe('leader');
    expect(timeline.view.verdict).toMatchObject({ kind: 'noQuorum', answering: 1, needed: 2 });
  });

  it('ignores a leader that is isolated from its quorum', () => {
    const cuts = [1, 2, 4].map((other) => ({ a: Math.min(other, 3), b: Math.max(other, 3) }));
    const timeline = Timeline.serving().at(200, 3, { type: 'linksChanged', cuts, cause: 'isolate' });
    expect(timeline.view.verdict).toMatchObject({ kind: 'electing', answering: 3 });
    expect(timeline.last?.cause).toMatchObject({ kind: 'isolated', member: 3 });
  });

  it('names the leader of the latest epoch while the previous one still considers itself leader', () => {
    const timeline = Timeline.serving()
      .establish(200, 2, 2, [1])
      .at(210, 3, { type: 'linksChanged', cuts: [], cause: 'rejoin' });
    expect(timeline.view.members.map(({ mode }) => mode)).toEqual([
      'follower',
      'leader',
      'leader',
      'observer',
    ]);
    expect(timeline.view.verdict).toMatchObject({ kind: 'led', leader: 2 });
    expect(timeline.view.gap).toBeNull();
  });

  it.each<[string, EventBody]>([
    ['electing', { type: 'electionStarted', round: 2, reason: { code: 'quoted', text: '' } }],
    ['syncing', { type: 'elected', round: 2, vote: { leader: 3, zxid: EPOCH, peerEpoch: 1 }, by: 'joined' }],
  ])('does not count a follower that is %s as in sync', (reason, event) => {
    const { members, verdict } = Timeline.serving().at(200, 1, event).view;
    expect([members[0]?.condition, verdict]).toMatchObject([{ state: 'notServing', reason }, { inStep: 2 }]);
  });

  it('does not count a follower as in sync while its leader sends it a snapshot', () => {
    const timeline = Timeline.serving().look(200, 1, 2).mode(210, 1, 'follower');
    const { members, verdict } = timeline.at(220, 3, {
      type: 'learnerSyncing',
      learner: 1,
      how: 'snap',
      txns: 0,
    }).view;
    expect([members[0]?.condition.reason, verdict]).toMatchObject(['syncing', { inStep: 2 }]);
  });

  it('keeps a member killed whatever a poll reports, and then shows it as starting', () => {
    const timeline = Timeline.serving().thread(200, 1, 'killed');
    timeline.at(210, 1, {
      type: 'statusUnavailable',
      kind: 'timeout',
      reason: { code: 'quoted', text: '' },
    });
    expect(timeline.view.members[0]).toMatchObject({ connections: 0, failure: { kind: 'killed' } });
    expect(timeline.thread(300, 1, 'starting').view.members[0]?.condition.reason).toBe('starting');
  });

  it('prefers a member’s own event to the result of an earlier poll', () => {
    const timeline = Timeline.serving();
    const late = { ...timeline.view.members[2], mode: 'leader' } as never;
    timeline.look(200, 3, 2).at(201, 3, { type: 'statusPolled', status: late });
    expect(timeline.view.members[2]?.mode).toBe('looking');
    timeline.thread(210, 3, 'killed').at(211, 3, { type: 'statusPolled', status: late });
    expect(timeline.view.members[2]?.failure).toMatchObject({ kind: 'killed' });
  });
});

describe('a recorded failover', () => {
  const failover = () =>
    Timeline.serving()
      .commit(190, 3, EPOCH + 1)
      .thread(200, 3, 'killed')
      .look(207, 2, 2)
      .at(207, 2, { type: 'voteSent', to: 1, round: 2, vote: { leader: 2, zxid: EPOCH + 1, peerEpoch: 1 } })
      .look(208, 1, 2)
      .at(208, 1, { type: 'voteSent', to: 2, round: 2, vote: { leader: 1, zxid: EPOCH + 1, peerEpoch: 1 } })
      .at(209, 1, {
        type: 'voteReceived',
        from: 2,
        round: 2,
        state: 'looking',
        vote: { leader: 2, zxid: EPOCH + 1, peerEpoch: 1 },
      })
      .look(209, 4, 2)
      .establish(290, 2, 2, [1], [4]);

  it('lasts from the fault to the first acknowledged write, and contains both times', () => {
    const timeline = failover();
    expect(timeline.last).toMatchObject({ state: 'running', gapMs: null });
    expect(timeline.view.gap).toEqual({ sinceMs: 1_000_200, sinceAtMs: 200 });
    timeline.ack(325, 310);
    expect(timeline.view.gap).toBeNull();
    expect(timeline.last).toMatchObject({
      state: 'ended',
      cause: { kind: 'killed', member: 3 },
      startedMs: 1_000_200,
      fromEpoch: 1,
      toEpoch: 2,
      fromLeader: 3,
      toLeader: 2,
      round: 2,
      gapMs: 125,
      gapBy: 'canary',
    });
    expect(timeline.last && electionMsOf(timeline.last)).toBe(83);
  });

  it('contains each vote with the comparison that decided it', () => {
    const marks = failover().last?.marks ?? [];
    expect(marks.map(({ n }) => n)).toEqual(marks.map((_, at) => at));
    expect(marks.find(({ kind }) => kind === 'voteReceived')).toMatchObject({
      tMs: 9,
      member: 1,
      from: 2,
      sentTMs: 7,
      vote: { leader: 2 },
      against: { leader: 1 },
      by: 'sid',
      won: true,
    });
  });

  it('contains the phases of each member without gaps', () => {
    const { lanes = [] } = failover().ack(325, 310).last ?? {};
    expect(lanes.map(({ name }) => name)).toEqual(['zk-1', 'zk-2', 'zk-3', 'zk-4']);
    for (const { bands } of lanes) {
      for (const [at, band] of bands.entries())
        expect(band.fromTMs).toBe(at === 0 ? 0 : bands[at - 1]?.toTMs);
      expect(bands.at(-1)?.toTMs).toBeNull();
    }
    expect(lanes[2]?.bands.map(({ phase }) => phase)).toEqual(['broadcast', 'down']);
    expect(lanes[1]?.bands.map(({ phase }) => phase)).toEqual(['broadcast', 'election', 'broadcast']);
  });

  it('moves the start of the gap if a commit of the old epoch is reported late', () => {
    const timeline = Timeline.serving()
      .thread(200, 3, 'killed')
      .commit(203, 1, EPOCH + 2)
      .look(207, 1, 2);
    expect(timeline.view.gap?.sinceAtMs).toBe(203);
    timeline
      .look(207, 2, 2)
      .establish(278, 2, 1, [2])
      .commit(280, 1, 2 * EPOCH + 1);
    expect(timeline.view.gap).toBeNull();
    expect(timeline.last).toMatchObject({ gapMs: 77, gapBy: 'commit' });
  });

  it('does not end with entries that a member applies from its log before it follows the new leader', () => {
    const timeline = Timeline.serving()
      .thread(200, 3, 'killed')
      .look(210, 2, 2)
      .commit(260, 2, EPOCH + 9);
    expect(timeline.view.gap?.sinceAtMs).toBe(200);
  });

  it('keeps the time of a failure that the member reported itself, whatever a poll reports', () => {
    const timeline = Timeline.serving().thread(200, 3, 'killed').look(210, 2, 2);
    const since = { sinceAtMs: 50, resolutionMs: 10 };
    timeline.at(
      300,
      3,
      { type: 'statusUnavailable', kind: 'refused', reason: { code: 'quoted', text: 'nothing listens' } },
      since,
    );
    expect(timeline.view.gap?.sinceAtMs).toBe(200);
  });

  it('ends with an acknowledged write under the next leader, not with one of the leader that is being killed', () => {
    expect(Timeline.serving().thread(200, 3, 'killed').ack(205, 199).view.gap?.sinceAtMs).toBe(205);
    const timeline = Timeline.serving().thread(200, 3, 'killed').ack(215, 210);
    expect(timeline.view.gap?.sinceAtMs).toBe(200);
    expect(timeline.establish(280, 2, 1, [2]).ack(290, 280).view.gap).toBeNull();
  });

  it('contains the expiry of a session once, although every member reports it', () => {
    const timeline = Timeline.serving().thread(200, 3, 'killed');
    for (const session of ['0x5', '0x6'])
      for (const member of [1, 2, 4])
        timeline.at(210, member, { type: 'sessionClosed', session, cause: 'expired' });
    const expired = timeline.last?.marks.flatMap((mark) =>
      mark.kind === 'sessionExpired' ? [mark.session] : [],
    );
    expect(expired).toEqual(['0x5', '0x6']);
  });

  it('contains a gap but no election if the leader was only paused', () => {
    const timeline = Timeline.serving().thread(200, 3, 'paused');
    expect(timeline.view.gap?.sinceAtMs).toBe(200);
    timeline.thread(5_200, 3, 'running').ack(5_204, 1_000);
    expect(timeline.last).toMatchObject({ state: 'ended', gapMs: 5_004, establishedTMs: null, toLeader: 3 });
    expect(timeline.last && electionMsOf(timeline.last)).toBeNull();
  });

  it.each(['not-serving', 'refused', 'unreachable'] as const)(
    'is not created by a poll that fails as "%s" during the election and is reported after it',
    (kind) => {
      const timeline = Timeline.serving();
      const before = timeline.view;
      const polled = { reason: { code: 'statusPoll' } } as const;
      timeline.at(150, 3, { type: 'modeChanged', mode: 'looking', ...polled });
      timeline.at(150, 3, { type: 'statusUnavailable', kind, reason: { code: 'quoted', text: kind } });
      expect(timeline.view).toBe(before);
    },
  );

  it('shows once when an embedded member began to serve, although a poll reports it again', () => {
    const timeline = Timeline.serving().thread(200, 3, 'killed').look(201, 1, 2).look(202, 2, 2);
    timeline.establish(250, 2, 2, [1], [4]);
    timeline.at(300, 2, { type: 'modeChanged', mode: 'leader', reason: { code: 'statusPoll' } });
    const marks = timeline.view.failovers.at(-1)?.marks ?? [];
    expect(marks.filter(({ kind, member }) => kind === 'serving' && member === 2)).toMatchObject([
      { tMs: 50 },
    ]);
  });

  it('has the highest round and the first establishment of the epoch, whatever a late member reports', () => {
    const timeline = Timeline.serving().thread(200, 3, 'killed').look(207, 2, 3).look(208, 1, 2);
    timeline.establish(290, 2, 2, [1]).at(400, 4, { type: 'epochEstablished', epoch: 2 });
    expect([timeline.last?.round, timeline.last && electionMsOf(timeline.last)]).toEqual([3, 83]);
  });

  it('names the leader that was lost, not the follower that noticed it', () => {
    const { last } = Timeline.serving().look(200, 1, 2).look(201, 2, 2);
    expect(last?.cause).toMatchObject({ kind: 'leaderLost', member: 3 });
  });

  it('does not say that somebody killed a leader whose thread has failed', () => {
    const reason = { code: 'quoted', text: 'out of memory' } as const;
    const failed = { state: 'killed', untilMs: null, cause: 'failed', detail: reason.text, reason } as const;
    const { last } = Timeline.serving().at(200, 3, { type: 'threadChanged', ...failed });
    expect(last?.cause).toMatchObject({ kind: 'leaderLost', member: 3, text: reason.text });
  });

  it('is not created when only a follower stops', () => {
    const timeline = Timeline.serving();
    const before = timeline.view.failovers.length;
    timeline.thread(200, 1, 'killed').thread(300, 1, 'starting').thread(310, 1, 'running').look(311, 1, 2);
    expect(timeline.view.failovers).toHaveLength(before);
    expect(timeline.view.gap).toBeNull();
  });

  it('continues while there is no quorum, and ends when writes work again', () => {
    const timeline = Timeline.serving().thread(200, 1, 'killed').thread(300, 3, 'killed').look(310, 2, 2);
    expect(timeline.view.verdict).toMatchObject({ kind: 'noQuorum', answering: 1 });
    timeline
      .thread(9_000, 3, 'starting')
      .thread(9_100, 3, 'running')
      .establish(9_300, 2, 3, [2], [4])
      .ack(9_310, 9_305);
    expect(timeline.last).toMatchObject({ gapMs: 9_010, toLeader: 3, state: 'ended' });
  });

  it('is limited in number and in marks', () => {
    const timeline = Timeline.serving();
    for (let epoch = 2; epoch < FAILOVERS_KEPT + 8; epoch += 1) {
      const atMs = epoch * 1_000;
      timeline
        .thread(atMs, 3, 'killed')
        .thread(atMs + 1, 3, 'starting')
        .thread(atMs + 2, 3, 'running');
      timeline.establish(atMs + 100, epoch, 3, [1, 2], [4]).ack(atMs + 200, atMs + 150);
    }
    expect(timeline.view.failovers).toHaveLength(FAILOVERS_KEPT);
    const ids = timeline.view.failovers.map(({ id }) => id);
    expect(ids).toEqual(ids.map((_, at) => (ids[0] ?? 0) + at));
    timeline.thread(90_000, 3, 'killed');
    const vote = { leader: 2, zxid: 0, peerEpoch: 0 };
    for (let sent = 0; sent < FAILOVER_MARKS_MAX + 10; sent += 1) {
      timeline.at(90_001, 2, { type: 'voteSent', to: 1, round: 9, vote });
    }
    expect(timeline.last?.marks).toHaveLength(FAILOVER_MARKS_MAX);
    expect(timeline.last?.markCount).toBe(FAILOVER_MARKS_MAX + 12);
  });

  it('can be stored as JSON', () => {
    const { view } = failover().ack(325, 310);
    expect(JSON.parse(JSON.stringify(view))).toEqual(view);
  });
});

describe('members that are only polled', () => {
  const polled = (mode: Mode): EventBody => ({
    type: 'statusPolled',
    status: {
      version: '3.8.0',
      mode,
      zxid: EPOCH,
      latencyMs: { min: 0, avg: 0, max: 0 },
      received: 0,
      sent: 0,
      connections: 1,
      outstanding: 0,
      nodeCount: 5,
    },
  });
  const gone: EventBody = {
    type: 'statusUnavailable',
    kind: 'refused',
    reason: { code: 'quoted', text: 'nothing listens' },
  };

  it('have failovers that begin at the estimated time of the failure, by both clocks', () => {
    const timeline = new Timeline();
    timeline.at(0, 1, polled('follower')).at(0, 2, polled('follower')).at(0, 3, polled('leader'));
    timeline.at(1_000, 3, gone, { sinceAtMs: 900, resolutionMs: 100 });
    expect(timeline.last).toMatchObject({ startedMs: 1_000_900, startedAtMs: 900 });
  });

  it('have failovers with the resolution of the poll', () => {
    const timeline = new Timeline();
    timeline.at(0, 1, polled('follower')).at(0, 2, polled('follower')).at(0, 3, polled('leader'));
    expect(timeline.view.failovers).toEqual([]);
    expect(timeline.view.epoch).toBe(1);
    timeline.at(1_000, 3, gone);
    expect(timeline.last).toMatchObject({ state: 'running', cause: { kind: 'leaderLost', member: 3 } });
    timeline.at(2_000, 2, polled('leader'));
    expect(timeline.last).toMatchObject({
      state: 'ended',
      fromLeader: 3,
      toLeader: 2,
      gapMs: 1_000,
      gapBy: 'poll',
    });
  });
});

describe.each([
  { how: 'the process was stopped', hasSlept: false, wokeAtMs: 61_000 },
  { how: 'the machine slept', hasSlept: true, wokeAtMs: 1_000 },
])('the record of an election after $how for 60 s', ({ hasSlept, wokeAtMs }) => {
  /** Applies the suspension, which began at 1,000 ms. */
  function wake(timeline: Timeline): Timeline {
    timeline.sleptMs = hasSlept ? 60_000 : 0;
    return timeline.at(wokeAtMs, 0, { type: 'suspended', forMs: 60_000, hasSlept });
  }
  const elect = (timeline: Timeline, atMs: number, epoch: number): Timeline =>
    timeline
      .look(atMs, 3, epoch)
      .establish(atMs + 300, epoch, 3, [1, 2], [4])
      .commit(atMs + 347, 3, epoch * EPOCH + 1);

  it('names the suspension as its cause, and its gap includes it', () => {
    const timeline = elect(wake(Timeline.serving()), wokeAtMs + 10, 2);
    expect(timeline.last).toMatchObject({
      cause: { kind: 'suspended', member: null, text: 'Vivarium did not run for 60 s' },
      gapSinceMs: 1_001_000,
      gapMs: 60_357,
    });
    expect(elect(timeline, wokeAtMs + 1_000, 3).last).toMatchObject({
      cause: { kind: 'leaderLost' },
      gapMs: 347,
    });
  });

  it('keeps its own cause if it began before, and its gap includes the suspension', () => {
    const timeline = wake(Timeline.serving().thread(900, 3, 'killed'));
    timeline.establish(wokeAtMs + 100, 2, 2, [1], [4]).commit(wokeAtMs + 200, 2, 2 * EPOCH + 1);
    expect(timeline.last).toMatchObject({
      cause: { kind: 'killed' },
      suspension: { forMs: 60_000 },
      gapMs: 60_300,
    });
  });

  it('does not blame the suspension for a later loss, or for a kill', () => {
    const later = elect(wake(Timeline.serving()), wokeAtMs + 20_000, 2);
    expect(later.last).toMatchObject({ cause: { kind: 'leaderLost' }, gapMs: 347 });
    expect(wake(Timeline.serving()).thread(wokeAtMs + 10, 3, 'killed').last?.cause.kind).toBe('killed');
  });
});
