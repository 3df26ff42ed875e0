import { joinPath } from '@vivarium/jute';
import type { Backlog, Model, Process, Unit } from '../../model/model.ts';
import type { ModelTree } from '../../model/model-tree.ts';
import {
  type Child,
  childrenOf,
  countBelow,
  goneProcess,
  leadershipAt,
  namesBelow,
  objectOf,
  processAt,
  textOf,
} from '../../model/reading.ts';
import type { SampledNode } from '../../model/tree-sample.ts';
import { type HelixParticipant, isEnabled, partitionsOf, type Resource } from './partitions.ts';
import { CURRENT, hasBuckets, RECORD, recordIn, type ZnRecord } from './records.ts';

/** A participant that starts gets a message for each of its partitions. */
const MESSAGES_LIMIT = 10_000;

type Records = ReadonlyMap<string, ZnRecord | 'absent' | null>;
/** The states that each live participant reports itself, by resource; null where they are unknown. */
type Reports = ReadonlyMap<string, ReadonlyMap<string, ZnRecord | null> | null>;

const idIn = (node: SampledNode): string | null => textOf(recordIn(node)?.id);
const known = (record: ZnRecord | 'absent' | null | undefined): ZnRecord | null =>
  record === 'absent' ? null : (record ?? null);

export async function readHelix(root: string, tree: ModelTree): Promise<Model> {
  const at = (path: string) => joinPath(root, path);
  const [leader, controller, live, instances, resources, pause, maintenance] = await Promise.all([
    leadershipAt(tree, at('CONTROLLER/LEADER'), 'controller', idIn),
    tree.node(at('CONTROLLER/LEADER')),
    childrenOf(tree, at('LIVEINSTANCES')),
    namesBelow(tree, at('INSTANCES')),
    namesBelow(tree, at('IDEALSTATES')),
    tree.node(at('CONTROLLER/PAUSE')),
    tree.node(at('CONTROLLER/MAINTENANCE')),
  ]);
  const liveByName = new Map(live?.map((child) => [child.name, child]));
  const names = [...new Set([...liveByName.keys(), ...(instances ?? [])])].sort();
  const configs = await recordsAt(at('CONFIGS/PARTICIPANT'), names, tree);
  const participants = new Map<string, HelixParticipant>();
  const processes = names.map((name): Process => {
    const child = liveByName.get(name);
    const participant = { isLive: child !== undefined, config: known(configs.get(name)) };
    participants.set(name, participant);
    if (child === undefined) return goneProcess(at(`INSTANCES/${name}`), 'participant', name);
    return {
      ...withVersion(child, 'participant', name),
      state: isEnabled(participant) ? 'live' : 'disabled',
    };
  });
  if (typeof controller !== 'string') {
    const name = leader.holder.is === 'held' ? leader.holder.by : '';
    processes.push(withVersion({ path: leader.path, node: controller }, 'helixController', name));
  }
  const isPaused = typeof pause !== 'string';
  const isFrozen = leader.holder.is === 'vacant' || isPaused;
  const units = await readResources(
    root,
    resources ?? [],
    { participants, live: live ?? [], isFrozen },
    tree,
  );
  const signal = isPaused ? 'PAUSE' : typeof maintenance !== 'string' ? 'MAINTENANCE' : null;
  return {
    facts: {
      kind: 'helix',
      instances: live?.length ?? null,
      resources: resources?.length ?? null,
      controller: leader.holder,
    },
    processes: live && processes,
    leaders: [leader],
    units,
    backlogs: await messagesOf(root, live ?? [], tree),
    failoverOff: signal === null ? undefined : at(`CONTROLLER/${signal}`),
    isAtRest: resources?.length === 0,
  };
}

function withVersion(child: Omit<Child, 'name'>, role: string, name: string): Process {
  const version = textOf(recordIn(child.node)?.simple.HELIX_VERSION);
  return { ...processAt(child, role, name), cells: { version } };
}

async function recordsAt(parent: string, names: readonly string[], tree: ModelTree): Promise<Records> {
  const read = await tree.parts(
    RECORD,
    names.map((name) => `${parent}/${name}`),
  );
  return new Map(names.map((name, at) => [name, read[at]?.record ?? null]));
}

async function messagesOf(root: string, live: readonly Child[], tree: ModelTree): Promise<Backlog[]> {
  const all = await Promise.all(
    live.map(async ({ name }) => {
      const path = joinPath(root, `INSTANCES/${name}/MESSAGES`);
      const waiting = await countBelow(tree, path);
      return { name: `${name}/MESSAGES`, path, waiting, oldestMs: null, limit: MESSAGES_LIMIT };
    }),
  );
  return all.filter(({ waiting }) => waiting !== 0);
}

interface Cluster {
  readonly participants: ReadonlyMap<string, HelixParticipant>;
  readonly live: readonly Child[];
  /** Whether no controller keeps the external view current. */
  readonly isFrozen: boolean;
}

async function readResources(root: string, names: readonly string[], cluster: Cluster, tree: ModelTree) {
  const modelsPath = joinPath(root, 'STATEMODELDEFS');
  const ideals = await recordsAt(joinPath(root, 'IDEALSTATES'), names, tree);
  const fieldOf = (name: string, field: string) => textOf(known(ideals.get(name))?.simple[field]) ?? '';
  const used = new Set(names.map((name) => fieldOf(name, 'STATE_MODEL_DEF_REF')));
  const defined = (await namesBelow(tree, modelsPath))?.filter((name) => used.has(name)) ?? [];
  const models = await recordsAt(modelsPath, defined, tree);
  const views = await recordsAt(joinPath(root, 'EXTERNALVIEW'), names, tree);
  const needsReports = (name: string) =>
    cluster.isFrozen || fieldOf(name, 'EXTERNAL_VIEW_DISABLED') === 'true';
  const reports = names.some(needsReports) ? await reportsOf(root, cluster.live, tree) : null;
  return names.flatMap((name): Unit[] => {
    const [path, ideal] = [joinPath(root, `IDEALSTATES/${name}`), ideals.get(name) ?? null];
    const modelName = fieldOf(name, 'STATE_MODEL_DEF_REF');
    // Jobs of the task framework end by themselves, and serve nothing.
    if (ideal === 'absent' || modelName === 'Task') return [];
    if (ideal === null) return [{ name, path, needs: 'unknown', copies: [] }];
    const statesOf = statesIn(name, views.get(name) ?? null, needsReports(name) ? reports : null);
    const stateModel = known(models.get(modelName));
    return partitionsOf({ name, path, ideal, stateModel, statesOf }, cluster.participants);
  });
}

/** Only the current states of a participant's present session count (CurrentStateComputationStage.java). */
async function reportsOf(root: string, live: readonly Child[], tree: ModelTree): Promise<Reports> {
  const folders = live.flatMap(({ name, node }) => {
    const session = textOf(recordIn(node)?.simple.SESSION_ID) ?? '';
    return /^\w+$/.test(session)
      ? [{ name, path: joinPath(root, `INSTANCES/${name}/CURRENTSTATES/${session}`) }]
      : [];
  });
  const read = await tree.parts(
    CURRENT,
    folders.map(({ path }) => path),
  );
  const byName = new Map(folders.map(({ name }, at) => [name, read[at]?.resources]));
  return new Map(live.map(({ name }) => [name, byName.get(name) ?? null]));
}

/** Returns the states in the external view. Those that live participants report themselves replace them. */
function statesIn(
  resource: string,
  view: ZnRecord | 'absent' | null,
  reports: Reports | null,
): Resource['statesOf'] {
  const own = [...(reports ?? [])].map(([name, all]) => ({
    name,
    record: all === null ? null : all.get(resource),
  }));
  const records = [view === 'absent' ? undefined : view, ...own.map(({ record }) => record)];
  if (records.some((record) => record === null || (record !== undefined && hasBuckets(record))))
    return () => null;
  return (partition) => {
    const states = new Map<string, string>();
    for (const [name, state] of Object.entries(objectOf(known(view)?.maps[partition])))
      if (typeof state === 'string') states.set(name, state);
    for (const { name, record } of own) {
      const state = objectOf(record?.maps[partition]).CURRENT_STATE;
      if (typeof state === 'string') states.set(name, state);
      // A participant that has restarted begins in the initial state, whatever the view still says.
      else if (states.has(name)) states.set(name, 'OFFLINE');
    }
    return states;
  };
}
