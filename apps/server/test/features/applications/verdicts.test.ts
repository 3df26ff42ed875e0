import { isSecret } from '@vivarium/applications';
import { HOUR_MS } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { ApplicationBench } from './application-bench.ts';

/** The time of the first insert that the replica in `clickhouse-stuck` has missed. */
const STUCK_MS = 1_798_408_789_000;
const treeOf = (name: string) => RecordedTree.read(`cases/${name}`);
const json = (value: object) => ({ text: JSON.stringify(value) });
const numbered = (prefix: string, n: number) => `${prefix}${String(n).padStart(10, '0')}`;

async function watched(tree: RecordedTree, seconds: number, stepS = 10): Promise<ApplicationBench> {
  const bench = new ApplicationBench(tree, { startMs: STUCK_MS, readsFromMemory: true });
  await bench.run(seconds, stepS);
  return bench;
}

/** Returns the findings after this time, one on each line. */
async function verdict(tree: RecordedTree, seconds: number, stepS?: number): Promise<string> {
  const { findings } = await watched(tree, seconds, stepS);
  return findings
    .map(({ level, text, evidence, fix }) => `${level} ${text.en}. ${evidence.en} ${fix.en}`)
    .join('\n');
}

it.each(
  Object.entries({
    'HBase with its peers in files': treeOf('hbase-peer-in-files'),
    'Patroni with ports in its names': treeOf('patroni-names'),
    'Pulsar with its own election of the auditor': treeOf('pulsar-auditor'),
    'Kafka with observers': treeOf('kafka-kraft-and-observers').delete('/migrating'),
    'Kafka after a migration to KRaft': treeOf('kafka-kraft-and-observers')
      .delete('/observers')
      .add(
        '/migrating/brokers/topics/orders/partitions/0/state',
        json({ version: 1, leader: 1, isr: [1, 2], leader_epoch: 4 }),
      ),
  }),
)('has no finding and no unchecked rule for %s', async (_, tree) => {
  const { registry, everFound, unchecked } = await watched(tree, 400);
  expect([registry.states.length, [...everFound], unchecked]).toEqual([1, [], []]);
});

it.each([
  ['kafka-below-min-isr', /^now .*1 partition is rejecting writes.*pay 0.*are running \(broker 2\)/],
  ['kafka-kraft-and-observers', /^now .*migrating.*1 partition is recorded as having no leader/],
  ['solr-compressed-state', /^now .*no working replica.*books shard1/],
  ['solr-compressed', /^now .*logs shard2.*logs shard4/],
])('names the outage in %s within a minute', async (name, named) => {
  expect(await verdict(treeOf(name), 60)).toMatch(named);
});

it.each(['topics/pay', 'brokers/<default>'])(
  'compares every ISR with the minimum in config/%s',
  async (entity) => {
    for (const minimum of [1, 2, 3])
      for (const isr of [[1], [1, 2], [1, 2, 3]]) {
        const tree = treeOf('kafka-below-min-isr')
          .delete('/kafka/config')
          .add(`/kafka/config/${entity}`, json({ config: { 'min.insync.replicas': `${minimum}` } }))
          .add('/kafka/brokers/topics/pay', json({ version: 3, partitions: { 0: [1, 2, 3] } }))
          .add(
            '/kafka/brokers/topics/pay/partitions/0/state',
            json({ version: 1, leader: 1, isr, leader_epoch: 1 }),
          );
        expect((await verdict(tree, 60)).includes('rejecting writes')).toBe(isr.length < minimum);
      }
  },
);

it.each([
  [{ nofailover: true }, true],
  [{ failover_priority: 0 }, true],
  [{ nofailover: false, failover_priority: 0 }, false],
  [{ nosync: true }, false],
])("says whether Patroni's only replica can take over with the tags %j", async (tags, isFound) => {
  const replica = { ...json({ state: 'running', tags }), session: '2' };
  const tree = treeOf('patroni-names').add('/service/ports/members/db2:5432', replica);
  expect(await verdict(tree, 400, 40)).toMatch(isFound ? /^soon .*no replica can take over/ : /^$/);
});

it('reports a ClickHouse replica with a short queue once ClickHouse calls it stale', async () => {
  expect(await verdict(treeOf('clickhouse-stuck'), 290)).toBe('');
  expect(await verdict(treeOf('clickhouse-stuck'), 360)).toMatch(/^now ClickHouse r2 is lagging on orders/);
});

it('waits until ClickHouse would have removed a dropped table, and then names that cause', async () => {
  expect(await verdict(treeOf('clickhouse-dropped'), 510)).toBe('');
  expect(await verdict(treeOf('clickhouse-dropped'), 660)).toMatch(/^now .*staging.*dropped/);
});

it.each(['main/tables/s1/events', 'events', 'shop/events/01'])(
  'finds a ClickHouse table at %s',
  async (path) => {
    const tree = treeOf('clickhouse-stuck').move('/clickhouse/main/tables/s1/events', `/clickhouse/${path}`);
    expect(await verdict(tree, 660, 30)).toMatch(/no working replica.*shop\.events/);
    expect(await verdict(tree.delete('/clickhouse/tables'), 60)).toMatch(/no server is running/);
  },
);

it.each([900, 1_001, 1_500])(
  "reports Solr's overseer queue with %i old entries as stuck",
  async (entries) => {
    const tree = RecordedTree.exported('solr');
    for (let n = 0; n < entries; n += 1) tree.add(numbered('/solr/overseer/queue/qn-', n));
    expect(await verdict(tree, 60)).toMatch(/overseer\/queue is stuck/);
  },
);

it('does not wait for a drop if only namesakes of the replicas run, in another shard', async () => {
  const host = { text: 'host: other\nport: 9009\n' };
  const tree = treeOf('clickhouse-dropped').add('/clickhouse/tables/s1/staging/replicas/r1/host', host);
  expect(await verdict(tree, 60)).toMatch(/^now .*staging/);
});

it("does not apply Kafka's default minimum to a topic whose settings are hidden", async () => {
  const tree = treeOf('kafka-below-min-isr')
    .add('/kafka/config/brokers/<default>', json({ config: { 'min.insync.replicas': '2' } }))
    .hide('/kafka/config/topics/pay');
  expect(await verdict(tree, 400, 40)).toMatch(/^now .*out-of-sync/);
});

it("leaves ClickHouse's queues unchecked if its ON CLUSTER statements are masked", async () => {
  const tree = RecordedTree.read('clickhouse', '/clickhouse');
  for (const path of tree.paths.filter(isSecret)) tree.mask(path);
  expect(JSON.stringify((await watched(tree, 60)).unchecked)).toContain('replication-queue');
});

it('dates a shrunk ISR by its znode, so that a short run of doctor reports an old one', async () => {
  const shrunk = json({ version: 1, leader: 1, isr: [1], leader_epoch: 4 });
  const tree = RecordedTree.read('kafka').add('/brokers/topics/orders/partitions/0/state', {
    ...shrunk,
    stat: { changedMs: 5_000 },
  });
  const bench = new ApplicationBench(tree, { doctorS: 10, startMs: HOUR_MS });
  await bench.run(10);
  expect(bench.findings).toMatchObject([{ rule: 'shrunk-isr', sinceMs: 5_000 }]);
});
