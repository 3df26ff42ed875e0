import { createLocalizer } from '@vivarium/base';
import { joinPath, nameOf } from '@vivarium/jute';
import type { Leadership, Model, Process, Unit } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import {
  type Child,
  childrenOf,
  goneProcess,
  namesBelow,
  processAt,
  textIn,
  textOf,
} from '../../model/reading.ts';
import { electionAt } from '../../model/recipes.ts';
import type { TreeSample } from '../../model/tree-sample.ts';
import { en } from './en.ts';
import { type Struct, structIn } from './thrift.ts';
import { zh } from './zh.ts';
import { topologyName } from './znodes.ts';

const localize = createLocalizer({ en, zh });

/** The numbers of the fields in storm.thrift. */
const NIMBUS = { host: 1, version: 5 };
const SUPERVISOR = { host: 2, version: 8 };
const BASE = { status: 2, workers: 3, launched: 5 };
const ASSIGNMENT = { codeDir: 1, executors: 3 };
const NODE_ID = 1;

/** By `TopologyStatus`. */
const ACTIVE = 1;
const RESTING: Readonly<Record<number, keyof typeof en.resting>> = {
  2: 'inactive',
  3: 'rebalancing',
  4: 'killed',
};

const cellsOf = (info: Struct | null, fields: typeof NIMBUS) => ({
  host: textOf(info?.get(fields.host)),
  version: textOf(info?.get(fields.version)),
});

const numberOf = (value: unknown): number | null => (typeof value === 'number' ? value : null);

/** A supervisor writes its heartbeat into its ephemeral znode every few seconds. The list alone shows that it lives. */
const SUPERVISOR_INFO: PartReader<Process> = {
  agedBy: /^$/,
  async read(path, tree) {
    const node = await tree.node(path);
    const process = processAt(
      { path, node: node === 'absent' ? 'unknown' : node },
      'supervisor',
      nameOf(path),
    );
    return { ...process, cells: cellsOf(structIn(node), SUPERVISOR) };
  },
};

const STORM_BASE: PartReader<{ readonly base: Struct | null }> = {
  read: async (path, tree) => ({ base: structIn(await tree.node(path)) }),
};

/** Reads the supervisors that a topology's executors are assigned to; null if they are unknown. */
const ASSIGNED: PartReader<{ readonly supervisors: readonly string[] | null }> = {
  async read(path, tree) {
    const node = await tree.node(path);
    if (node === 'absent') return { supervisors: [] };
    const assignment = structIn(node);
    const executors = assignment?.get(ASSIGNMENT.executors) ?? [];
    if (!assignment?.has(ASSIGNMENT.codeDir) || !Array.isArray(executors)) return { supervisors: null };
    const ids = executors.map((pair) => (pair?.[1] instanceof Map ? textOf(pair[1].get(NODE_ID)) : null));
    return { supervisors: ids.every((id) => id !== null) ? [...new Set(ids)].sort() : null };
  },
};

export async function readStorm(root: string, tree: ModelTree): Promise<Model> {
  const below = (folder: string, names: readonly string[] | null) =>
    (names ?? []).map((name) => joinPath(root, `${folder}/${name}`));
  const [nimbuses, supervisors, ids] = await Promise.all([
    childrenOf(tree, joinPath(root, 'nimbuses')),
    namesBelow(tree, joinPath(root, 'supervisors')),
    namesBelow(tree, joinPath(root, 'storms')),
  ]);
  const leader = await leaderAt(joinPath(root, 'leader-lock'), nimbuses ?? [], tree);
  const bases = await tree.parts(STORM_BASE, below('storms', ids));
  const assigned = await tree.parts(ASSIGNED, below('assignments', ids));
  const infos = await tree.parts(SUPERVISOR_INFO, below('supervisors', supervisors));
  const processes: Process[] = [
    ...(nimbuses ?? []).map((child) => ({
      ...processAt(child, 'nimbus', child.name),
      cells: cellsOf(structIn(child.node), NIMBUS),
    })),
    ...below('supervisors', supervisors).map(
      (path, at) => infos[at] ?? processAt({ path, node: 'unknown' }, 'supervisor', nameOf(path)),
    ),
  ];
  const listed = new Set(supervisors);
  for (const [at, path] of below('assignments', ids).entries())
    for (const id of assigned[at]?.supervisors ?? []) {
      if (!listed.has(id)) processes.push(goneProcess(path, 'supervisor', id));
      listed.add(id);
    }
  return {
    facts: {
      kind: 'storm',
      leader: leader.holder,
      supervisors: supervisors?.length ?? null,
      topologies: ids?.length ?? null,
    },
    processes: nimbuses && supervisors && processes,
    leaders: [leader],
    units: below('storms', ids).map((path, at) =>
      topologyAt(path, bases[at]?.base ?? null, assigned[at]?.supervisors ?? null),
    ),
    isAtRest: ids?.length === 0,
  };
}

function topologyAt(path: string, base: Struct | null, supervisors: readonly string[] | null): Unit {
  const [status, seconds] = [numberOf(base?.get(BASE.status)), numberOf(base?.get(BASE.launched))];
  const unit = {
    name: topologyName(nameOf(path)),
    part: nameOf(path),
    path,
    copies: (supervisors ?? []).map((process) => ({ process, state: 'working' as const })),
    cells: { workers: numberOf(base?.get(BASE.workers)), launched: seconds && seconds * 1_000 },
  };
  const resting = RESTING[status ?? 0];
  if (resting !== undefined) return { ...unit, needs: 'nothing', note: localize((t) => t.resting[resting]) };
  return { ...unit, needs: status === ACTIVE && supervisors !== null ? 'copy' : 'unknown' };
}

/**
 * Reads the Curator latch of LeaderElectorImp.java. A participant's data are `HOST:PORT`, in newer releases with the TLS
 * port after it, while `nimbuses` names only the host from Storm 2 on.
 */
function leaderAt(path: string, nimbuses: readonly Child[], tree: TreeSample): Promise<Leadership> {
  return electionAt(tree, path, 'nimbus', (own) => {
    const [, address, host] = /^((\S+?):\d+)(?::\d+)?$/.exec(textIn(own) ?? '') ?? [];
    return nimbuses.find(({ name }) => name === address)?.name ?? host ?? null;
  });
}
