import { describe, expect, it } from 'vitest';
import { recordedLanes, stateAt } from '../src/index.ts';
import { THREE, Watched, zxidIn } from './watched.ts';

function led(watched: Watched, seconds: number): Watched {
  for (let n = 0; n < seconds; n++)
    watched.wait(850).says(1, 'follower').says(2, 'follower').says(3, 'leader');
  return watched;
}

describe('the start of an incident', () => {
  it('is the silence of the followers if the leader resigns only later', () => {
    const watched = led(new Watched(THREE, [1, 2, 3]), 5)
      .fails(1, 'timeout')
      .fails(2, 'timeout');
    const silentMs = watched.view.members[1]?.failure?.sinceMs ?? 0;
    for (let n = 0; n < 10; n++) watched.wait(850).says(3, 'leader').fails(1, 'timeout').fails(2, 'timeout');
    for (let n = 0; n < 5; n++)
      watched.fails(3, 'not-serving').fails(1, 'timeout').fails(2, 'timeout').wait(850);
    expect(Math.abs((watched.view.gap?.sinceMs ?? 0) - silentMs)).toBeLessThan(1_500);
  });

  describe.each([4, 6, 12])('after a pause of the followers of %i s', (seconds) => {
    it.each(['123', '132', '213', '231', '312', '321'])(
      'is their silence if the members stop serving in the order %s',
      (order) => {
        const watched = led(new Watched(THREE, [1, 2, 3]), 5);
        for (const id of [1, 2]) watched.fold(id, { type: 'sessionSilent' });
        for (let n = 0; n < seconds; n++) watched.wait(950).says(3, 'leader');
        for (const id of order) watched.fails(Number(id), 'not-serving');
        watched.says(1, 'follower', zxidIn(2)).says(2, 'follower', zxidIn(2)).says(3, 'leader', zxidIn(2));
        expect(watched.view.failovers).toMatchObject([{ cause: { kind: 'quorumLost', members: [1, 2] } }]);
        expect(Math.abs((watched.view.failovers[0]?.gapMs ?? 0) - seconds * 1_000)).toBeLessThan(1_000);
      },
    );
  });

  it.each([5, 20])(
    'is not the restart of a follower %i s earlier, while another is only hidden',
    (seconds) => {
      const watched = led(new Watched(THREE, [1, 2, 3]), 5)
        .fails(1, 'timeout')
        .fails(2, 'refused');
      for (let n = 0; n < seconds; n++)
        watched.wait(850).fails(1, 'timeout').fails(2, 'not-serving').says(3, 'leader');
      const ledMs = watched.view.members[2]?.asOfMs ?? Number.NaN;
      expect(watched.fails(3, 'not-serving').view.gap?.sinceMs).toBeGreaterThanOrEqual(ledMs);
    },
  );

  it('is the end of the followers if the leader is stopped after them, behind forwarded ports', () => {
    const watched = led(new Watched(THREE, [1, 2, 3]), 5);
    const why = { reason: { code: 'nothingListens', at: 'localhost' } } as const;
    const closed = (...ids: number[]): Watched =>
      ids.reduce(
        (all, id) => all.fold(id, { type: 'statusUnavailable', kind: 'unreachable', ...why }),
        watched,
      );
    const lostMs = closed(1, 2).view.members[1]?.failure?.sinceMs;
    for (let n = 0; n < 10; n++) closed(1, 2).says(3, 'leader');
    closed(3).wait(500).fails(1, 'not-serving');
    for (let n = 0; n < 20; n++) closed(2, 3).fails(1, 'not-serving');
    watched.says(1, 'follower', zxidIn(2)).says(2, 'follower', zxidIn(2)).says(3, 'leader', zxidIn(2));
    expect(watched.view.failovers).toMatchObject([{ gapSinceMs: lostMs }]);
  });

  it('is the loss of sight for an election that was not observed', () => {
    const watched = led(new Watched(THREE, [1, 2, 3]), 20);
    const seenMs = watched.view.members[2]?.asOfMs ?? 0;
    for (const id of [1, 2, 3]) watched.fails(id, 'timeout');
    watched.wait(18_000).says(2, 'leader', zxidIn(2, 0));
    expect(watched.view.failovers).toMatchObject([{ isUnobserved: true }]);
    expect(seenMs - (watched.view.failovers[0]?.startedMs ?? 0)).toBeLessThan(2_000);
  });
});

it('draws writes as stopped while no voter serves, whatever the bounds', () => {
  const { writes } = recordedLanes({
    summary: {
      ...{ cause: { kind: 'quorumLost', member: null, members: [1, 2], text: '' }, state: 'ended' },
      ...{ fromLeader: 3, toLeader: 3, startedAtMs: 0, gapSinceMs: 0, gapMs: 42_000 },
      gapBoundsMs: { min: 20_000, max: 43_000 },
    },
    lanes: [1, 2, 3].map((member) => ({
      member,
      bands: [
        { phase: member === 3 ? 'election' : 'down', fromTMs: 0, toTMs: 42_000 },
        { phase: 'broadcast', fromTMs: 42_000, toTMs: null },
      ],
    })),
    marks: [],
  });
  expect(writes.map(({ state }) => state)).not.toContain('unknown');
});

it('does not call a standalone server split before the other address has been asked', () => {
  expect(new Watched(null, [1, 2]).says(1, 'standalone').view.verdict.kind).toBe('unknown');
});

it.each([8_000, 17_000, 33_000])(
  'does not draw writes as working in the %i ms in which a leader may have been cut off',
  (max) => {
    const { writes } = recordedLanes({
      summary: {
        ...{ cause: { kind: 'leaderDeposed', member: 3, text: '' }, state: 'ended' },
        ...{ fromLeader: 3, toLeader: 2, startedAtMs: 0, gapSinceMs: 0, gapMs: 2_000 },
        gapBoundsMs: { min: 800, max },
      },
      lanes: [1, 2, 3].map((member) => ({
        member,
        bands: [{ phase: 'broadcast', fromTMs: 0, toTMs: null }],
      })),
      marks: [],
    });
    const drawn = [1_999 - max, 2_001 - max, -1, 1].map((tMs) => stateAt(writes, tMs));
    expect(drawn).toEqual(['writable', 'unknown', 'unknown', 'blocked']);
  },
);

it.each([
  { lateMs: 4_000, txns: 20, isSteady: true },
  { lateMs: 4_000, txns: 1, isSteady: false },
  { lateMs: 20_000, txns: 100, isSteady: false },
])(
  'judges $txns writes before a reading after $lateMs ms as steady: $isSteady',
  ({ lateMs, txns, isSteady }) => {
    const watched = led(new Watched(THREE, [1, 2, 3]), 1);
    const sinceMs = watched.view.evidence?.flow?.sinceMs;
    watched.wait(lateMs).says(3, 'leader', zxidIn(1, 1 + txns));
    expect(watched.view.evidence?.flow?.sinceMs === sinceMs).toBe(isSteady);
  },
);

it.each([2_000, 4_000])('does not take elections %i ms apart for steady writes', (apartMs) => {
  const watched = led(new Watched(THREE, [1, 2, 3]), 1);
  const elect = (epoch: number): Watched =>
    watched
      .says(3, 'leader', zxidIn(epoch, 0))
      .says(1, 'follower', zxidIn(epoch, 0))
      .says(2, 'follower', zxidIn(epoch, 0));
  for (const epoch of [2, 3]) {
    watched.wait(apartMs);
    elect(epoch);
  }
  for (let n = 0; n < 15; n++) {
    watched.wait(850);
    elect(3);
  }
  for (const id of [1, 2, 3]) watched.fold(id, { type: 'sessionSilent', isClosed: true });
  for (const id of [1, 2, 3]) watched.fails(id, 'not-serving');
  const record = elect(4).view.failovers.at(-1);
  expect(record?.toEpoch).toBe(4);
  expect(record?.gapBoundsMs?.min).toBeLessThan(1_000);
});
