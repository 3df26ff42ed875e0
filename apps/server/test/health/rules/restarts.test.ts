import { describe, expect, it } from 'vitest';
import { outageOf } from '../../../../../packages/timeline/test/outage-records.ts';
import { restarts } from '../../../src/health/rules/logs/restarts.ts';
import { judge, statusOf } from '../rule-bench.ts';

/** Returns the health of an ensemble without logs, whose member 2 has had an outage every `everyMs`. */
function healthAfter(times: number, everyMs: number, more: Parameters<typeof outageOf>[3] = {}, quietMs = 0) {
  const outages = Array.from({ length: times }, (_, at) =>
    outageOf('zk-2', at * everyMs, (at + 0.5) * everyMs, more),
  );
  return judge(restarts, { status: statusOf(), serverLogs: [], outages }, times * everyMs + quietMs);
}

describe('restarts, without logs', () => {
  it.each([2_000, 6_000, 60_000, 300_000])('reports a member that goes down every %i ms', (everyMs) => {
    for (const more of [{}, { isRepeat: true } as const]) {
      expect(healthAfter(3, everyMs, more).findings).toEqual([]);
      expect(healthAfter(4, everyMs, more)).toMatchObject({
        verdict: { state: 'soon' },
        findings: [{ id: 'restarts zk-2', value: 4 }],
      });
    }
  });

  it('does not count a lost network, or a member that was down whenever Vivarium started', () => {
    expect(
      healthAfter(9, 6_000, { condition: { state: 'unreachable', reason: 'noWitness' } }).findings,
    ).toEqual([]);
    expect(healthAfter(9, 6_000, { wasOutAtStart: true }).findings).toEqual([]);
  });

  it('ends after ten quiet minutes', () => {
    expect(healthAfter(4, 6_000, {}, 600_000).findings).toEqual([]);
  });
});
