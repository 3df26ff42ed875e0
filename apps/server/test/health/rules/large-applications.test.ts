import type { AttentionItem } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { replicationQueue } from '../../../src/health/rules/applications/replication-queue.ts';
import { shrunkIsr } from '../../../src/health/rules/applications/shrunk-isr.ts';
import { clickhouseTree, LAYOUTS } from '../../features/applications/large-trees.ts';
import { RecordedTree } from '../../features/applications/recorded-tree.ts';
import { applicationDeps, RuleBench } from '../rule-bench.ts';

const readsOf = (kind: string, tree: RecordedTree, isFree = false) =>
  applicationDeps(kind, `/${kind}`, tree.reader, isFree);

async function lastOf(check: RuleBench, minutes: number, fromMinute = 0): Promise<readonly AttentionItem[]> {
  let last: readonly AttentionItem[] = [];
  for (let nowMs = fromMinute * 60_000; nowMs <= minutes * 60_000; nowMs += 30_000)
    last = await check.run(nowMs);
  return last;
}

it('reaches the last of 2,000 ClickHouse tables, and keeps watching the long queues that it found', async () => {
  const layout = LAYOUTS['{uuid}/{shard}'];
  const tree = clickhouseTree('/clickhouse', 2_000, layout);
  const fill = (at: number, entries: number): string => {
    const path = `/clickhouse/tables/${layout(at)}/replicas/ch-2/queue`;
    for (let entry = 0; entry < entries; entry += 1) tree.add(`${path}/queue-${entry}`);
    return path;
  };
  const last = { path: fill(1_999, 1_200), entries: 1_200 };
  const stuck = { path: fill(3, 150), entries: 150, sinceMs: 0 };
  expect(await new RuleBench(replicationQueue, readsOf('clickhouse', tree, true)).run(0)).toMatchObject([
    last,
  ]);
  const check = new RuleBench(replicationQueue, readsOf('clickhouse', tree));
  expect(await lastOf(check, 26)).toMatchObject([last, stuck]);
  tree.delete(last.path);
  expect(await lastOf(check, 27, 27)).toMatchObject([stuck]);
});

it('reports a Kafka partition in reassignment only if an established replica is missing', async () => {
  const assignment = {
    partitions: { 0: [4, 1, 2, 3] },
    adding_replicas: { 0: [4] },
    removing_replicas: { 0: [3] },
  };
  const withIsr = (isr: number[]) => {
    const tree = new RecordedTree({
      '/kafka/brokers/topics/orders': { text: JSON.stringify(assignment) },
      '/kafka/brokers/topics/orders/partitions/0/state': { text: JSON.stringify({ isr }) },
    });
    return lastOf(new RuleBench(shrunkIsr, readsOf('kafka', tree)), 6);
  };
  expect(await withIsr([1, 2, 3])).toEqual([]);
  expect(await withIsr([1, 2])).toMatchObject([{ code: 'shrunkIsr', topics: ['orders'] }]);
});

it('checks the partitions of a Kafka cluster with more than 1,000 topics', async () => {
  const tree = new RecordedTree({});
  for (let at = 1_000; at <= 2_100; at += 1)
    tree
      .add(`/kafka/brokers/topics/t${at}`, { text: '{"partitions":{"0":[1,2]}}' })
      .add(`/kafka/brokers/topics/t${at}/partitions/0/state`, {
        text: `{"isr":[1${at < 2_100 ? ',2' : ''}]}`,
      });
  expect(await lastOf(new RuleBench(shrunkIsr, readsOf('kafka', tree)), 18)).toMatchObject([
    { topics: ['t2100'] },
  ]);
});
