/** A znode. If it has an owner, it is an ephemeral of the process with that name. */
export type Znode = readonly [path: string, text?: string, owner?: string];

/** A simulated application whose size is `count` of its `noun`. */
export interface LargeApplication {
  readonly name: string;
  readonly kind: string;
  readonly root: string;
  readonly count: number;
  readonly noun: string;
  /** Yields its znodes. Their ancestors may be left out. */
  nodes(root: string, count: number): Iterable<Znode>;
  /** Processes whose end leaves some units unserved, as nobody takes over. */
  readonly victims: readonly string[];
}

const SERVERS = 12;
const PARTITIONS = 20;
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
const json = JSON.stringify;

/** Each collection has two shards with two replicas. */
function* solr(root: string, collections: number): Iterable<Znode> {
  const node = (at: number) => `solr-${at % SERVERS}:8983_solr`;
  for (const path of ['configs/default', 'overseer/queue', 'overseer/collection-queue-work'])
    yield [`${root}/${path}`];
  for (const at of upTo(SERVERS)) yield [`${root}/live_nodes/${node(at)}`, '', node(at)];
  yield [`${root}/overseer_elect/leader`, json({ id: `1-${node(0)}-n_0000000000` }), node(0)];
  for (const at of upTo(collections)) {
    const [name, path] = [`c${at}`, `${root}/collections/c${at}`];
    const replica = (n: number) => ({
      core: `${name}_replica_n${n}`,
      node_name: node(at + n),
      type: 'NRT',
      state: 'active',
    });
    const shard = (n: number) => ({
      state: 'active',
      replicas: {
        [`core_node${n}`]: { ...replica(n), leader: 'true' },
        [`core_node${n + 1}`]: replica(n + 1),
      },
    });
    const shards = { shard1: shard(1), shard2: shard(3) };
    yield [`${path}/state.json`, json({ [name]: { configName: 'default', shards } })];
    for (const [part, n] of Object.entries({ shard1: 1, shard2: 3 })) {
      yield [`${path}/terms/${part}`, json({ [`core_node${n}`]: 1, [`core_node${n + 1}`]: 1 })];
      yield [
        `${path}/leaders/${part}/leader`,
        json({ ...replica(n), core_node_name: `core_node${n}` }),
        node(at + n),
      ];
    }
  }
}

/** Each topic has 20 partitions with three replicas. */
export function* kafka(root: string, partitions: number): Iterable<Znode> {
  yield [`${root}/admin/delete_topics`];
  yield [`${root}/controller_epoch`, '1'];
  yield [`${root}/controller`, json({ version: 2, brokerid: 0, kraftControllerEpoch: -1 }), '0'];
  for (const id of upTo(SERVERS))
    yield [
      `${root}/brokers/ids/${id}`,
      json({ version: 5, endpoints: [`PLAINTEXT://kafka-${id}:9092`] }),
      `${id}`,
    ];
  for (const at of upTo(partitions / PARTITIONS)) {
    const path = `${root}/brokers/topics/topic-${at}`;
    const placed = upTo(PARTITIONS).map((partition) =>
      [0, 5, 10].map((step) => (at + partition + step) % SERVERS),
    );
    yield [path, json({ version: 3, partitions: { ...placed }, adding_replicas: {}, removing_replicas: {} })];
    for (const [partition, isr] of placed.entries()) {
      const state = { version: 1, controller_epoch: 1, leader: isr[0], leader_epoch: at % 40, isr };
      yield [`${path}/partitions/${partition}/state`, json(state)];
    }
  }
}

/** Yields the least znodes of a replicated table whose replicas are active and have empty queues. */
export function* clickhouseTable(path: string, servers: readonly string[]): Iterable<Znode> {
  for (const part of ['metadata', 'columns', 'log', 'blocks', 'block_numbers']) yield [`${path}/${part}`];
  for (const server of servers) {
    yield [`${path}/replicas/${server}/is_active`, '', server];
    yield [`${path}/replicas/${server}/queue`];
  }
}

/** Returns the path and the replicas of the nth table. */
export function tableAt(root: string, at: number): { path: string; servers: string[] } {
  const shard = at % (SERVERS / 2);
  const path = `${root}/tables/${String(at).padStart(8, '0')}-7d1e-4b52-9a3c-0e8f6d2b1a47/0${shard}`;
  return { path, servers: [`ch-${2 * shard}`, `ch-${2 * shard + 1}`] };
}

/** Each table lies at the default path, and has two replicas and the ten log entries that ClickHouse keeps. */
function* clickhouse(root: string, tables: number): Iterable<Znode> {
  yield [`${root}/task_queue/ddl`];
  for (const at of upTo(tables)) {
    const { path, servers } = tableAt(root, at);
    yield* clickhouseTable(path, servers);
    yield [`${path}/lost_part_count`];
    for (const entry of upTo(10)) yield [`${path}/log/log-000000000${entry}`];
    for (const server of servers) {
      yield [`${path}/replicas/${server}/host`, `host: ${server}\ndatabase: shop\ntable: t${at}\n`];
      yield [`${path}/replicas/${server}/is_lost`, '0'];
      yield [`${path}/replicas/${server}/log_pointer`, '10'];
    }
  }
}

/** Each interface has two providers and one consumer, which register by interface. */
function* dubbo(root: string, interfaces: number): Iterable<Znode> {
  for (const at of upTo(interfaces)) {
    const [name, group] = [`com.shop.Service${at}`, at % (SERVERS / 2)];
    const query = `dubbo=2.0.2&interface=${name}&methods=get,put&release=3.3.4&version=1.0.0`;
    for (const id of [2 * group, 2 * group + 1]) {
      const url = `dubbo://provider-${id}:20880/${name}?application=app-${group}&${query}&side=provider`;
      yield [`${root}/${name}/providers/${encodeURIComponent(url)}`, '', `provider-${id}`];
    }
    const url = `consumer://web/${name}?application=web&category=consumers&${query}&pid=1&side=consumer`;
    yield [`${root}/${name}/consumers/${encodeURIComponent(url)}`, '', 'web'];
    yield [`${root}/${name}/configurators`];
  }
}

export const LARGE_APPLICATIONS: readonly LargeApplication[] = [
  {
    name: 'Solr',
    kind: 'solr',
    root: '/solr',
    count: 2_000,
    noun: 'collections',
    nodes: solr,
    victims: ['solr-1:8983_solr'],
  },
  {
    name: 'Kafka',
    kind: 'kafka',
    root: '/kafka',
    count: 200_000,
    noun: 'partitions',
    nodes: kafka,
    victims: ['1'],
  },
  {
    name: 'ClickHouse',
    kind: 'clickhouse',
    root: '/clickhouse',
    count: 5_000,
    noun: 'tables',
    nodes: clickhouse,
    victims: ['ch-0', 'ch-1'],
  },
  {
    name: 'Dubbo',
    kind: 'dubbo',
    root: '/dubbo',
    count: 10_000,
    noun: 'interfaces',
    nodes: dubbo,
    victims: ['provider-0', 'provider-1'],
  },
];
