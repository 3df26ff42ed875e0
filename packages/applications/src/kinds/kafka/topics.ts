import { createLocalizer, inParallel } from '@vivarium/base';
import type { CopyState, LocalText } from '@vivarium/contract';
import { nameOf } from '@vivarium/jute';
import type { Unit, UnitReplica } from '../../model/model.ts';
import type { PartReader } from '../../model/model-tree.ts';
import type { ReadMiss, SampledNode } from '../../model/tree-sample.ts';
import { en } from './en.ts';
import { type Assignment, assignmentsIn, type PartitionState, stateIn } from './formats.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });
const NOTES = localize((t) => t.notes);
export const noteOf = (key: keyof typeof en.notes): LocalText => ({ en: NOTES.en[key], zh: NOTES.zh[key] });

const READS_IN_FLIGHT = 64;
const SHARED_MAX = 20_000;

/** The fields of a unit that many partitions have in common. */
type Shape = Required<Pick<Unit, 'copies' | 'wanted' | 'cells'>> & Pick<Unit, 'note'>;

/** The result of reading only a topic's own znode. Its units are created on demand, because they are seldom needed. */
export interface TopicAssignment {
  readonly units: () => Unit[];
  readonly brokers: readonly string[];
  /** The partitions that a reassignment moves. */
  readonly moving: readonly string[];
}

export interface Topic {
  readonly units: readonly Unit[];
  /** The brokers in the ISR of a partition that has a leader. */
  readonly inSync: readonly string[];
}

/** Returns a function that gives equal values the same object. Partitions are many, and their placements are few. */
function sharing<T>(): (key: string, create: () => T) => T {
  const known = new Map<string, T>();
  return (key, create) => {
    const value = known.get(key) ?? create();
    if (known.size >= SHARED_MAX) known.clear();
    known.set(key, value);
    return value;
  };
}
const sharedCopy = sharing<UnitReplica>();
const sharedShape = sharing<Shape>();

function stateOfReplica(broker: number, state: PartitionState | null): CopyState {
  if (state === null) return 'unknown';
  return broker === state.leader ? 'leader' : state.isr.includes(broker) ? 'working' : 'recovering';
}

function shapeOf({ replicas, adding, removing }: Assignment, state: PartitionState | null): Shape {
  // The epoch is no part of the key, because it only rises: each election would leave a shape behind.
  const key = [replicas, adding, removing, state?.leader, state?.isr].join(' ');
  const epoch = state?.epoch ?? null;
  const shape = sharedShape(key, () => ({
    copies: replicas.map((broker) => {
      const copy = { process: String(broker), state: stateOfReplica(broker, state) };
      return sharedCopy(`${broker} ${copy.state}`, () => copy);
    }),
    // Replicas that are being added do not count, as in `OngoingReassignmentState` (Partition.scala).
    wanted: replicas.filter((broker) => !adding.includes(broker)).length,
    cells: { replicas: replicas.join(', '), isr: state?.isr.join(', ') ?? null, epoch },
    ...(adding.length + removing.length === 0 ? {} : { note: localize((t) => t.moving(adding, removing)) }),
  }));
  return shape.cells.epoch === epoch ? shape : { ...shape, cells: { ...shape.cells, epoch } };
}

function partitionUnit(topic: string, name: string, part: string, shape: Shape): Unit {
  const { copies, wanted, cells, note } = shape;
  const path = `${topic}/partitions/${part}/state`;
  const unit: Unit = { name, part, path, needs: 'leader', copies, wanted, cells };
  return note === undefined ? unit : { ...unit, note };
}

/** Says why a znode could not be parsed. */
export function whyUnknown(node: SampledNode | ReadMiss): LocalText {
  if (typeof node === 'string' || node.data === null)
    return noteOf(typeof node !== 'string' && node.isMasked ? 'masked' : 'unreadable');
  return noteOf('unknownFormat');
}

/** Returns the one unit of a topic whose partitions are not known. */
export function unknownTopic(path: string): Unit {
  return { name: nameOf(path), path, needs: 'unknown', copies: [] };
}

function withoutPartitions(path: string, node: SampledNode | ReadMiss, isParsed: boolean): Unit[] {
  if (node === 'absent') return [];
  const unit = unknownTopic(path);
  return [
    isParsed ? { ...unit, needs: 'nothing', note: noteOf('empty') } : { ...unit, note: whyUnknown(node) },
  ];
}

/** Costs one read for a topic, and proves that a partition is down if all its brokers are gone. */
export const ASSIGNED: PartReader<TopicAssignment> = {
  async read(path, tree) {
    const node = await tree.node(path);
    const all = assignmentsIn(node);
    if (all === null || all.length === 0) {
      const units = withoutPartitions(path, node, all !== null);
      return { units: () => units, brokers: [], moving: [] };
    }
    const moving = all.filter(([, { adding, removing }]) => adding.length + removing.length > 0);
    return {
      units: unitsOnDemand(
        path,
        all.map(([partition]) => partition),
        all.map(([, assignment]) => shapeOf(assignment, null)),
      ),
      brokers: [...new Set(all.flatMap(([, { replicas }]) => replicas))].map(String),
      moving: moving.map(([partition]) => partition),
    };
  },
};

function unitsOnDemand(path: string, partitions: readonly string[], shapes: readonly Shape[]): () => Unit[] {
  const name = nameOf(path);
  return () => shapes.map((shape, at) => partitionUnit(path, name, partitions[at] as string, shape));
}

/** Reads the leader and the ISR of each partition of a topic. */
export const TOPIC: PartReader<Topic> = {
  async read(path, tree) {
    const node = await tree.node(path);
    const all = assignmentsIn(node);
    if (all === null || all.length === 0)
      return { units: withoutPartitions(path, node, all !== null), inSync: [] };
    const name = nameOf(path);
    const inSync = new Set<number>();
    const units = await inParallel(all, READS_IN_FLIGHT, async ([partition, assignment]): Promise<Unit> => {
      const stored = await tree.node(`${path}/partitions/${partition}/state`);
      const state = stateIn(stored);
      const unit = partitionUnit(path, name, partition, shapeOf(assignment, state));
      if (stored === 'absent') return { ...unit, path, note: noteOf('noState') };
      if (state === null) return { ...unit, note: whyUnknown(stored) };
      if (state.leader >= 0) for (const broker of state.isr) inSync.add(broker);
      const isShrunk = state.leader < 0 || state.isr.length < (unit.wanted ?? 0);
      // Kafka writes this znode at each change of the leader or the ISR.
      return isShrunk && stored !== 'unknown' ? { ...unit, degradedMs: stored.changedMs } : unit;
    });
    return { units, inSync: [...inSync].map(String) };
  },
};
