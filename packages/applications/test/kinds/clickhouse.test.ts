import { DAY_MS } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { clickhouse, PLACE } from '../../src/index.ts';
import { clickhouseTree, LAYOUTS } from '../large-trees.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { applicationsAt } from './applications-at.ts';

const ROOT = '/clickhouse';
const TABLE = `${ROOT}/tables/01/events`;
const SECOND = `${TABLE}/replicas/ch-2`;
const sample = () => RecordedTree.read('clickhouse', ROOT);
const numbered = (prefix: string, n: number) => `${prefix}${String(n).padStart(10, '0')}`;
const problems = (tree: RecordedTree, nowMs = 0) => problemsIn(clickhouse, tree, ROOT, nowMs);
const factsOf = async (tree: RecordedTree) => (await modelOf(clickhouse, tree, ROOT)).facts;

function withLog(tree: RecordedTree, entries: number): RecordedTree {
  for (let n = 0; n < entries; n += 1) tree.add(numbered(`${TABLE}/log/log-`, n));
  return tree.add(`${TABLE}/replicas/ch-1/log_pointer`, { text: String(entries) });
}

it('recognizes the replicated tables of ClickHouse below any root', async () => {
  for (const root of [ROOT, '/prod/clickhouse'])
    expect(await applicationsAt(RecordedTree.read('clickhouse', root), root)).toMatchObject([
      {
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
        clients: ['ch-1', 'ch-2'].map((name, at) => ({ session: `s-10${at + 1}`, role: 'replica', name })),
      },
    ]);
});

it('names a table after its database, and finds nothing wrong with a healthy one', async () => {
  expect(statusesOf(await modelOf(clickhouse, sample(), ROOT))).toEqual({ 'default.events 01/events': 'ok' });
  expect(await problems(sample(), DAY_MS)).toEqual([]);
});

it('reads the tables of current versions of ClickHouse, whose paths begin with a UUID', async () => {
  // The tree was recorded from chdb (embedded ClickHouse), which registers replicas but cannot activate them.
  const tree = RecordedTree.read('clickhouse-26', ROOT);
  expect(await applicationsAt(tree, ROOT)).toMatchObject([
    { facts: { servers: 0, tables: 1, replicas: 2, inactive: 2, isPartial: false }, clients: [] },
  ]);
  expect(await problems(tree)).toMatchObject([{ kind: 'gone' }]);
});

it('finds a table at any depth, and does not take another folder named tables for ClickHouse', async () => {
  const deep = clickhouseTree(ROOT, 1, () => 'eu/prod/01/shop/v2/events');
  expect(await clickhouse.recognise(ROOT, new Set(['tables']), deep)).toBe('certain');
  expect(await factsOf(deep)).toMatchObject({ tables: 1, isPartial: false });
  expect(await applicationsAt(new RecordedTree({ '/app/tables/users/replicas/a': {} }), '/app')).toEqual([]);
});

it('reports a stopped replica, whose queue is empty however far it is behind the log', async () => {
  const tree = withLog(sample(), 1_158)
    .delete(`${SECOND}/is_active`)
    .delete(`${SECOND}/queue/queue-0000000000`);
  expect(await factsOf(tree)).toMatchObject({ servers: 1, replicas: 2, inactive: 1 });
  expect(await problems(tree)).toMatchObject([
    {
      kind: 'copiesMissing',
      texts: { en: { fix: expect.stringMatching(/^Check whether .* \(ch-2\) are running\./) } },
    },
    {
      kind: 'backlog',
      level: 'now',
      value: 1_157,
      texts: { en: { text: 'ClickHouse ch-2 is lagging on events' } },
    },
  ]);
});

it('counts a lost replica as recovering while it clones another, and ignores its pointer', async () => {
  const tree = withLog(sample(), 1_158).add(`${SECOND}/is_lost`, { text: '1' });
  const { units, backlogs } = await modelOf(clickhouse, tree, ROOT);
  expect(units?.[0]).toMatchObject({
    copies: [{ state: 'working' }, { state: 'recovering' }],
    note: { en: 'marked as lost: ch-2' },
  });
  expect(backlogs?.[0]).toMatchObject({ waiting: 1, cells: { table: 'events', replica: 'ch-2' } });
});

it('reports a table that is read-only on servers which serve other tables', async () => {
  const tree = clickhouseTree(ROOT, 2, LAYOUTS['{shard}/{table}']);
  for (const server of ['ch-1', 'ch-2']) tree.delete(`${ROOT}/tables/01/t0001/replicas/${server}/is_active`);
  expect(await problems(tree)).toMatchObject([{ kind: 'unitsDown', value: 1 }]);
  expect(await problems(tree.add(`${ROOT}/tables/01/t0001/dropped`))).toEqual([]);
});

it('does not call replicas active or behind if they may not be read', async () => {
  const unlisted = sample().hide(`${TABLE}/replicas`);
  expect(await factsOf(unlisted)).toMatchObject({ servers: null, inactive: null });
  expect(await problems(unlisted)).toEqual([]);
  const masked = withLog(sample(), 1_158)
    .delete(`${SECOND}/queue/queue-0000000000`)
    .hide(`${SECOND}/log_pointer`);
  expect((await modelOf(clickhouse, masked, ROOT)).backlogs?.[0]?.waiting).toBeNull();
  expect(await problems(masked)).toEqual([]);
});

it('reports a host that does not run ON CLUSTER statements, unless it is running one or has gone on', async () => {
  const [host, entry] = ['127%2E0%2E0%2E1:28122', `${ROOT}/task_queue/ddl/query-000000000`];
  const stuck = () => sample().delete(`${entry}0/finished/${host}`);
  expect(await problems(stuck(), 60_000)).toEqual([]);
  expect(await problems(stuck(), DAY_MS)).toMatchObject([
    {
      level: 'soon',
      texts: { en: { text: 'ClickHouse 127.0.0.1:28122 is not executing ON CLUSTER statements' } },
    },
  ]);
  expect(await problems(stuck().add(`${entry}0/active/${host}`), DAY_MS)).toEqual([]);
  const later = stuck()
    .add(`${entry}1`, { text: `version: 1\nhosts: ['${host}']\n` })
    .add(`${entry}1/finished/${host}`);
  expect(await problems(later, DAY_MS)).toEqual([]);
});

it('advises on parts that were lost', async () => {
  expect(await problems(sample().add(`${TABLE}/lost_part_count`, { text: '3' }))).toMatchObject([
    { level: 'advice', texts: { en: { text: 'ClickHouse has lost 3 data parts' } } },
  ]);
});

it.each(Object.entries(LAYOUTS))('estimates 2,000 tables at %s from the first ones', async (_, layout) => {
  const tree = clickhouseTree(ROOT, 2_000, layout);
  let left = 420;
  const { facts } = await clickhouse.read(ROOT, {
    node: (path) => tree.node(path),
    names: (path) => tree.names(path),
    parts: (reader, paths) => Promise.all(paths.map((path) => (left-- > 0 ? reader.read(path, tree) : null))),
  });
  expect(facts).toMatchObject({ servers: 2, inactive: 0, tablesEstimate: 2_000, isPartial: true });
  expect(facts.tables).toBeLessThan(420);
});

it('keeps a table through an insert, and reads it again when a replica stops', () => {
  const insert = ['/log/log-0000000007', '/replicas/r/log_pointer', '/replicas/r/queue/queue-0000000003'];
  const other = [
    '/blocks/1_2_3',
    '/block_numbers/1/block-0000000001',
    '/replicas/r/parts/1_0_0_0',
    '/temp/x',
  ];
  expect([...insert, ...other].filter((path) => PLACE.agedBy?.test(path))).toEqual(insert);
  for (const path of ['', '/replicas/r', '/replicas/r/is_active', '/replicas/r/is_lost', '/lost_part_count'])
    expect(path).not.toMatch(PLACE.agedBy as RegExp);
});

it('names the statement that removes a replica only if it is inactive, and quotes its name', async () => {
  const tree = sample().add(`${TABLE}/replicas/o'ld`);
  expect(await clickhouse.removalOf(SECOND, tree)).toBeNull();
  expect(await clickhouse.removalOf(`${TABLE}/replicas/o'ld`, tree)).toBe(
    `SYSTEM DROP REPLICA 'o\\'ld' FROM ZKPATH '${TABLE}'`,
  );
});

it('does not offer to remove a replica that has the only copy of a part', async () => {
  const tree = sample().add(`${TABLE}/replicas/old/parts/all_9_9_0`);
  expect(await clickhouse.removalOf(`${TABLE}/replicas/old`, tree)).toBeNull();
  tree.add(`${SECOND}/parts/all_9_9_0`);
  expect(await clickhouse.removalOf(`${TABLE}/replicas/old`, tree)).toMatch(/DROP REPLICA/);
});
