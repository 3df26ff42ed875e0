import { ok, deepStrictEqual as same } from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import type { EnsembleView } from '@vivarium/contract';
import { judgeStop } from '@vivarium/timeline';
import { type Balancing, startBalancer } from '../../../../harness/balancer.ts';
import { DashboardClient } from '../../../../harness/dashboard-client.ts';
import type { EnsembleMember } from '../../../../harness/index.ts';
import type { Relay } from '../../../../harness/relay.ts';
import { Vivarium } from '../../../../harness/vivarium-up.ts';
import { createOnceConnected } from '../../dashboard-waits.ts';
import type { OpenWatcher } from './watcher.ts';

/** Longer than the poll interval, so that the dashboard polls at rest. */
const REST_MS = 7_000;

/** Watches through a dashboard whose only address is a load balancer. */
export function behindBalancer(balancing: Balancing): OpenWatcher {
  return async ({ ensemble, leader: first }) => {
    const others = ensemble.members.filter((member) => member !== first);
    const relay = await startBalancer(balancing, [...others, first!]);
    const vivarium = await Vivarium.connectedTo(relay.address);
    const dashboard = await DashboardClient.enter(vivarium);
    return {
      name: balancing,
      checkObserved({ check, kill, leader }) {
        if (kill !== null)
          return check('one record, with the epoch of the servers', () => expectRecord(dashboard, leader!));
        if (balancing === 'sticky') return check('looks like one server', () => expectOneServer(dashboard));
        return check('is noticed, polled calmly, and invents no failover', () =>
          expectCalm(dashboard, relay),
        );
      },
      checkWriting: ({ check }) => check('a znode is written', () => createOnceConnected(dashboard)),
      async close() {
        await vivarium.discard();
        await relay.close();
      },
    };
  };
}

const isShared = ({ members }: EnsembleView): boolean => members.some((member) => member.isShared);
const quorumOf = async (dashboard: DashboardClient): Promise<string | undefined> =>
  /^vivarium_quorum\S* (\d)$/m.exec(await dashboard.text('/metrics'))?.[1];

/** Checks what a dashboard may say of a serving ensemble that it sees only through a load balancer. */
async function expectShared(dashboard: DashboardClient): Promise<EnsembleView> {
  const view = await dashboard.until(
    'a shared address that serves',
    (now) =>
      isShared(now) &&
      now.members.some((member) => member.server === null) &&
      now.standing.verdict.kind === 'leaderUnseen' &&
      now.failovers.at(-1)?.state !== 'running',
  );
  const { members, standing } = view;
  const shared = members.find((member) => member.isShared)!;
  same([shared.connections, shared.received, shared.latencyMs, shared.uptimeMs], [null, null, null, null]);
  same(await quorumOf(dashboard), '1');
  const seen = { members, cuts: standing.cuts, leader: standing.leader, isLeaderUnseen: true };
  same(judgeStop(seen, shared.id)?.outcome, 'unknown');
  same(standing.gapSinceMs, null);
  return view;
}

async function expectOneServer(dashboard: DashboardClient): Promise<void> {
  const view = await dashboard.until('a mode', ({ members }) => members.some(({ mode }) => mode !== null));
  same(isShared(view), false);
}

async function expectCalm(dashboard: DashboardClient, relay: Relay): Promise<void> {
  await expectShared(dashboard);
  // The polls that discover the shared address are faster.
  await delay(REST_MS);
  const [before, sinceMs] = [relay.connections, performance.now()];
  await delay(3 * REST_MS);
  const perSecond = (1_000 * (relay.connections - before)) / (performance.now() - sinceMs);
  ok(perSecond < 2, `${perSecond.toFixed(2)} connections per second`);
  same((await expectShared(dashboard)).failovers, []);
}

async function expectRecord(dashboard: DashboardClient, leader: EnsembleMember): Promise<void> {
  const epoch = Number(BigInt(/^Zxid: (\S+)/m.exec(await leader.server.status())![1]!) >> 32n);
  await dashboard.until('the new epoch', ({ standing }) => standing.epoch === epoch);
  await expectShared(dashboard);
  await delay(REST_MS);
  const { failovers } = await expectShared(dashboard);
  same(
    failovers.map(({ toEpoch }) => toEpoch),
    [epoch],
  );
}
