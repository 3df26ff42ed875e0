import { expect, it } from 'vitest';
import {
  SupplementalMetrics,
  type SupplementalMetricsDeps,
} from '../../../src/history/series/supplemental-metrics.ts';

/**
 * Creates `SupplementalMetrics` for a fake ensemble with four connections, two of them from the same host. If `isTapped` is
 * true, the dashboard also has a local copy of the tree.
 */
function factsOf(thread: 'running' | null, isTapped: boolean) {
  let asked = 0;
  let nowMs = 0;
  const tree = { nodes: 9, dataBytes: 700, ephemerals: 2, children: 3, isClosed: false };
  const deps = {
    status: { isCheapToQuery: thread !== null, viewModel: { current: { members: [{ id: 1, thread }] } } },
    transactions: {
      replica: () => (isTapped ? {} : null),
      counts: { ready: async () => undefined, of: () => tree },
    },
    largest: { list: async () => ({ nodes: isTapped ? [{ path: '/a', bytes: 400 }] : null }) },
    sessions: {
      async list() {
        asked += 1;
        const addresses = ['10.0.0.7:1', '10.0.0.7:2', '10.0.0.8:1', '[::1]:5'];
        return {
          sessions: addresses.map((address) => ({ member: 1, address })),
          limits: [1, 2].map((member) => ({ member, connections: 60 })),
        };
      },
    },
  } as unknown as SupplementalMetricsDeps;
  const facts = new SupplementalMetrics(deps, () => nowMs);
  return {
    /** Advances the clock by `afterMs`, waits for the background reads, and returns the member's metrics. */
    async of(member: number, leads: boolean, afterMs = 0) {
      nowMs += afterMs;
      facts.of(member, leads);
      await new Promise((resolve) => setImmediate(resolve));
      return facts.of(member, leads);
    },
    asked: () => asked,
  };
}

it('knows the busiest host of members that run here, and asks them once a minute', async () => {
  const facts = factsOf('running', false);
  expect(await facts.of(1, true)).toEqual({ busiestHost: 2, busiestHostMax: 60 });
  expect(await facts.of(2, false, 30_000)).toEqual({ busiestHost: 0, busiestHostMax: 60 });
  expect(facts.asked()).toBe(1);
  await facts.of(1, true, 31_000);
  expect(facts.asked()).toBe(2);
});

it('sends no requests to members that run elsewhere, and gets the tree sizes from the tap', async () => {
  const facts = factsOf(null, true);
  expect(await facts.of(1, true)).toEqual({ dataBytes: 700, ephemerals: 2, largestZnodeBytes: 400 });
  expect(await facts.of(1, false)).toEqual({});
  expect(facts.asked()).toBe(0);
});
