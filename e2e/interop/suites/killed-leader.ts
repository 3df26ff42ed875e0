import type { EnsembleView } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';
import type { Ensemble } from '../../harness/index.ts';
import type { SuiteReport } from '../report.ts';

/** Kills the leader. The dashboard must record exactly one failover, from this member to the next leader. */
export async function killLeader(
  report: SuiteReport,
  dashboard: DashboardClient,
  ensemble: Ensemble,
): Promise<void> {
  const leader = await ensemble.untilLed();
  const idOf = (view: EnsembleView): number | undefined =>
    view.members.find(({ address }) => address === leader.server.address)?.id;
  const count = (await dashboard.view()).failovers.length;
  await leader.server.kill();
  const next = await ensemble.untilLed();
  const view = await dashboard.until(
    'the end of the failover, and its leader',
    // A follower can show that writes work again before the new leader has answered a poll.
    ({ failovers }) =>
      failovers.slice(count).some(({ state, toLeader }) => state === 'ended' && toLeader !== null),
  );
  const added = view.failovers.slice(count);
  const [record] = added;
  const nextId = view.members.find(({ address }) => address === next.server.address)?.id;
  if (added.length !== 1 || record?.fromLeader !== idOf(view) || record?.toLeader !== nextId)
    throw new Error(`${leader.sid} was killed and ${next.sid} leads; recorded ${JSON.stringify(added)}`);
  report.note(`${leader.server.kind}: ${record?.gapMs} ms without a leader, by ${record?.gapBy}`);
}
