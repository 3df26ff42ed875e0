import { clickhouse, idOf, type TreeSample } from '@vivarium/applications';
import { expect, it } from 'vitest';
import { healthy as stormTree } from '../../../../../packages/applications/test/kinds/storm-tree.ts';
import { clickhouseTree, LAYOUTS } from '../../../../../packages/applications/test/large-trees.ts';
import { modelOf } from '../../../../../packages/applications/test/model-of.ts';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { findApplications } from '../../../src/features/applications/search/find-applications.ts';
import { LimitedSample } from '../../../src/tree/tree-sample.ts';
import { readerOf } from './recorded-reader.ts';

const ROOT = '/clickhouse';
const idsIn = async (tree: TreeSample): Promise<string[]> =>
  (await findApplications(tree)).applications.map(idOf);

it.each([
  ['bookkeeper:/ledgers', RecordedTree.read('bookkeeper')],
  ['clickhouse:/clickhouse', RecordedTree.read('clickhouse-26', ROOT)],
  ['clickhouse:/prod/clickhouse', RecordedTree.read('clickhouse', '/prod/clickhouse')],
  // Druid also uses Curator's service discovery, which must not be reported as a second application.
  ['druid:/prod/druid', RecordedTree.read('druid', '/prod/druid')],
  ['kafka:/', RecordedTree.read('kafka')],
  ['kafka:/prod/kafka', RecordedTree.read('kafka', '/prod/kafka')],
  ['pulsar:/', RecordedTree.read('pulsar')],
  ['pulsar:/pulsar-prod', RecordedTree.read('pulsar', '/pulsar-prod')],
  ['storm:/prod/storm', stormTree('/prod')],
])('finds %s, and no other application in its tree', async (id, tree) => {
  expect(await idsIn(tree)).toEqual([id]);
});

it.each(['/brokers/anna', '/app/tables/users/replicas/a'])(
  'finds no application in a tree with only %s',
  async (path) => {
    expect(await idsIn(new RecordedTree({ [path]: {} }))).toEqual([]);
  },
);

it.each(Object.entries(LAYOUTS))(
  'recognizes 2,000 tables of ClickHouse at %s with 10 reads',
  async (_, layout) => {
    const limited = new LimitedSample(readerOf(clickhouseTree(ROOT, 2_000, layout)), 10);
    expect(await clickhouse.recognise(ROOT, new Set(['tables', 'task_queue']), limited)).toBe('certain');
  },
);

it('finds the tables of ClickHouse behind the empty parents of dropped ones', async () => {
  const tree = clickhouseTree(ROOT, 101, LAYOUTS['{uuid}/{shard}']);
  for (let index = 0; index < 100; index += 1)
    tree.delete(`${ROOT}/tables/${LAYOUTS['{uuid}/{shard}'](index)}`);
  const limited = new LimitedSample(readerOf(tree), 600);
  expect(await idsIn(limited)).toEqual([`clickhouse:${ROOT}`]);
  expect((await modelOf(clickhouse, limited, ROOT)).facts).toMatchObject({ tables: 1, isPartial: false });
});
