import { expect, it } from 'vitest';
import { runs } from '../../../../e2e/harness/runs.ts';
import { Prng } from '../../src/ports/prng.ts';
import { QuorumNet, type Seat } from '../fuzz/quorum-net.ts';
import { Cluster } from './cluster.ts';

const SEEDS = runs(40);
/**
 * Limit for the median failover, in simulated time. A message takes 10 to 30 ms, and each of the three disk operations
 * takes up to 30 ms.
 */
const MEDIAN_MAX_MS = 230;

function failoverMs(seed: number): number {
  const prng = new Prng(seed);
  const cluster = new Cluster(3, 0, () => prng.below(1 << 20) / (1 << 20));
  const well = cluster.runUntil(() => [...cluster.seats.values()].every((seat) => seat.serving), 10_000);
  if (!well) throw new Error(`seed ${seed}: not everybody serves`);
  const dead = cluster.leader()?.sid ?? 0;
  const before = cluster.nowMs;
  cluster.crash(dead);
  if (!cluster.runUntil(() => cluster.leader() !== undefined, 10_000))
    throw new Error(`seed ${seed}: no leader`);
  return cluster.nowMs - before;
}

it(`EL7 another leader is elected within ${MEDIAN_MAX_MS} ms after a crash, in the median of ${SEEDS} seeds`, () => {
  const all = Array.from({ length: SEEDS }, (_, seed) => failoverMs(seed + 1)).sort((a, b) => a - b);
  expect(all[Math.floor(SEEDS / 2)], all.join(' ')).toBeLessThanOrEqual(MEDIAN_MAX_MS);
});

/**
 * Time limit for a failover. It is shorter than the election's finalize wait, in which a member waits for better votes,
 * so meeting the limit proves that this wait was skipped.
 */
const WITHOUT_WAIT_MS = 100;

for (const first of ['quorum', 'election'] as const) {
  it(`EL7 an election does not wait for a crashed leader whose ${first} links close first`, () => {
    const net = new QuorumNet([1, 2, 3], 3);
    expect(net.runUntil(() => net.leader() !== undefined, 10_000)).toBe(true);
    net.run(1_000);
    const before = net.nowMs;
    net.crash(net.leader() as Seat, first);
    expect(net.runUntil(() => net.leader() !== undefined, 10_000)).toBe(true);
    expect(net.nowMs - before).toBeLessThan(WITHOUT_WAIT_MS);
  });
}

it('EL7 an election does not wait for a crashed leader that still accepted the connection which asks it to dial back', () => {
  const net = new QuorumNet([1, 2, 3], 3);
  expect(net.runUntil(() => net.leader() !== undefined, 10_000)).toBe(true);
  net.run(1_000);
  const dead = net.leader() as Seat;
  expect(dead.sid).toBe(3);
  const taken = new Set<number>();
  net.onDial = ({ from, link, to }) => {
    if (to !== dead.sid || taken.has(from.sid)) return false;
    taken.add(from.sid);
    net.step(from, { type: 'linkOpened', link });
    return true;
  };
  const before = net.nowMs;
  net.crash(dead, 'election');
  expect(net.runUntil(() => net.leader() !== undefined, 10_000)).toBe(true);
  expect(taken.size).toBeGreaterThan(0);
  expect(net.nowMs - before).toBeLessThan(WITHOUT_WAIT_MS);
});
