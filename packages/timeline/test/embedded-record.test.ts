import { describe, expect, it } from 'vitest';
import type { EventBody } from '../src/index.ts';
import { EPOCH, Timeline } from './timeline.ts';

const caused = { reason: { code: 'quoted', text: 'why' } } as const;
const vote = { leader: 2, zxid: EPOCH, peerEpoch: 1 };
const thread = { type: 'threadChanged', untilMs: null, reason: caused.reason } as const;
const cuts = [1, 2].map((a) => ({ a, b: 3 }));
const electing = (): Timeline => Timeline.serving().thread(200, 3, 'killed').look(210, 1, 2).look(210, 2, 2);

describe('the record of a failover of embedded members', () => {
  it.each<[string, number, EventBody]>([
    ['killed', 3, { ...thread, state: 'killed', cause: 'asked' }],
    ['restarted', 3, { ...thread, state: 'killed', cause: 'restart' }],
    ['paused', 3, { ...thread, state: 'paused', cause: 'asked' }],
    ['isolated', 3, { type: 'linksChanged', cuts, cause: 'isolate' }],
    ['linkCut', 0, { type: 'linksChanged', cuts, cause: 'cut' }],
    ['leaderLost', 3, { type: 'diskFailed', ...caused }],
    ['handedOver', 3, { type: 'modeChanged', mode: 'looking', reason: { code: 'handedOver', leader: 2 } }],
  ])('has the cause %s', (kind, member, body) => {
    expect(Timeline.serving().at(200, member, body).last?.cause).toMatchObject({
      kind,
      member: member || null,
    });
  });

  it('does not doubt a member because of a poll that failed before it started', () => {
    const timeline = new Timeline();
    timeline.at(0, 3, { type: 'statusUnavailable', kind: 'timeout', ...caused });
    for (const id of [1, 2, 3]) timeline.thread(0, id, 'starting').thread(10, id, 'running');
    expect(timeline.look(20, 1, 1).establish(100, 1, 3, [1, 2]).view.round).toBeUndefined();
  });

  it.each(['refused', 'unreachable', 'timeout'] as const)(
    'never shows a running member as down because a poll ends as %s',
    (kind) => {
      for (const timeline of [Timeline.serving().thread(200, 3, 'killed'), electing()]) {
        timeline.at(220, 1, { type: 'statusUnavailable', kind, ...caused }).look(230, 1, 3);
        const { last } = timeline.establish(290, 2, 2, [1]);
        expect(last?.lanes[0]?.bands.map(({ state }) => state)).not.toContain('down');
        if (kind !== 'timeout') expect(last?.cause.members).toBeUndefined();
      }
    },
  );

  it('has no outage for the first election', () => {
    const timeline = new Timeline();
    for (const id of [1, 2, 3]) timeline.thread(0, id, 'starting').thread(10, id, 'running');
    expect(timeline.look(20, 1, 1).establish(100, 1, 3, [1, 2]).view.failovers).toMatchObject([
      { cause: { kind: 'started' }, state: 'ended', fromLeader: null, toLeader: 3, gapMs: null },
    ]);
  });

  it.each<[string, EventBody, object]>([
    ['looking', { type: 'electionStarted', round: 5, ...caused }, { round: 5, reason: caused.reason }],
    ['elected', { type: 'elected', round: 5, vote, by: 'round' }, { leader: 2, round: 5 }],
    ['epochProposed', { type: 'epochProposed', epoch: 2, by: [1, 2, 4] }, { epoch: 2, voters: [1, 2] }],
    ['epochAccepted', { type: 'epochAccepted', epoch: 2 }, { epoch: 2 }],
    ['syncing', { type: 'learnerSyncing', learner: 4, how: 'diff', txns: 7 }, { learner: 4, txns: 7 }],
    ['synced', { type: 'learnerSynced', learner: 4 }, { learner: 4 }],
    ['learnerLost', { type: 'learnerLost', learner: 4, ...caused }, { learner: 4 }],
    ['established', { type: 'epochEstablished', epoch: 2 }, { epoch: 2 }],
    ['link', { type: 'linksChanged', cuts: [{ a: 1, b: 4 }], cause: 'isolate' }, { to: 4, state: 'cut' }],
    [
      'sessionBack',
      { type: 'sessionOpened', session: '0x9', timeoutMs: 1, address: '', cause: 'reattached' },
      { session: '0x9' },
    ],
  ])('has a mark %s', (kind, body, facts) => {
    expect(electing().at(250, 1, body).last?.marks.at(-1)).toMatchObject({
      kind,
      member: 1,
      tMs: 50,
      ...facts,
    });
  });

  it.each([0, 1, 2, 3, 4])(
    'names both ends of each cut and healed link in an event about member %i',
    (about) => {
      const cuts = [1, 2, 3].flatMap((a) => [2, 3, 4].filter((b) => b > a).map((b) => ({ a, b })));
      const { last } = electing()
        .at(250, about, { type: 'linksChanged', cuts, cause: 'cut' })
        .at(260, about, { type: 'linksChanged', cuts: [], cause: 'heal' });
      const ends = last?.marks.flatMap((mark) =>
        mark.kind === 'link' ? [[mark.member, mark.to].sort()] : [],
      );
      expect(ends).toEqual([...cuts, ...cuts].map(({ a, b }) => [a, b]));
    },
  );

  it('follows a member through the phases of Zab', () => {
    const { last } = electing()
      .at(230, 1, { type: 'elected', round: 4, vote, by: 'round' })
      .at(250, 2, { type: 'learnerSyncing', learner: 1, how: 'diff', txns: 1 })
      .establish(290, 2, 2, [1]);
    expect(last?.round).toBe(4);
    expect(last?.lanes[0]?.bands.map(({ phase, fromTMs }) => `${fromTMs} ${phase}`)).toEqual([
      '0 broadcast',
      '10 election',
      '30 discovery',
      '50 synchronization',
      '90 broadcast',
    ]);
  });

  it('has an exact outage that ends with the first commit', () => {
    const { last } = electing()
      .establish(290, 2, 2, [1])
      .commit(300, 2, 2 * EPOCH + 1);
    expect(last).toMatchObject({ gapMs: 100, gapBy: 'commit', gapResolutionMs: null });
    expect(last).not.toHaveProperty('gapBoundsMs');
    expect(last?.marks.filter(({ kind }) => kind.startsWith('gap'))).toMatchObject([
      { tMs: 0 },
      { tMs: 100 },
    ]);
  });

  it('waits 5 s for a member that has not joined the new leader', () => {
    const timeline = electing().look(210, 4, 2).establish(300, 2, 2, [1]);
    expect(timeline.ack(5_299, 400).last?.state).toBe('running');
    expect(timeline.ack(5_300, 400).last?.state).toBe('ended');
  });
});
