import type { DemoActor } from '../demo/program.ts';
import { LargeTree, type TreeNode } from './large-tree.ts';
import { numbered, numbers } from './numbered.ts';
import { serviceClient } from './service-client.ts';

const ROOT = '/kafka';
const BROKERS = 12;
const TOPICS = 288;
/** Partitions per topic. With 29, a topic has 60 znodes in total. */
const PARTITIONS = 29;
const REPLICAS = 3;
const ISR_CHANGES = 24;
const SUBJECTS = ['clicks', 'orders', 'payments', 'stock', 'mails', 'searches', 'logins', 'prices'];
const REGIONS = ['eu', 'us', 'apac', 'mea'];
const STAGES = ['raw', 'clean', 'joined', 'hourly', 'daily', 'errors', 'retry', 'audit', 'archive'];

const TOPIC_NAMES = SUBJECTS.flatMap((subject) =>
  REGIONS.flatMap((region) => STAGES.map((stage) => `${subject}.${region}.${stage}`)),
).slice(0, TOPICS);

/**
 * Simulates Kafka with 12 brokers and 288 topics. Paths and data as in core/src/main/scala/kafka/zk/ZkData.scala of
 * Kafka 3.9.
 */
export function largeKafka(): DemoActor {
  const tree = new LargeTree(ROOT, nodes);
  const roles = numbers(BROKERS, 1).map((id) => {
    const actor = serviceClient(tree, {
      owns: [[`/brokers/ids/${id}`, brokerData(id)]],
      role: ['/controller', JSON.stringify({ version: 2, brokerid: id, timestamp: '1733000000200' })],
      everyMs: 2_000,
      // Simulate a replica that falls behind and catches up: shrink and restore the in-sync replicas, and notify the
      // controller. Use one transaction, so that a broker crash cannot leave the replica out of sync.
      write(transaction, root, count) {
        const at = count % TOPICS;
        const topic = TOPIC_NAMES[at] as string;
        const partition = numbers(PARTITIONS).findIndex((each) => replicaOf(at, each, 0) === id);
        const replicas = replicasOf(at, partition);
        for (const isr of [replicas.slice(0, REPLICAS - 1), replicas])
          transaction.setData(`${root}${statePath(topic, partition)}`, stateData(isr));
        const notice = `${root}${isrChange((id * 2 + (count % 2)) % ISR_CHANGES)}`;
        const partitions = [{ topic, partition }];
        transaction.delete(notice).create(notice, JSON.stringify({ version: 1, partitions }));
      },
    });
    return { id: `broker-${id}`, actor };
  });
  return { name: 'kafka', roots: [ROOT], isSimulated: true, isLarge: true, roles };
}

function* nodes(): Iterable<TreeNode> {
  for (const path of ['/admin', '/admin/delete_topics', '/brokers', '/brokers/ids', '/brokers/seqid'])
    yield [path, ''];
  yield ['/cluster', ''];
  yield ['/cluster/id', JSON.stringify({ version: '1', id: 'n3Ff0Wk2T1yR6vQe8uZb5A' })];
  yield ['/consumers', ''];
  yield ['/controller_epoch', '14'];
  yield ['/feature', JSON.stringify({ features: {}, version: 2, status: 1 })];
  yield ['/latest_producer_id_block', ''];
  yield ['/log_dir_event_notification', ''];
  yield ['/isr_change_notification', ''];
  for (const n of numbers(ISR_CHANGES)) yield [isrChange(n), ''];
  yield ['/config', ''];
  for (const kind of ['brokers', 'changes', 'clients', 'ips', 'topics', 'users'])
    yield [`/config/${kind}`, ''];
  for (const topic of TOPIC_NAMES)
    yield [
      `/config/topics/${topic}`,
      JSON.stringify({ version: 1, config: { 'retention.ms': '604800000' } }),
    ];
  for (const topic of TOPIC_NAMES)
    yield [
      `/config/users/${topic}`,
      JSON.stringify({ version: 1, config: { producer_byte_rate: '1048576' } }),
    ];
  yield ['/brokers/topics', ''];
  for (const [at, topic] of TOPIC_NAMES.entries()) {
    const partitions = Object.fromEntries(numbers(PARTITIONS).map((n) => [n, replicasOf(at, n)]));
    const data = { removing_replicas: {}, partitions, adding_replicas: {}, version: 3 };
    yield [`/brokers/topics/${topic}`, JSON.stringify(data)];
    yield [`/brokers/topics/${topic}/partitions`, ''];
    for (const n of numbers(PARTITIONS)) {
      yield [`/brokers/topics/${topic}/partitions/${n}`, ''];
      yield [statePath(topic, n), stateData(replicasOf(at, n))];
    }
  }
}

/** Returns the ids of the brokers that hold a replica of the partition, the preferred leader first. */
function replicasOf(topic: number, partition: number): number[] {
  return numbers(REPLICAS).map((n) => replicaOf(topic, partition, n));
}

/** Returns the broker with a partition's n-th replica. The first one is the preferred leader. */
function replicaOf(topic: number, partition: number, n: number): number {
  return ((topic + partition + n * 5) % BROKERS) + 1;
}

function statePath(topic: string, partition: number): string {
  return `/brokers/topics/${topic}/partitions/${partition}/state`;
}

function stateData(isr: readonly number[]): string {
  return JSON.stringify({ controller_epoch: 14, leader: isr[0], version: 1, leader_epoch: 3, isr });
}

function isrChange(n: number): string {
  return `/isr_change_notification/${numbered('isr_change_', n)}`;
}

function brokerData(id: number): string {
  const host = `kafka-${id}.example`;
  const listener_security_protocol_map = { PLAINTEXT: 'PLAINTEXT' };
  const endpoints = [`PLAINTEXT://${host}:9092`];
  const features = {};
  return JSON.stringify({
    features,
    listener_security_protocol_map,
    endpoints,
    jmx_port: -1,
    port: 9092,
    host,
    version: 5,
    timestamp: '1733000000000',
  });
}
