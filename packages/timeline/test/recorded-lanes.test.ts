import { describe, expect, it } from 'vitest';
import { type LaneRecord, recordedLanes } from '../src/readers/recorded-lanes.ts';

type Summary = Partial<LaneRecord['summary']>;
type Band = LaneRecord['lanes'][number]['bands'][number];

const START_MS = 100_000;

function lane(member: number, ...starts: [Band['phase'], number][]): LaneRecord['lanes'][number] {
  const bands = starts.map(([phase, fromTMs], at) => ({
    phase,
    fromTMs,
    toTMs: starts[at + 1]?.[1] ?? null,
  }));
  return { member, bands };
}

/** Member 1 is killed, and member 2 leads after 300 ms. */
function record(summary: Summary): LaneRecord {
  return {
    summary: {
      cause: { kind: 'killed', member: 1, text: '' },
      state: 'ended',
      fromLeader: 1,
      toLeader: 2,
      startedAtMs: START_MS,
      gapSinceMs: START_MS,
      gapMs: 400,
      ...summary,
    },
    lanes: [
      lane(1, ['broadcast', 0], ['down', 0]),
      lane(2, ['broadcast', 0], ['election', 10], ['broadcast', 300]),
      lane(3, ['broadcast', 0], ['election', 10], ['broadcast', 300]),
    ],
    marks: [],
  };
}

const told = (changes: readonly { state: string; tMs: number }[] = []): string =>
  changes.map(({ state, tMs }) => (Number.isFinite(tMs) ? `${state} at ${tMs}` : state)).join(', ');

describe('the lane of writes', () => {
  it.each<[string, Summary, string]>([
    ['began with the election', {}, 'blocked at 0, writable at 400'],
    [
      'began before the election',
      { gapSinceMs: START_MS - 2_000, gapMs: 2_400 },
      'blocked at -2000, writable at 400',
    ],
    ['was measured as over before anybody led', { gapMs: 100 }, 'blocked at 0, writable at 300'],
    ['still lasts', { gapMs: null, state: 'running' }, 'blocked at 0'],
    ['ended at an unknown time', { gapMs: null }, 'blocked at 0, unknown at 300'],
    ['was not measured', { gapMs: null, gapSinceMs: null }, 'blocked at 0, writable at 300'],
    [
      'has only a least length',
      { gapSinceMs: START_MS - 1_000, gapMs: 50_000, gapBoundsMs: { min: 20_000, max: 90_000 } },
      'blocked at -1000, unknown at 19000, writable at 49000',
    ],
    [
      'has only a greatest length',
      { gapMs: 20_000, gapBoundsMs: { min: 0, max: 50_000 } },
      'unknown at -30000, blocked at 0, unknown at 300, writable at 20000',
    ],
  ])('shows an outage that %s', (_, summary, expected) => {
    expect(told(recordedLanes(record(summary)).writes)).toBe(`writable, ${expected}`);
  });

  it('is blocked until the first leader serves', () => {
    const first = record({ cause: { kind: 'started', member: null, text: '' }, fromLeader: null });
    expect(told(recordedLanes(first).writes)).toBe('blocked, writable at 300');
  });
});

it('draws an isolated leader as isolated until its links are healed', () => {
  const { summary, lanes } = record({ cause: { kind: 'isolated', member: 1, text: '' } });
  const { members } = recordedLanes({
    summary,
    lanes: lanes.with(0, lane(1, ['broadcast', 0], ['election', 200], ['broadcast', 900])),
    marks: [{ kind: 'link', state: 'healed', member: 1, tMs: 700 }],
  });
  expect(told(members[0]?.changes)).toBe('leader, isolated at 0, looking at 700, follower at 900');
});
