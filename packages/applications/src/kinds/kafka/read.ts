import { createLocalizer } from '@vivarium/base';
import { type KraftMigration, kraftMigrationOf, type LocalText } from '@vivarium/contract';
import { joinPath } from '@vivarium/jute';
import type { Backlog, Leadership, Model, OwnProblem, Process, Unit } from '../../model/model.ts';
import type { ModelTree } from '../../model/model-tree.ts';
import {
  type Child,
  childrenOf,
  countBelow,
  goneProcess,
  leadershipAt,
  namesBelow,
  processAt,
  textIn,
} from '../../model/reading.ts';
import type { ReadMiss, SampledNode, TreeSample } from '../../model/tree-sample.ts';
import { type Admin, readAdmin } from './admin.ts';
import { LIST_UNAVAILABLE } from './commands.ts';
import { en } from './en.ts';
import { brokerIn, controllerIn } from './formats.ts';
import { withSettings } from './settings.ts';
import { ASSIGNED, noteOf, TOPIC, unknownTopic, whyUnknown } from './topics.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });
const RAW_MAX = 200;

interface Control {
  readonly leader: Leadership;
  readonly migration: KraftMigration | null;
  readonly notes: readonly LocalText[];
}

interface Partitions {
  readonly units: readonly Unit[];
  /** Each broker that an assignment names, with the path of one such topic. */
  readonly named: ReadonlyMap<string, string>;
  /** The brokers that are in sync somewhere. */
  readonly inSync: ReadonlySet<string>;
  readonly isComplete: boolean;
  readonly backlogs: readonly Backlog[];
}

export async function readKafka(root: string, tree: ModelTree): Promise<Model> {
  const [ids, topicsPath] = [joinPath(root, 'brokers/ids'), joinPath(root, 'brokers/topics')];
  const [registered, brokers, topics, names, { leader, migration, notes }, admin] = await Promise.all([
    childrenOf(tree, ids),
    countBelow(tree, ids),
    countBelow(tree, topicsPath),
    namesBelow(tree, topicsPath),
    readControl(root, tree),
    readAdmin(root, tree),
  ]);
  const isKraft = migration?.stage === 'kraft';
  const isMigrationLeft = migration?.stage === 'leftover';
  const isAtRest = isKraft && brokers === 0;
  const partitions = await readPartitions(topicsPath, names ?? [], admin, tree);
  const live = registered?.map(brokerAt);
  const others = [...partitions.named]
    .filter(([id]) => !live?.some(({ name }) => name === id))
    .map(([id, path]): Process => {
      const gone = goneProcess(path, 'broker', id);
      // A broker in KRaft mode does not register. While the migration runs, its controller keeps the ISR current.
      if (!isKraft) return gone;
      if (!isAtRest && partitions.inSync.has(id)) return { ...gone, state: 'live' };
      return isAtRest || !partitions.isComplete ? { ...gone, state: 'unknown' } : gone;
    });
  const offline = isAtRest ? recordedOffline(partitions.units) : [];
  const backlogs = [...admin.backlogs, ...partitions.backlogs];
  return {
    facts: { kind: 'kafka', brokers, controller: leader.holder, topics, isKraft, isMigrationLeft },
    processes:
      live === undefined ? null : [...live, ...others].sort((a, b) => Number(a.name) - Number(b.name)),
    leaders: [leader],
    units: isAtRest
      ? partitions.units.map(idle(noteOf('stale')))
      : await withSettings(root, partitions.units, tree),
    backlogs: isAtRest ? backlogs.map(({ ageLimitMs: _, ...backlog }) => backlog) : backlogs,
    isAtRest,
    unusedSinceMs: brokers === 0 && topics === 0 ? await unusedSince(root, tree) : undefined,
    problems: isMigrationLeft ? [leftover(joinPath(root, 'migration'))] : offline,
    notes: names === null ? [...notes, noteOf('unlisted')] : notes,
  };
}

/** A broker creates the top znodes and a cluster id. If its own data has another id, it exits before it registers. */
async function unusedSince(root: string, tree: TreeSample): Promise<number | undefined> {
  const [ids, epoch] = await Promise.all([
    tree.node(joinPath(root, 'brokers/ids')),
    tree.node(joinPath(root, 'controller_epoch')),
  ]);
  return epoch === 'absent' && typeof ids !== 'string' && ids.childChanges === 0 ? ids.createdMs : undefined;
}

function brokerAt(child: Child): Process {
  const broker = brokerIn(child.node);
  const text = textIn(child.node);
  const unknown = text === null ? whyUnknown(child.node) : localize((t) => t.raw(text.slice(0, RAW_MAX)));
  const cells =
    broker === null
      ? { endpoints: unknown, rack: null }
      : { endpoints: broker.endpoints.join(', '), rack: broker.rack ?? noteOf('noRack') };
  return { ...processAt(child, 'broker', child.name), cells };
}

/** Returns a znode's text: null if the znode is missing, empty if it cannot be read. */
const textOrEmpty = (node: SampledNode | ReadMiss): string | null =>
  node === 'absent' ? null : (textIn(node) ?? '');

async function readControl(root: string, tree: TreeSample): Promise<Control> {
  const path = joinPath(root, 'controller');
  const [held, controller, marker, epochNode] = await Promise.all([
    leadershipAt(tree, path, 'controller', controllerIn),
    tree.node(path),
    tree.node(joinPath(root, 'migration')),
    tree.node(joinPath(root, 'controller_epoch')),
  ]);
  const migration = kraftMigrationOf(textOrEmpty(controller), textOrEmpty(marker));
  const epochText = textIn(epochNode) ?? '';
  const term = /^\d{1,15}$/.test(epochText) ? Number(epochText) : undefined;
  if (migration?.stage !== 'kraft')
    return {
      leader: { ...held, term },
      migration,
      notes: migration?.stage === 'prepared' ? [noteOf('prepared')] : [],
    };
  // After a rollback, brokers ignore a controller whose epoch is not above the last one they saw (KAFKA-20488).
  const isLow = term !== undefined && term <= migration.epoch;
  return {
    leader: { ...held, role: 'kraftController', term, level: null },
    migration,
    notes: [noteOf('kraft'), ...(isLow ? [localize((t) => t.lowEpoch(term, migration.epoch))] : [])],
  };
}

function leftover(path: string): OwnProblem {
  return { key: 'migration-left', level: 'advice', path, texts: localize((t) => t.leftover(path)) };
}

/** Until a migration is finished, the KRaft controller records the leaders even if no broker registers. */
function recordedOffline(units: readonly Unit[]): OwnProblem[] {
  const hasNoLeader = ({ needs, copies }: Unit): boolean =>
    needs === 'leader' && copies.every(({ state }) => state !== 'leader' && state !== 'unknown');
  const offline = units.filter(hasNoLeader);
  return offline.slice(0, 1).map(({ path }) => {
    const texts = localize((t) => t.offline(offline.length, path));
    const names = offline.map(({ name, part }) => `${name} ${part}`);
    return { key: 'offline', level: 'now', path, texts, units: names, copy: LIST_UNAVAILABLE };
  });
}

const idle =
  (note: LocalText) =>
  (unit: Unit): Unit => ({ ...unit, needs: 'nothing', note });

async function readPartitions(
  parent: string,
  names: readonly string[],
  { deleted, moves }: Admin,
  tree: ModelTree,
): Promise<Partitions> {
  const paths = names.map((name) => `${parent}/${name}`);
  const assigned = await tree.parts(ASSIGNED, paths);
  const topics = await tree.parts(TOPIC, paths);
  const units: Unit[] = [];
  const named = new Map<string, string>();
  const inSync = new Set<string>();
  let moving = 0;
  for (const [at, name] of names.entries()) {
    const path = paths[at] as string;
    const planned = moves.get(name);
    let own = topics[at]?.units ?? assigned[at]?.units() ?? [unknownTopic(path)];
    if (deleted.has(name)) own = own.map(idle(noteOf('deleted')));
    else if (planned !== undefined) own = own.map((unit) => moved(unit, planned.get(unit.part ?? '')));
    for (const unit of own) units.push(unit);
    for (const broker of assigned[at]?.brokers ?? []) if (!named.has(broker)) named.set(broker, path);
    for (const broker of topics[at]?.inSync ?? []) inSync.add(broker);
    moving += assigned[at]?.moving.filter((partition) => !planned?.has(partition)).length ?? 0;
  }
  // Since Kafka 2.4, a reassignment is written into the topics, and not into `admin`.
  const backlogs =
    moving === 0 ? [] : [{ name: 'reassignments', path: parent, waiting: moving, oldestMs: null }];
  const isComplete = units.every(({ cells, needs }) => needs === 'nothing' || typeof cells?.isr === 'string');
  return { units, named, inSync, isComplete, backlogs };
}

/** Before Kafka 2.4, only the plan in `admin` shows that a replica is out of sync because it is being added. */
function moved(unit: Unit, target: readonly string[] | undefined): Unit {
  if (target === undefined || unit.note !== undefined) return unit;
  const adding = unit.copies.filter(
    ({ process, state }) => state === 'recovering' && target.includes(process),
  );
  return { ...unit, wanted: unit.copies.length - adding.length, note: localize((t) => t.movingTo(target)) };
}
