import { jsonIn, objectOf, type ZnodeJson } from '../../model/reading.ts';
import type { ReadMiss, SampledNode } from '../../model/tree-sample.ts';

export interface Broker {
  readonly endpoints: readonly string[];
  readonly rack: string | null;
}

export interface Assignment {
  /** Broker ids; the preferred leader is first. */
  readonly replicas: readonly number[];
  /** Replicas that a reassignment adds and removes. Both are among `replicas` until it ends. */
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface PartitionState {
  /** -1 if there is none. */
  readonly leader: number;
  readonly isr: readonly number[];
  readonly epoch: number;
}

type Node = SampledNode | ReadMiss;

const isId = (value: unknown): value is number => Number.isInteger(value);
const areIds = (value: unknown): value is number[] => Array.isArray(value) && value.every(isId);

/** Returns a znode's JSON, or an empty object if its format version is not between 1 and `versionMax`. */
function versioned(node: Node, versionMax: number): ZnodeJson {
  const json = jsonIn(node) ?? {};
  const { version } = json;
  return isId(version) && version >= 1 && version <= versionMax ? json : {};
}

/** Parses `brokers/ids/ID`. Like the other parsers, it returns null for an unreadable znode or an unknown format. */
export function brokerIn(node: Node): Broker | null {
  const { endpoints, host, port, rack } = versioned(node, 5);
  const listed = Array.isArray(endpoints) ? endpoints.filter((each) => typeof each === 'string') : [];
  const plain = typeof host === 'string' && isId(port) && port > 0 ? [`${host}:${port}`] : [];
  if (listed.length + plain.length === 0) return null;
  return { endpoints: listed.length > 0 ? listed : plain, rack: typeof rack === 'string' ? rack : null };
}

/** Parses `controller`, and returns the id of its node. */
export function controllerIn(node: Node): string | null {
  const { brokerid } = versioned(node, 2);
  return isId(brokerid) ? String(brokerid) : null;
}

/** Parses `brokers/topics/TOPIC`. The result is ordered by the number of the partition. */
export function assignmentsIn(node: Node): [partition: string, Assignment][] | null {
  const { partitions, adding_replicas, removing_replicas } = versioned(node, 3);
  if (objectOf(partitions) !== partitions) return null;
  const idsAt = (json: unknown, partition: string): number[] => {
    const ids = objectOf(json)[partition];
    return areIds(ids) ? ids : [];
  };
  const all: [string, Assignment][] = [];
  for (const [partition, replicas] of Object.entries(objectOf(partitions))) {
    if (!/^\d+$/.test(partition) || !areIds(replicas)) return null;
    const [adding, removing] = [idsAt(adding_replicas, partition), idsAt(removing_replicas, partition)];
    all.push([partition, { replicas, adding, removing }]);
  }
  return all;
}

/** Parses `brokers/topics/TOPIC/partitions/N/state`. */
export function stateIn(node: Node): PartitionState | null {
  const { leader, isr, leader_epoch: epoch } = versioned(node, 1);
  return isId(leader) && areIds(isr) && isId(epoch) ? { leader, isr, epoch } : null;
}

/** Parses the partitions of a task in `admin`. Those of a reassignment have the wanted `replicas`. */
export function tasksIn(node: Node): { topic: string; partition: string; replicas: string[] }[] | null {
  const { partitions } = jsonIn(node) ?? {};
  if (!Array.isArray(partitions)) return null;
  return partitions.map(objectOf).flatMap(({ topic, partition, replicas }) => {
    if (typeof topic !== 'string' || !isId(partition)) return [];
    return [{ topic, partition: String(partition), replicas: areIds(replicas) ? replicas.map(String) : [] }];
  });
}
