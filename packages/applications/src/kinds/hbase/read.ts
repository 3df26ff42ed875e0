import { createLocalizer } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { Backlog, Model, Process, Unit } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { childrenOf, countBelow, goneProcess, holderIn, namesBelow, processAt } from '../../model/reading.ts';
import type { ReadMiss, SampledNode } from '../../model/tree-sample.ts';
import { enTexts } from './en.ts';
import { readReplication } from './replication.ts';
import { addressOf, messageIn, numberIn, serverIn, versionIn } from './values.ts';
import { zhTexts } from './zh.ts';

const localize = createLocalizer({ en: enTexts, zh: zhTexts });

/** `RegionState.State.OPEN` of ClusterStatus.proto. */
const OPEN = 3n;
const TRANSITION_AGE_MS = 900_000;
const TRANSITIONS_SAMPLED = 20;

/** Reads the regions in transition, which only HBase 1 keeps in ZooKeeper. The age comes from a sample of them. */
const TRANSITIONS: PartReader<Backlog> = {
  agedBy: /^\/[^/]+$/,
  async read(path, tree) {
    const names = await namesBelow(tree, path);
    const sample = (names ?? []).slice(0, TRANSITIONS_SAMPLED);
    const nodes = await Promise.all(sample.map((name) => tree.node(joinPath(path, name))));
    const times = nodes.flatMap((node) => (typeof node === 'string' ? [] : [node.createdMs]));
    const oldestMs = times.length === 0 ? null : Math.min(...times);
    const waiting = names?.length ?? null;
    return { name: 'region-in-transition', path, waiting, oldestMs, ageLimitMs: TRANSITION_AGE_MS };
  },
};

export async function readHBase(root: string, tree: ModelTree): Promise<Model> {
  const at = (path: string) => joinPath(root, path);
  const [masterNode, backups, servers, standbys, regionServers, running, metaNode, inTransition] =
    await Promise.all([
      tree.node(at('master')),
      childrenOf(tree, at('backup-masters')),
      childrenOf(tree, at('rs')),
      countBelow(tree, at('backup-masters')),
      countBelow(tree, at('rs')),
      tree.node(at('running')),
      tree.node(at('meta-region-server')),
      tree.node(at('region-in-transition')),
    ]);
  const live = servers && new Set(servers.map(({ name }) => name));
  const replication = await readReplication(root, tree, live);
  const transitions =
    inTransition === 'absent' ? [] : await tree.parts(TRANSITIONS, [at('region-in-transition')]);
  const master = serverIn(messageIn(masterNode));
  const address = master && addressOf(master);
  const meta = metaUnit(at('meta-region-server'), metaNode, live, running === 'absent');
  const processes: Process[] = [
    ...(masterNode === 'absent'
      ? []
      : [processAt({ path: at('master'), node: masterNode }, 'master', address ?? '')]),
    ...(backups ?? []).map((child) => processAt(child, 'standby', addressOf(child.name))),
    ...(servers ?? []).map((child) => ({
      ...processAt(child, 'regionServer', addressOf(child.name)),
      cells: { version: versionIn(child.node) },
    })),
  ];
  const named = new Map([
    ...replication.owners.map(({ server, path }) => [addressOf(server), path] as const),
    ...meta.copies.map(({ process }) => [process, meta.path] as const),
  ]);
  for (const { name } of processes) named.delete(name);
  // The master deletes `running` to shut the cluster down (ClusterStatusTracker.java).
  const isAtRest = running === 'absent' && processes.length === 0;
  const gone = [...named].map(([name, path]) => goneProcess(path, 'regionServer', name));
  const host = holderIn(masterNode, () => master?.split(',', 1)[0] ?? null);
  const sinceMs = typeof masterNode === 'string' ? null : masterNode.createdMs;
  return {
    facts: { kind: 'hbase', regionServers, master: host, standbys },
    processes: servers === null || masterNode === 'unknown' ? null : [...processes, ...gone],
    leaders: [
      {
        role: 'master',
        path: at('master'),
        holder: holderIn(masterNode, () => address),
        sinceMs,
        level: isAtRest ? null : 'now',
      },
    ],
    units: [isAtRest ? { ...meta, needs: 'nothing' } : meta],
    backlogs: [...replication.backlogs, ...transitions.filter((each) => each !== null)],
    isAtRest,
    notes: running === 'absent' ? [localize((t) => t.shutDown)] : [],
  };
}

/** Returns `hbase:meta`, the only table whose location is in ZooKeeper. Clients need it to find all others. */
function metaUnit(
  path: string,
  node: SampledNode | ReadMiss,
  live: ReadonlySet<string> | null,
  isShutDown: boolean,
): Unit {
  const unit = { name: 'hbase:meta', path, cells: { cluster: isShutDown ? 'down' : 'up' } };
  const message = messageIn(node);
  const server = serverIn(message);
  if (server === null) return { ...unit, copies: [], needs: live?.size === 0 ? 'copy' : 'unknown' };
  const isOpen = (numberIn(message, 3) ?? OPEN) === OPEN;
  // A server that has restarted has the same address, but another start time and no regions.
  const state = live?.has(server) === false ? 'down' : isOpen ? 'working' : 'recovering';
  return { ...unit, copies: [{ process: addressOf(server), state }], needs: 'copy' };
}
