import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import { type Lease, Lock, ZooKeeper } from '@vivarium/client';
import { type ServerKind, startEnsemble } from '../../harness/index.ts';
import { until } from '../../harness/until.ts';
import type { Suite, SuiteReport } from '../report.ts';

const TIMEOUTS_MS = [4_000, 6_000, 10_000, 15_000, 30_000];
/** Longer than two thirds of each timeout, so that no lease still relies on the opening of its session. */
const HEALTHY_MS = 21_000;

/** Holds locks through a follower, and silently cuts it off while other clients wait for them at the leader. */
export const cutFollowerSuite: Suite = {
  name: 'cut follower',
  tag: 'release',
  runsAlone: true,
  async run(report) {
    await Promise.all(
      (['vivarium', 'apache'] as const).map((kind) =>
        report.check(`two leases never say held at once on ${kind}`, () => cutFollower(report, kind)),
      ),
    );
  },
};

async function cutFollower(report: SuiteReport, kind: ServerKind): Promise<void> {
  // With this syncLimit, the follower keeps serving for longer than each session lasts.
  const ensemble = await startEnsemble({
    members: [kind, kind, kind],
    tickTimeMs: 2_000,
    config: { syncLimit: '20' },
    proxied: true,
  });
  const clients: ZooKeeper[] = [];
  const acquire = (sid: number, sessionTimeoutMs: number, at: number): Promise<Lease> => {
    const client = new ZooKeeper(ensemble.member(sid).server.address, { sessionTimeoutMs });
    clients.push(client);
    return new Lock(client, `/lock-${at}`).acquire({ deadlineMs: 120_000 });
  };
  try {
    const { sid: leader } = await ensemble.untilLed();
    const follower = (leader % 3) + 1;
    const holders = await Promise.all(TIMEOUTS_MS.map((timeoutMs, at) => acquire(follower, timeoutMs, at)));
    const changes = holders.map((lease) => {
      const all: { state: string; atMs: number }[] = [];
      lease.subscribe((state) => all.push({ state, atMs: performance.now() }));
      return all;
    });
    await delay(HEALTHY_MS);
    await until('all leases are held', () => holders.every(({ state }) => state === 'held'), 60_000);
    report.note(`${kind}: ${changes.flat().length} changes of state before the cut`);
    ensemble.links?.stall(leader, follower);
    ensemble.links?.stall(follower, leader);
    const takenAtMs = await Promise.all(
      holders.map(async (holder, at) => {
        const next = await acquire(leader, 20_000, at);
        assert.deepEqual(
          [holder.state, next.state],
          ['unconfirmed', 'held'],
          `timeout ${TIMEOUTS_MS[at]} ms`,
        );
        return performance.now();
      }),
    );
    for (const [at, takenMs] of takenAtMs.entries()) {
      const last = changes[at]?.at(-1);
      assert.ok(last?.state === 'unconfirmed' && last.atMs < takenMs, `timeout ${TIMEOUTS_MS[at]} ms`);
      report.note(
        `${kind}, timeout ${TIMEOUTS_MS[at]} ms: warned ${Math.round(takenMs - last.atMs)} ms ahead`,
      );
    }
  } finally {
    await Promise.all(clients.map((client) => client.close({ deadlineMs: 500 })));
    await ensemble.end();
  }
}
