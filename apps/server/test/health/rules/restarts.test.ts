import { describe, expect, it } from 'vitest';
import { stopTimesOf } from '../../../src/health/facts/member-stops.ts';
import { restarts } from '../../../src/health/rules/logs/restarts.ts';
import { judge, statusOf } from '../rule-bench.ts';

const SERVING = { state: 'serving', reason: 'answers' } as const;
const JOINING = { state: 'notServing', reason: 'saysSo' } as const;
const DOWN = { state: 'down', reason: 'refused' } as const;
const UNREACHABLE = { state: 'unreachable', reason: 'noWitness' } as const;
type State = Omit<Parameters<typeof stopTimesOf>[0][number], 'sinceMs'>;

/** Returns the health of an ensemble without logs, whose member 2 has repeated `cycle` every `everyMs`. */
function healthAfter(cycle: readonly State[], times: number, everyMs: number, quietMs = 0) {
  const states = Array.from({ length: times }, () => cycle).flat();
  const changes = states.map((state, index) => ({ ...state, sinceMs: (index * everyMs) / cycle.length }));
  const memberStops = new Map([[2, stopTimesOf(changes)]]);
  return judge(restarts, { status: statusOf(), serverLogs: [], memberStops }, times * everyMs + quietMs);
}

describe('restarts, without logs', () => {
  it.each([2_000, 6_000, 60_000, 300_000])('reports a member that goes down every %i ms', (everyMs) => {
    for (const cycle of [
      [SERVING, DOWN],
      [JOINING, DOWN],
      [JOINING, SERVING, UNREACHABLE, DOWN],
    ]) {
      expect(healthAfter(cycle, 3, everyMs).findings).toEqual([]);
      expect(healthAfter(cycle, 4, everyMs)).toMatchObject({
        verdict: { state: 'soon' },
        findings: [{ id: 'restarts zk-2', value: 4 }],
      });
    }
  });

  it('does not count a lost network, or one long outage that is seen in parts', () => {
    expect(healthAfter([SERVING, UNREACHABLE], 9, 6_000).findings).toEqual([]);
    expect(healthAfter([DOWN, UNREACHABLE], 9, 6_000).findings).toEqual([]);
  });

  it('ends after ten quiet minutes', () => {
    expect(healthAfter([SERVING, DOWN], 4, 6_000, 600_000).findings).toEqual([]);
  });
});
