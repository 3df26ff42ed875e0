import { describe, expect, it } from 'vitest';
import type { LaneBand } from '../src/model/failover.ts';
import { stateAt } from '../src/readers/drawn-lanes.ts';
import { drawnState, type StateFacts } from '../src/readers/drawn-state.ts';
import { liveLanes } from '../src/readers/live-lanes.ts';
import { type LaneRecord, recordedLanes } from '../src/readers/recorded-lanes.ts';

const FACTS = {
  leader: { state: 'serving', reason: 'answers', phase: 'broadcast', mode: 'leader' },
  follower: { state: 'serving', reason: 'answers', phase: 'broadcast', mode: 'follower' },
  looking: { state: 'notServing', reason: 'electing', phase: 'election' },
  notServing: { state: 'notServing', reason: 'saysSo', phase: 'election' },
  syncing: { state: 'notServing', reason: 'syncing', phase: 'synchronization' },
  silent: { state: 'silent', reason: 'late', phase: 'unobserved' },
  paused: { state: 'silent', reason: 'paused', phase: 'paused' },
  down: { state: 'down', reason: 'refused', phase: 'down' },
  unknown: { state: 'unknown', reason: 'notPolled', phase: 'unobserved' },
} as const satisfies Record<string, StateFacts>;
type Name = keyof typeof FACTS;

/** Each row is the states of three voters, one second after the row before. */
function seats(rows: readonly (readonly Name[])[]) {
  return [0, 1, 2].map((at) => ({
    id: at + 1,
    role: 'voter' as const,
    changes: rows.map((row, second) => ({ ...FACTS[row[at] ?? 'unknown'], sinceMs: 1_000 * second })),
  }));
}

const live = (...rows: readonly (readonly Name[])[]) => liveLanes(seats(rows));

function recorded(rows: readonly (readonly Name[])[], facts: Partial<LaneRecord['summary']> = {}) {
  const cause = { kind: 'leaderLost', member: 1, members: [1, 2, 3], text: '' } as const;
  return recordedLanes({
    summary: {
      cause: { ...cause, members: [...cause.members] },
      state: 'ended',
      startedAtMs: 50_000,
      fromLeader: 1,
      toLeader: null,
      gapSinceMs: 50_000,
      gapMs: 15,
      ...facts,
    },
    lanes: [0, 1, 2].map((at) => ({
      member: at + 1,
      bands: rows.map(
        (row, second): LaneBand => ({ ...FACTS[row[at] ?? 'unknown'], fromTMs: 1_000 * second, toTMs: null }),
      ),
    })),
    marks: [],
  });
}

const LED: Name[] = ['leader', 'follower', 'follower'];
const SEEN = (Object.keys(FACTS) as Name[]).filter((name) => name !== 'unknown');

it('names each state by its own word', () => {
  expect(Object.values(FACTS).map(drawnState)).toEqual(Object.keys(FACTS));
});

it('draws no member as a follower while its leader is being replaced', () => {
  const rows: Name[][] = [
    ['leader', 'follower', 'follower'],
    ['down', 'looking', 'follower'],
    ['down', 'leader', 'follower'],
  ];
  for (const { members } of [live(...rows), recorded(rows, { toLeader: 2 })])
    expect([500, 1_500, 2_500].map((tMs) => stateAt(members[2]?.changes ?? [], tMs))).toEqual([
      'follower',
      'unknown',
      'follower',
    ]);
});

describe('the lane of writes', () => {
  it('works exactly while one leader and a follower serve, whatever was measured', () => {
    for (const row of SEEN.flatMap((a) => SEEN.flatMap((b) => SEEN.map((c) => [a, b, c])))) {
      const count = (name: Name): number => row.filter((each) => each === name).length;
      // A member that begins to follow proves a leader that may not have been polled yet.
      if (count('leader') > 1 || (count('leader') === 0 && row[0] === 'follower')) continue;
      const works = [live(LED, row), recorded([LED, row])].map(
        ({ writes }) => stateAt(writes, 1_500) === 'writable',
      );
      const serves = count('leader') === 1 && count('follower') > 0;
      expect(works, row.join()).toEqual([serves, serves]);
    }
  });

  it('follows the only server if that was ever seen to run standalone', () => {
    const states = [FACTS.down, FACTS.notServing, { state: 'standalone' }, FACTS.down, FACTS.silent] as const;
    const changes = states.map((each, sinceMs) => ({ ...each, sinceMs }));
    const { writes } = liveLanes([{ id: 1, role: null, changes }]);
    const drawn = states.map((_, tMs) => stateAt(writes, tMs));
    expect(drawn).toEqual(['blocked', 'blocked', 'writable', 'blocked', 'unknown']);
  });

  it('works under a leader that is not observed, also after the observed one went down', () => {
    const rows: Name[][] = [
      ['leader', 'follower', 'unknown'],
      ['down', 'follower', 'unknown'],
      ['down', 'notServing', 'unknown'],
      ['down', 'follower', 'unknown'],
    ];
    expect(live(...rows).writes.map(({ state }) => state)).toEqual([
      'unknown',
      'writable',
      'unknown',
      'blocked',
      'writable',
    ]);
  });

  it('is unknown if one follower is seen to stop before another is seen to serve, and the leader stays', () => {
    const between = (...rows: Name[][]) =>
      stateAt(live(['leader', 'down', 'follower'], ...rows, ['leader', 'follower', 'down']).writes, 1_500);
    for (const joining of ['down', 'notServing', 'syncing'] as const)
      expect(between(['leader', joining, 'down'])).toBe('unknown');
    expect(between(['leader', 'down', 'down'], ['looking', 'down', 'down'])).toBe('blocked');
    expect(between(['leader', 'paused', 'down'])).toBe('blocked');
  });

  it('resumes when the outage ends, also if it began before the election', () => {
    expect(recorded([LED], { gapSinceMs: 47_000, gapMs: 3_400 }).writes.slice(1)).toEqual([
      { tMs: -3_000, state: 'blocked' },
      { tMs: 400, state: 'writable' },
    ]);
  });

  it('is stopped beyond the lower bound of an outage while the lanes of the members show no quorum', () => {
    const rows = [LED, ...Array<Name[]>(8).fill(['down', 'down', 'down']), LED];
    const summary = {
      cause: { kind: 'quorumLost', member: null, text: '' },
      state: 'ended',
      startedAtMs: 1_000,
      fromLeader: 1,
      toLeader: 1,
      gapSinceMs: 1_000,
      gapMs: 8_000,
      gapBoundsMs: { min: 2_600, max: 28_000 },
    } as const;
    expect(liveLanes(seats(rows), [summary]).writes.slice(2)).toEqual([
      { tMs: 1_000, state: 'blocked' },
      { tMs: 9_000, state: 'writable' },
    ]);
  });

  it('is unknown where the polls may have missed an outage', () => {
    expect(recorded([LED], { gapMs: 0, gapBoundsMs: { min: 0, max: 2_400 } }).writes.slice(1)).toEqual([
      { tMs: -2_400, state: 'unknown' },
      { tMs: 0, state: 'writable' },
    ]);
  });
});
