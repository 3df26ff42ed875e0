import type { Pod } from '../../../harness/stateful-set.ts';
import type { Cluster } from './cluster.ts';
import { checkDoctor } from './doctor.ts';
import { LASTING_MS } from './pace.ts';
import type { Watcher } from './watcher.ts';

/** One change of the cluster. The dashboards are read during it, and until they agree with its result. */
export interface Step {
  readonly act?: () => Promise<unknown>;
  /** The members that the dashboards cannot reach after the step. */
  readonly cutOff?: readonly Pod[];
  /** Whether the state is kept for longer than the dashboard's timeouts and its session. */
  readonly lasts?: true;
  /** Set if names cannot be resolved, so that only a dashboard that runs already can reach the members. */
  readonly lacksDns?: true;
  /** A further check of the settled state. */
  readonly check?: (watcher: Watcher) => Promise<void>;
}

type Steps = (cluster: Cluster, watchers: readonly Watcher[]) => Step[];

const andMend = (cluster: Cluster, ...acts: (() => Promise<unknown>)[]): Step[] =>
  [...acts, () => cluster.repair()].map((act) => ({ act }));

const stopAndStart = (cluster: Cluster, pods: readonly Pod[]): Step[] =>
  andMend(cluster, () => Promise.all(pods.map((pod) => cluster.stop(pod))));

async function restart(cluster: Cluster, watchers: readonly Watcher[], pod: Pod): Promise<void> {
  await cluster.stop(pod);
  for (const watcher of watchers) await watcher.route([]);
  await cluster.repair();
}

async function sleep({ set }: Cluster, watcher: Watcher): Promise<void> {
  await watcher.route(set.pods);
  await watcher.dashboard.sleep(LASTING_MS);
}

/** Each event begins and ends with all members serving. */
export const EVENTS = {
  rest: () => [{}],
  'leader stopped': (cluster) => stopAndStart(cluster, [cluster.leader]),
  'leader killed': (cluster) => andMend(cluster, () => cluster.stop(cluster.leader, 'SIGKILL')),
  'leader crashed': (cluster) => andMend(cluster, () => cluster.crash(cluster.leader)),
  'leader frozen': (cluster) => andMend(cluster, () => cluster.freeze(cluster.leader)),
  'leader powered off': (cluster) => andMend(cluster, () => cluster.powerOff(cluster.leader)),
  partition: (cluster) => andMend(cluster, () => cluster.partition(cluster.leader)),
  'follower restarted': (cluster) => stopAndStart(cluster, cluster.followers.slice(0, 1)),
  'observer stopped': (cluster) =>
    stopAndStart(
      cluster,
      cluster.set.pods.filter(({ sid }) => sid === cluster.deployment.observer),
    ),
  'given member stopped': (cluster, watchers) =>
    stopAndStart(
      cluster,
      watchers.flatMap(({ link }) => link.given),
    ),
  'quorum lost': (cluster) =>
    stopAndStart(cluster, cluster.followers.slice(0, cluster.followers.length / 2 + 1)),
  'all restarted': (cluster) => stopAndStart(cluster, cluster.set.pods),
  'rolling restart': (cluster, watchers) =>
    cluster.set.pods.toReversed().map((pod) => ({ act: () => restart(cluster, watchers, pod) })),
  'dashboard restarted': (cluster, watchers) =>
    andMend(
      cluster,
      () => cluster.stop(cluster.leader),
      () => Promise.all(watchers.map((watcher) => watcher.start())),
    ),
  sleep: (cluster, watchers) => [
    { act: () => Promise.all(watchers.map((watcher) => sleep(cluster, watcher))) },
  ],
  'link ends': ({ set }) => [{ cutOff: set.pods }, {}],
  'cut off from the leader': ({ leader }) => [{ cutOff: [leader], lasts: true }, {}],
  'cut off from all': ({ set }) => [{ cutOff: set.pods, lasts: true }, {}],
  'DNS down': (cluster) => [
    { act: () => cluster.set.stopDns(), lacksDns: true, lasts: true },
    { act: () => cluster.crash(cluster.leader), lacksDns: true },
    { act: () => cluster.set.startDns().then(() => cluster.repair()) },
  ],
  doctor: (cluster) => {
    const missing = cluster.followers[0]!;
    return [
      { check: (watcher) => checkDoctor(watcher, null) },
      { act: () => cluster.stop(missing), check: (watcher) => checkDoctor(watcher, missing) },
      { act: () => cluster.repair() },
    ];
  },
} as const satisfies Record<string, Steps>;

export type EventName = keyof typeof EVENTS;
