import { createLocalizer } from '@vivarium/base';
import type { CopyState } from '@vivarium/contract';
import type { Backlog, Unit } from '../../model/model.ts';
import type { PartReader } from '../../model/model-tree.ts';
import { decoded, namesBelow, textIn } from '../../model/reading.ts';
import { MANY_NAMES, type ReadMiss, type SampledNode, type TreeSample } from '../../model/tree-sample.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });

/** The depth of a table below `tables` is free. The default is UUID/SHARD; SHARD/DATABASE/TABLE is also usual. */
export const DEPTH_MAX = 12;
const QUEUE_LIMIT = 1_000;
/** ClickHouse calls a replica stale from this delay on (`max_replica_delay_for_distributed_queries`), ms. */
const STALE_MS = 300_000;
/** The usual folders of ClickHouse's other features, some of which are very large. */
const NOT_TABLES = /^(task_queue|access|zero_copy|sessions|backups|s3queue|keeper_?map.*|user_defined)$/;

/** Children that every replicated table has beside `replicas`, from createTableIfNotExists. */
const TABLE_PARTS = ['metadata', 'columns', 'log', 'blocks', 'block_numbers'];

/** Whether these are the children of a table. One of its parts may have been deleted. */
export function isTable(names: readonly string[]): boolean {
  const parts = TABLE_PARTS.filter((part) => names.includes(part));
  return names.includes('replicas') && parts.length >= TABLE_PARTS.length - 1;
}

/** Children that mark the remains of a table, a Replicated database and an S3Queue. */
const DEAD_ENDS = [['block_numbers'], ['max_log_ptr'], ['processed', 'processing']];

/** Returns the children that can hold tables. */
export function foldersIn(names: readonly string[]): readonly string[] {
  return DEAD_ENDS.some((marks) => marks.every((mark) => names.includes(mark))) ? [] : names;
}

/** Returns the children of the root, other than `tables`, that can hold tables. Those of `/` may be anybody's. */
export function otherFolders(root: string, names: readonly string[]): string[] {
  const others = root === '/' ? [] : names.filter((name) => name !== 'tables' && !NOT_TABLES.test(name));
  return others.map((name) => `${root}/${name}`);
}

export interface TableReplica {
  readonly name: string;
  readonly state: CopyState;
  /** The owner and the time of `is_active`; null if that znode is missing or unknown. */
  readonly active: Pick<SampledNode, 'session' | 'createdMs'> | null;
}

/** One shard of a replicated table. */
export interface Table {
  readonly unit: Unit;
  /** Null if they could not be listed. */
  readonly replicas: readonly TableReplica[] | null;
  /** One replica with the address of its server; an active one if there is any. */
  readonly server: (TableReplica & { readonly address: string }) | null;
  readonly backlogs: readonly Backlog[];
  readonly lostParts: number;
}

/** A table, or a znode above tables. `folders` is null if it could not be listed. */
export type TableLocation = { readonly table: Table } | { readonly folders: readonly string[] | null };

const placeReader = (partOf: (path: string) => string): PartReader<TableLocation> => ({
  // Every insert changes these.
  agedBy: /^\/(log\/|replicas\/[^/]+\/(queue|log_pointer|min_unprocessed))/,
  async read(path, tree) {
    const names = await namesBelow(tree, path);
    if (names === null || !isTable(names)) return { folders: names && foldersIn(names) };
    return { table: await readTable(path, partOf(path), names, tree) };
  },
});

export const PLACE = placeReader(shardPathOf);
/** Outside the root's `tables`, only the whole path tells the shards of two clusters apart. */
export const OTHER_PLACE = placeReader((path) => path);

/** Returns the path of a znode below `tables`, which tells the shards of a table apart. */
export function shardPathOf(path: string): string {
  const at = path.indexOf('/tables/');
  return at < 0 ? path : path.slice(at + '/tables/'.length);
}

/** Parses a counter, which is empty until its first change. */
function counterIn(node: SampledNode | ReadMiss): number | null {
  const text = node === 'absent' ? '' : textIn(node);
  return text !== null && /^\d{0,15}$/.test(text) ? Number(text) : null;
}

async function readTable(
  path: string,
  part: string,
  children: readonly string[],
  tree: TreeSample,
): Promise<Table> {
  // Read the log before the pointers, so that entries which arrive meanwhile do not count as lag.
  const [names, log, lost] = await Promise.all([
    namesBelow(tree, `${path}/replicas`),
    tree.names(`${path}/log`, MANY_NAMES),
    children.includes('lost_part_count') ? tree.node(`${path}/lost_part_count`).then(counterIn) : null,
  ]);
  const entries = log === 'unknown' ? null : log === 'absent' ? [] : log;
  const read = await Promise.all(
    (names ?? []).map((name) => readReplica(`${path}/replicas/${name}`, name, `${path}/log`, entries, tree)),
  );
  const replicas = read.map(({ replica }) => replica);
  const host = replicas.find(({ active }) => active !== null) ?? replicas[0];
  const hostNode = host ? await tree.node(`${path}/replicas/${host.name}/host`) : 'absent';
  const { table, name } = namesOf(path, hostNode);
  const address = /^host: .+\nport: .+/.exec(textIn(hostNode) ?? '')?.[0];
  const server = host && address ? { ...host, address } : null;
  const waiting = read.map((each) => each.waiting);
  const marked = read.filter(({ isLost }) => isLost).map(({ replica }) => replica.name);
  const isDropped = children.includes('dropped') || names?.length === 0;
  const unit: Unit = {
    name,
    part,
    path,
    needs: names === null ? 'unknown' : isDropped ? 'nothing' : 'copy',
    copies: replicas.map(({ name: process, state }) => ({ process, state })),
    cells: {
      behind: names === null || waiting.includes(null) ? null : Math.max(0, ...(waiting as number[])),
      lostParts: lost,
    },
    ...(marked.length === 0 ? {} : { note: localize((t) => t.markedLost(marked)) }),
  };
  const backlogs = read
    .filter((each) => each.waiting !== 0)
    .map(
      ({ replica, waiting, oldestMs }): Backlog => ({
        name: `${replica.name}: ${name} (${part})`,
        path: `${path}/replicas/${replica.name}/queue`,
        waiting,
        oldestMs,
        limit: QUEUE_LIMIT,
        ...(replica.state === 'working' ? { ageLimitMs: STALE_MS } : { isHalted: true }),
        level: 'now',
        cells: { table, replica: replica.name, state: replica.state },
      }),
    );
  return { unit, replicas: names && replicas, server, backlogs, lostParts: lost ?? 0 };
}

/** Names a table after the `host` of a replica (ReplicatedMergeTreeAddress.cpp), because its path may hold only a UUID. */
function namesOf(path: string, host: SampledNode | ReadMiss): { table: string; name: string } {
  const [, database, table] = /^database: (.+)\ntable: (.+)$/m.exec(textIn(host) ?? '') ?? [];
  if (database !== undefined && table !== undefined)
    return { table: decoded(table), name: `${decoded(database)}.${decoded(table)}` };
  const parts = shardPathOf(path).split('/');
  const guess = parts.findLast((part) => !/^\d+$/.test(part)) ?? parts.join('/');
  return { table: guess, name: guess };
}

/**
 * A replica copies the entries from `log_pointer` on into its own queue, so the queue of one that is down stays empty.
 * A replica that is lost and active clones another one, and its pointer means nothing yet
 * (ReplicatedMergeTreeCleanupThread.cpp).
 */
async function readReplica(
  path: string,
  name: string,
  logPath: string,
  log: readonly string[] | null,
  tree: TreeSample,
) {
  const [mark, lost, queue, pointer] = await Promise.all([
    tree.node(`${path}/is_active`),
    tree.node(`${path}/is_lost`).then(counterIn),
    tree.node(`${path}/queue`),
    log?.length === 0 ? 0 : tree.node(`${path}/log_pointer`).then(counterIn),
  ]);
  const isLost = lost === 1;
  const active = typeof mark === 'string' ? null : { session: mark.session, createdMs: mark.createdMs };
  const running: CopyState = isLost ? 'recovering' : 'working';
  const state = mark === 'unknown' ? mark : mark === 'absent' ? 'down' : running;
  const queued = queue === 'unknown' ? null : queue === 'absent' ? 0 : queue.childCount;
  const behind =
    state === 'recovering'
      ? []
      : pointer === null
        ? undefined
        : log?.filter((entry) => Number(entry.slice('log-'.length)) >= pointer);
  const known = (queued ?? 0) + (behind?.length ?? 0);
  const waiting = known === 0 && (queued === null || behind === undefined) ? null : known;
  let oldestMs: number | null = null;
  if (queued)
    oldestMs = (counterIn(await tree.node(`${path}/min_unprocessed_insert_time`)) ?? 0) * 1_000 || null;
  else if (behind?.length) {
    const entry = await tree.node(`${logPath}/${behind[0]}`);
    oldestMs = typeof entry === 'string' ? null : entry.createdMs;
  }
  const replica: TableReplica = { name, state, active };
  return { replica, isLost, waiting, oldestMs };
}
