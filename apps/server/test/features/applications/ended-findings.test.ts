import { DAY_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { ApplicationBench } from './application-bench.ts';
import { Kafka } from './kafka-cluster.ts';

it.each(['/kafka/controller_epoch', '/kafka/config/topics/t1', '/kafka/cluster/id'])(
  'ends the outage of a deleted topic although %s has always been masked',
  async (path) => {
    const kafka = new Kafka(2);
    kafka.tree.add(path, { text: '1' }).mask(path);
    kafka.state(0, -1, []);
    const bench = new ApplicationBench(kafka.tree);
    expect(await bench.run(120, 30)).toEqual(['application-unit-down']);
    kafka.tree.delete('/kafka/brokers/topics/t0');
    expect(await bench.run(120, 30)).toEqual([]);
  },
);

it('ends the finding about a stuck host once it runs its oldest statement', async () => {
  const [host, entry] = ['127%2E0%2E0%2E1:28122', '/clickhouse/task_queue/ddl/query-0000000000'];
  const tree = RecordedTree.read('clickhouse', '/clickhouse').delete(`${entry}/finished/${host}`);
  const bench = new ApplicationBench(tree, { startMs: DAY_MS });
  expect(await bench.run(120, 30)).toHaveLength(1);
  tree.add(`${entry}/active/${host}`);
  expect(await bench.run(120, 30)).toEqual([]);
});

it('keeps the finding about a shrunk ISR when the ISR falls below min.insync.replicas', async () => {
  const kafka = new Kafka(1);
  kafka.tree.add('/kafka/brokers/topics/t0', { text: '{"version":2,"partitions":{"0":[1,2,3]}}' });
  kafka.tree.add('/kafka/config/topics/t0', { text: '{"config":{"min.insync.replicas":"2"}}' });
  kafka.state(0, 1, [1, 2]);
  const bench = new ApplicationBench(kafka.tree);
  expect(await bench.run(420, 30)).toEqual(['shrunk-isr']);
  kafka.state(0, 1, [1], bench.nowMs);
  expect([await bench.run(10), bench.verdict]).toEqual([['shrunk-isr'], 'now']);
  expect(await bench.run(120, 30)).toEqual(['application-unit-down', 'shrunk-isr']);
  expect(bench.alerts.filter(({ endedMs }) => endedMs !== null)).toEqual([]);
  kafka.state(0, 1, [1, 2, 3]);
  expect(await bench.run(120, 30)).toEqual([]);
});

describe.each([
  { key: 'no-candidate', tags: { nofailover: true }, config: {} },
  { key: 'no-standby', tags: {}, config: { synchronous_mode: true } },
])("Patroni's finding $key", ({ key, tags, config }) => {
  const json = (value: object) => ({ text: JSON.stringify(value) });
  const replica = (state: string, tags: object) => ({ ...json({ state, tags }), session: '2' });
  const path = '/service/pg/members/pg2';

  it.each(['gone', 'stopped'])(
    'stays while a replica is %s, and ends once another can take over',
    async (how) => {
      const tree = RecordedTree.exported('patroni')
        .add('/service/pg/config', json({ ttl: 30, loop_wait: 10, ...config }))
        .add('/service/pg/sync', json({ leader: 'pg1', sync_standby: null }))
        .add(path, replica('running', tags));
      const bench = new ApplicationBench(tree);
      const keysAfter = async (seconds: number) => {
        await bench.run(seconds, 10);
        return bench.findings.map(({ id }) => id.split(' ').at(-1)).sort();
      };
      expect(await keysAfter(420)).toEqual([key]);
      if (how === 'gone') tree.delete(path);
      else tree.add(path, replica(how, tags));
      expect([await keysAfter(60), bench.verdict]).toEqual([[key], 'soon']);
      expect(await keysAfter(420)).toEqual([key, 'replica:pg2']);
      expect(bench.alerts.filter(({ endedMs }) => endedMs !== null)).toEqual([]);
      tree.add('/service/pg/members/pg3', { ...replica('running', {}), session: '3' });
      tree.add('/service/pg/sync', json({ leader: 'pg1', sync_standby: 'pg3' }));
      expect(await keysAfter(60)).toEqual(['replica:pg2']);
    },
  );
});
