import { expect, it } from 'vitest';
import { clickhouseTree, LAYOUTS } from './large-trees.ts';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

const TABLE = '/clickhouse/tables/01/events';

it('recognizes the replicated tables of ClickHouse at any depth', async () => {
  for (const root of ['/clickhouse', '/prod/clickhouse'])
    expect(await applicationsIn(RecordedTree.read('clickhouse', root))).toEqual([
      {
        root,
        certainty: 'certain',
        facts: {
          kind: 'clickhouse',
          servers: 2,
          tables: 1,
          replicas: 2,
          inactive: 0,
          isPartial: false,
          tablesEstimate: null,
        },
        clients: ['ch-1', 'ch-2'].map((name, at) => ({
          session: `s-10${at + 1}`,
          role: 'replica',
          name,
          path: `${root}/tables/01/events/replicas/${name}`,
        })),
      },
    ]);
});

it('recognizes the tables of current versions of ClickHouse, whose paths begin with a UUID', async () => {
  // The tree was recorded from chdb (embedded ClickHouse), which registers replicas but cannot activate them.
  expect(await applicationsIn(RecordedTree.read('clickhouse-26', '/clickhouse'))).toMatchObject([
    {
      root: '/clickhouse',
      facts: { servers: 0, tables: 1, replicas: 2, inactive: 2, isPartial: false },
      clients: [],
    },
  ]);
});

it('counts replicas of ClickHouse without a server', async () => {
  const tree = RecordedTree.read('clickhouse', '/clickhouse').delete(`${TABLE}/replicas/ch-2/is_active`);
  expect(await applicationsIn(tree)).toMatchObject([{ facts: { servers: 1, replicas: 2, inactive: 1 } }]);
});

it('does not call replicas of ClickHouse active if they may not be listed', async () => {
  const tree = RecordedTree.read('clickhouse', '/clickhouse').hide(`${TABLE}/replicas`);
  expect(await applicationsIn(tree)).toMatchObject([{ facts: { servers: null, inactive: null } }]);
});

it.each(Object.entries(LAYOUTS))('recognizes 2,000 tables at %s with few reads', async (_, layout) => {
  for (const root of ['/clickhouse', '/prod/eu/clickhouse']) {
    const sample = clickhouseTree(root, 2_000, layout).limited(130);
    const facts = {
      servers: 2,
      tables: 20,
      replicas: 40,
      inactive: 0,
      tablesEstimate: 2_000,
      isPartial: true,
    };
    expect(await applicationsIn(sample)).toMatchObject([{ root, certainty: 'certain', facts }]);
    expect(sample.isSpent).toBe(false);
  }
});

it('finds the tables of ClickHouse behind the empty parents of dropped ones', async () => {
  const tree = clickhouseTree('/clickhouse', 101, LAYOUTS['{uuid}/{shard}']);
  for (let at = 0; at < 100; at += 1) tree.delete(`/clickhouse/tables/${LAYOUTS['{uuid}/{shard}'](at)}`);
  expect(await applicationsIn(tree.limited(600))).toMatchObject([{ facts: { tables: 1, isPartial: false } }]);
});
