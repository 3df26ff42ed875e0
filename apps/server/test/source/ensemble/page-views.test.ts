import type { EnsembleView } from '@vivarium/timeline';
import { assert, describe, expect, it } from 'vitest';
import { EPOCH, Timeline } from '../../../../../packages/timeline/test/timeline.ts';
import { THREE, Watched, zxidIn } from '../../../../../packages/timeline/test/watched.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';

function modelOf({ view }: { readonly view: EnsembleView }): EnsembleViewModel {
  const model = new EnsembleViewModel({ label: 'test', embedded: false, pollIntervalMs: 250 }, 0);
  model.update(view);
  return model;
}

const led = (): Watched =>
  new Watched(THREE, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');
const electing = (): Timeline => Timeline.serving().thread(200, 3, 'killed').look(210, 1, 7);

describe('a failover as the page gets it', () => {
  it.each([
    [1, 2],
    [2, 1],
  ])('has the old and the new leader, epoch and times if zk-%i wins', (toLeader, follower) => {
    const timeline = electing().establish(290, 2, toLeader, [follower]).ack(325, 310);
    expect(modelOf(timeline).view().failovers).toEqual([
      {
        id: 1,
        cause: {
          kind: 'killed',
          member: 3,
          text: 'killed',
          absent: [{ member: 3, state: 'down', reason: 'killed', tMs: 0 }],
        },
        state: 'ended',
        startedAtMs: 1_000_200,
        endedAtMs: 1_000_325,
        fromEpoch: 1,
        toEpoch: 2,
        fromLeader: 3,
        toLeader,
        members: [1, 2, 3, 4].map((id) => ({ id, name: `zk-${id}` })),
        round: 7,
        electionMs: 80,
        gapMs: 125,
        gapSinceMs: 1_000_200,
        gapBy: 'canary',
        marks: timeline.last?.marks.length,
      },
    ]);
  });

  it('has the bounds of a polled outage', () => {
    const watched = led().fails(3, 'refused').fails(1, 'not-serving').says(2, 'leader', zxidIn(2));
    expect(modelOf(watched.says(1, 'follower')).view().failovers).toMatchObject([
      { gapMs: 100, gapBoundsMs: { min: 0, max: 100 } },
    ]);
  });

  it('says if the election was not observed', () => {
    const watched = led().fails(3, 'timeout').fails(1, 'timeout').fails(2, 'timeout').wait(40_000);
    expect(modelOf(watched.says(2, 'leader', zxidIn(2))).view()).toMatchObject({
      failovers: [{ isUnobserved: true, gapMs: null }],
      standing: { unobserved: [{ hadElection: true }] },
    });
  });

  it('is found by its id, with each vote and the vote that it was compared with', () => {
    const [own, other] = [1, 2].map((leader) => ({ leader, zxid: EPOCH + leader, peerEpoch: 5 }));
    assert(own && other);
    const model = modelOf(
      electing()
        .at(211, 1, { type: 'voteSent', to: 2, round: 7, vote: own })
        .at(212, 1, { type: 'voteReceived', from: 2, round: 7, state: 'looking', vote: other }),
    );
    const against = { leader: 1, zxid: '0x100000001', epoch: 5 };
    expect(model.failover(1)?.marks.slice(-2)).toMatchObject([
      { vote: against },
      { vote: { leader: 2, zxid: '0x100000002', epoch: 5 }, against },
    ]);
    expect(model.view().members[0]?.vote).toEqual({ ...against, round: 7 });
    expect(model.failover(2)).toBeNull();
  });

  it('is sent while it runs and when it ends, each mark once, and counts as one election', () => {
    const timeline = electing();
    const model = modelOf(timeline);
    const sent = model.changes();
    expect(model.elections).toBe(0);
    model.update(timeline.establish(290, 2, 2, [1]).view);
    sent.push(...model.changes());
    model.update(timeline.ack(325, 310).view);
    sent.push(...model.changes());
    expect(sent.filter(({ kind }) => kind === 'standing' || kind === 'failover')).toMatchObject([
      { standing: { leader: null, epoch: 1, gapSinceMs: 1_000_200 } },
      { failover: { state: 'running', toLeader: null } },
      { standing: { leader: 2, epoch: 2, gapSinceMs: 1_000_200 } },
      { failover: { state: 'running', toLeader: 2 } },
      { standing: { gapSinceMs: null } },
      { failover: { state: 'ended' } },
    ]);
    expect(sent.flatMap((each) => (each.kind === 'failoverMarks' ? each.marks : []))).toEqual(
      timeline.last?.marks,
    );
    expect(model.elections).toBe(1);
  });
});

describe('a member as the page gets it', () => {
  it.each(['follower', 'observer', 'read-only'] as const)('has the mode %s and its own figures', (mode) => {
    const counts = { connections: 2, sessions: 3, outstanding: 4, nodeCount: 5, received: 6, sent: 7 };
    const figures = { ...counts, uptimeMs: 8, answerMs: 9.25 };
    const [member] = modelOf(led().says(1, mode, zxidIn(1), figures)).view().members;
    expect(member).toMatchObject({ ...figures, mode, name: 'zk1', address: 'zk1:2181', server: 1, epoch: 1 });
  });

  it.each([
    ['refused', 'down'],
    ['timeout', 'unreachable'],
    ['not-serving', 'notServing'],
  ] as const)('is, after the failure %s, %s', (kind, state) => {
    const [member] = modelOf(led().fails(1, kind)).view().members;
    expect(member?.condition.state).toBe(state);
  });

  it('is sent again with its lag when only the leader has changed, and has no lag without a leader', () => {
    const watched = led();
    const model = modelOf(watched);
    const lagsAfter = ({ view }: Watched) => {
      model.update(view);
      return model.changes().flatMap((each) => (each.kind === 'member' ? [each.member.lagTxns] : []));
    };
    expect(lagsAfter(watched)).toEqual([0, 0, 0]);
    expect(lagsAfter(watched.says(3, 'leader', zxidIn(1, 9)))).toEqual([8, 8, 0]);
    expect(lagsAfter(watched.fails(3, 'refused'))).toEqual([null, null, null]);
  });

  it('is isolated only if all its links are cut', () => {
    const cuts = [2, 3, 4].map((b) => ({ a: 1, b }));
    const view = modelOf(
      Timeline.serving().at(200, 1, { type: 'linksChanged', cuts, cause: 'isolate' }),
    ).view();
    expect(view.members.map(({ isolated }) => isolated)).toEqual([true, false, false, false]);
    expect(view.standing.cuts).toEqual(cuts);
  });
});
