import {
  type ChildrenPage,
  DATA_PATHS_MAX,
  type KraftMigration,
  kraftMigrationOf,
  type NodeView,
} from '@vivarium/contract';
import { fetchChildren, fetchData, fetchNode } from '../../shared/api/tree.ts';
import { joinPath } from '../../shared/path.ts';
import { bytesOfBase64 } from '../../shared/wire/bytes.ts';
import { ApiFault } from '../../shared/wire/fault.ts';
import {
  type Assignment,
  type Broker,
  MASKED,
  type PartitionState,
  type Read,
  readAssignment,
  readBroker,
  readController,
  readState,
  type ZnodeText,
} from './registry-json.ts';
import { allNames, type TopicFilter, type TopicPage, topicPage } from './topic-names.ts';

/** Maximum number of parallel reads. */
const AT_ONCE = 8;

export interface BrokerNode {
  readonly id: string;
  readonly path: string;
  readonly broker: Read<Broker>;
  readonly sinceMs: number;
}

export interface PartitionNode {
  readonly partition: number;
  readonly path: string;
  readonly replicas: readonly number[];
  /** Replicas that a running reassignment adds and removes. */
  readonly adding?: readonly number[] | undefined;
  readonly removing?: readonly number[] | undefined;
  /** Null if the partition's `state` znode does not exist yet. */
  readonly state: Read<PartitionState> | null;
}

export interface TopicNode {
  readonly name: string;
  readonly path: string;
  readonly assignment: Read<Assignment>;
  readonly partitions: readonly PartitionNode[];
}

export interface PendingNode {
  readonly what: string;
  readonly path: string;
  /** The comma-separated names of the znode's children, or the znode's data if it has no children. */
  readonly text: ZnodeText;
  readonly names: readonly string[];
}

export interface Registry {
  readonly root: string;
  readonly brokers: readonly BrokerNode[];
  readonly controller: {
    readonly path: string;
    readonly broker: Read<number>;
    readonly sinceMs: number;
  } | null;
  /** Value of the `controller_epoch` znode; null if it is missing or not a number. */
  readonly controllerEpoch: number | null;
  readonly migration: KraftMigration | null;
  /** The topics on the page that was asked for. */
  readonly topics: readonly TopicNode[];
  readonly topicPage: TopicPage;
  readonly topicsTotal: number;
  readonly pending: readonly PendingNode[];
  readonly readAtMs: number;
}

/**
 * Reads Kafka's metadata below `root`, at the past zxid `at` or, if `at` is null, from the live tree. Returns null if
 * there is no `brokers` node.
 *
 * @throws ApiFault
 */
export async function readRegistry(
  root: string,
  at: string | null,
  filter: TopicFilter,
): Promise<Registry | null> {
  const brokersPath = joinPath(root, 'brokers');
  const seat = await nodeAt(brokersPath, at);
  if (seat === null) return null;
  const controllerPath = joinPath(root, 'controller');
  const [ids, topics, controller, epoch, migration, pending] = await Promise.all([
    allNamesAt(joinPath(brokersPath, 'ids'), at),
    childrenAt(joinPath(brokersPath, 'topics'), at),
    nodeAt(controllerPath, at),
    nodeAt(joinPath(root, 'controller_epoch'), at),
    textsAt([joinPath(root, 'migration')], at).then(([text]) => text ?? null),
    readPending(joinPath(root, 'admin'), at),
  ]);
  const byNumber = ids.toSorted((a, b) => Number(a) - Number(b));
  const brokers = await each(byNumber, (id) => readBrokerAt(joinPath(brokersPath, 'ids'), id, at));
  const shown = await topicPage(topics, at, filter);
  const epochText = epoch === null ? null : textOf(epoch);
  return {
    root,
    brokers: brokers.filter((broker) => broker !== null),
    controller:
      controller === null
        ? null
        : {
            path: controllerPath,
            broker: readController(textOf(controller)),
            sinceMs: controller.stat.ctimeMs,
          },
    controllerEpoch: typeof epochText === 'string' && /^\d+$/.test(epochText) ? Number(epochText) : null,
    migration: kraftMigrationOf(readable(controller && textOf(controller)), readable(migration)),
    topics: await readTopics(root, shown.names, at),
    topicPage: shown,
    topicsTotal: topics?.total ?? 0,
    pending,
    readAtMs: seat.readAtMs,
  };
}

function readable(text: ZnodeText | null): string | null {
  return text === MASKED ? '' : text;
}

async function readBrokerAt(above: string, id: string, at: string | null): Promise<BrokerNode | null> {
  const path = joinPath(above, id);
  const node = await nodeAt(path, at);
  if (node === null) return null;
  return { id, path, broker: readBroker(textOf(node)), sinceMs: node.stat.ctimeMs };
}

/** Reads the topics and then the states of their partitions. Reads are batched, because there may be thousands. */
export async function readTopics(
  root: string,
  names: readonly string[],
  moment: string | null,
): Promise<TopicNode[]> {
  const above = joinPath(root, 'brokers/topics');
  const texts = await textsAt(
    names.map((name) => joinPath(above, name)),
    moment,
  );
  const topics = names.flatMap((name, at) => {
    const text = texts[at] ?? null;
    if (text === null) return [];
    const path = joinPath(above, name);
    const assignment = readAssignment(text);
    const assigned = assignment.is === 'known' ? assignment.value : null;
    const partitions = [...(assigned?.replicas ?? [])].map(([partition, replicas]) => {
      const moved = {
        adding: assigned?.adding?.get(partition),
        removing: assigned?.removing?.get(partition),
      };
      return { partition, path: `${path}/partitions/${partition}/state`, replicas, ...moved };
    });
    return [{ name, path, assignment, partitions }];
  });
  const paths = topics.flatMap(({ partitions }) => partitions.map(({ path }) => path));
  const states = await textsAt(paths, moment);
  let at = 0;
  const stateOf = (text: ZnodeText | null | undefined) => (text == null ? null : readState(text));
  return topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((partition) => ({ ...partition, state: stateOf(states[at++]) })),
  }));
}

/** Returns the data of nodes as text; null if a node does not exist or may not be read. */
async function textsAt(paths: readonly string[], at: string | null): Promise<(ZnodeText | null)[]> {
  const texts: (ZnodeText | null)[] = [];
  for (let from = 0; from < paths.length; from += DATA_PATHS_MAX) {
    const asked = paths.slice(from, from + DATA_PATHS_MAX);
    const { data, masked } = await fetchData(asked, at);
    const isMasked = new Set(masked);
    for (const [index, path] of asked.entries()) {
      const each = data[index] ?? null;
      texts.push(isMasked.has(path) ? MASKED : each === null ? null : decoded(each));
    }
  }
  return texts;
}

/**
 * Reads the pending tasks of the controller: topics to delete, partitions to move, preferred leaders to
 * elect.
 */
async function readPending(admin: string, at: string | null): Promise<PendingNode[]> {
  const names = await allNamesAt(admin, at);
  const found = await each(names, async (what): Promise<PendingNode | null> => {
    const path = joinPath(admin, what);
    const [node, below] = await Promise.all([nodeAt(path, at), allNamesAt(path, at)]);
    const text = node === null ? '' : textOf(node);
    if (below.length > 0) return { what, path, text: below.join(', '), names: below };
    return text === '' ? null : { what, path, text, names: [] };
  });
  return found.filter((each) => each !== null);
}

/** Returns null if the node does not exist. */
async function nodeAt(path: string, at: string | null): Promise<NodeView | null> {
  try {
    return await fetchNode(path, at);
  } catch (error) {
    if (error instanceof ApiFault && error.fault.code === 'NONODE') return null;
    throw error;
  }
}

/** Returns the first page of a znode's children; null if the znode does not exist. */
async function childrenAt(path: string, at: string | null): Promise<ChildrenPage | null> {
  try {
    return await fetchChildren({ path, at });
  } catch (error) {
    if (error instanceof ApiFault && error.fault.code === 'NONODE') return null;
    throw error;
  }
}

async function allNamesAt(path: string, at: string | null): Promise<string[]> {
  return allNames(await childrenAt(path, at), at);
}

/** Returns the topics that are waiting for deletion. */
export function deletedTopics({ pending }: Registry): ReadonlySet<string> {
  return new Set(pending.find(({ what }) => what === 'delete_topics')?.names);
}

/** Returns the data of a node as text. Kafka writes UTF-8; other data is decoded as far as possible. */
function textOf(node: NodeView): ZnodeText {
  return node.isMasked === true && node.stat.dataLength > 0 ? MASKED : decoded(node.data);
}

function decoded(base64: string): string {
  return new TextDecoder().decode(bytesOfBase64(base64));
}

/** Processes items in parallel, a few at a time, and keeps their order. */
async function each<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let from = 0; from < items.length; from += AT_ONCE)
    results.push(...(await Promise.all(items.slice(from, from + AT_ONCE).map(work))));
  return results;
}

/** Returns assigned replicas that are not in sync, except those being added; none if the state is unknown. */
export function lagging({ replicas, adding = [], state }: PartitionNode): number[] {
  if (state?.is !== 'known') return [];
  const { isr } = state.value;
  return replicas.filter((id) => !isr.includes(id) && !adding.includes(id));
}

export function isReassigned({ adding = [], removing = [] }: PartitionNode): boolean {
  return adding.length + removing.length > 0;
}
