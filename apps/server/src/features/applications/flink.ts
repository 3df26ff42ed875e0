import { joinPath } from '@vivarium/jute';
import { countBelow, holderAt, ownersOf, type Recogniser } from './recogniser.ts';

/**
 * Recognises Flink with high availability. Its root is `high-availability.zookeeper.path.root` plus the cluster id,
 * such as `/flink/default`. Paths are defined in ZooKeeperUtils.java. JobManagers elect a leader at `leader/latch`. The
 * leader writes its addresses to `connection_info` nodes as serialized Java objects. Each running job has a node in
 * `execution-plans` (in `jobgraphs` before Flink 2.0).
 */
export const flink: Recogniser<'flink', 'jobManager' | 'standbyJobManager'> = {
  parts: ['execution-plans', 'jobgraphs', 'jobs', 'leader'],
  async recognise(root, names, tree) {
    const jobs = ['execution-plans', 'jobgraphs'].find((name) => names.has(name));
    if (jobs === undefined || !names.has('leader')) return null;
    const latch = joinPath(root, 'leader/latch');
    const leaderPath = joinPath(root, 'leader/rest_server/connection_info');
    const [jobManagers, leader, running, participants] = await Promise.all([
      countBelow(tree, latch),
      holderAt(tree, leaderPath, addressIn),
      countBelow(tree, joinPath(root, jobs)),
      tree.names(latch),
    ]);
    const name = leader.is === 'held' ? leader.by : '';
    const first = await ownersOf(tree, [{ path: leaderPath, role: 'jobManager', name }]);
    const standbys = typeof participants === 'string' ? [] : participants;
    const others = await ownersOf<'standbyJobManager'>(
      tree,
      standbys.map((each) => ({ path: joinPath(latch, each), role: 'standbyJobManager', name: '' })),
    );
    return {
      certainty: 'certain',
      facts: { kind: 'flink', jobManagers, leader, jobs: running },
      clients: [...first, ...others.filter(({ session }) => session !== first[0]?.session)],
    };
  },
};

function addressIn(data: Uint8Array): string | null {
  return /https?:\/\/((?:[\w.-]+|\[[\w:]+\]):\d+)/.exec(Buffer.from(data).toString('latin1'))?.[1] ?? null;
}
