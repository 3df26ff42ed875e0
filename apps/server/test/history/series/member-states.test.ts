import type { MemberSeries } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import type { LoggedEvent } from '../../../src/history/activity/store/event-log.ts';
import { stateSpansOf, withStates } from '../../../src/history/series/member-states.ts';
import { seeded } from '../../seeded.ts';

const SERIES: MemberSeries = { id: 1, name: 'zk1', silent: [], averages: {}, peaks: {} };
const SERVING = {
  kind: 'state',
  name: 'zk1',
  state: 'serving',
  reason: 'answers',
  mode: 'follower',
} as const;
const SILENT = { kind: 'state', name: 'zk1', state: 'silent', reason: 'late' } as const;

describe('recorded states of a member', () => {
  it('apply corrections, skip other members, and end where Vivarium stopped', () => {
    const events: LoggedEvent[] = [
      { atMs: 0, ...SERVING },
      { atMs: 10, ...SILENT },
      { atMs: 15, ...SERVING, name: 'zk2' },
      { atMs: 10, ...SILENT, state: 'down', reason: 'refused' },
      { atMs: 20, kind: 'statesEnd' },
      { atMs: 50, ...SERVING },
    ];
    expect(stateSpansOf(events, ['zk1'], 70)).toEqual([
      { fromMs: 0, toMs: 10, state: 'serving', reason: 'answers', mode: 'follower' },
      { fromMs: 10, toMs: 20, state: 'down', reason: 'refused' },
      { fromMs: 50, toMs: 70, state: 'serving', reason: 'answers', mode: 'follower' },
    ]);
  });

  it('mark exactly the time steps that a stall touches, however short it is', () => {
    for (let seed = 1; seed <= 200; seed += 1) {
      const random = seeded(seed);
      const axis = { fromMs: 60_000, stepMs: 10_000 * (1 + random(6)), count: 12 };
      const events: LoggedEvent[] = [{ atMs: 0, ...SERVING }];
      const expected = new Set<number>();
      let atMs = 0;
      for (let stall = 0; stall < 5; stall += 1) {
        atMs += 100 * (1 + random(900));
        events.push({ atMs, ...SILENT });
        for (const endMs = atMs + 100 * (1 + random(150)); atMs < endMs; atMs += 100)
          expected.add(Math.floor((atMs - axis.fromMs) / axis.stepMs));
        events.push({ atMs, ...SERVING });
      }
      const { silent } = withStates(SERIES, stateSpansOf(events, ['zk1'], atMs), axis);
      expect(silent, `seed ${seed}`).toEqual([...expected].filter((step) => step >= 0 && step < axis.count));
    }
  });
});
