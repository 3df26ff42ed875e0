import { readdirSync } from 'node:fs';
import type { CleanupPlanBody, CleanupRule } from '@vivarium/contract';
import { nameOf, type Stat } from '@vivarium/jute';
import { DAY_MS } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { readLayouts } from '../../../../../packages/applications/test/layouts.ts';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { ApplicationOwners } from '../../../src/features/applications/ownership/application-owners.ts';
import { nodeKind } from '../../../src/tree/node-kind.ts';
import type { TreeReader } from '../../../src/tree/tree-reader.ts';
import type { Job } from '../../../src/writes/jobs/job.ts';
import type { JobContext } from '../../../src/writes/jobs/job-context.ts';
import { chooseCleanup } from '../../../src/writes/operations/cleanup-choice.ts';
import { readerOf } from '../../features/applications/recorded-reader.ts';

const NOW_MS = 400 * DAY_MS;
const WIDEST: CleanupRule = { days: 0, anyDepth: true, anyChildless: true };
const DEFAULT: CleanupRule = { days: 30, anyDepth: true };
const RECORDED = readdirSync(new URL('../../../../../packages/applications/test/trees', import.meta.url))
  .filter((file) => file.endsWith('.json'))
  .map((file) => file.slice(0, -'.json'.length));

interface Setting {
  readonly statOf?: (path: string) => object;
  readonly context?: Partial<JobContext>;
}

/** Returns a tree whose znodes are over a year old and once had children, unless `statOf` says otherwise. */
function aged(recorded: RecordedTree, statOf: (path: string) => object = () => ({})): TreeReader {
  const reader = readerOf(recorded);
  const stat = async (path: string) => {
    const read = await reader.data(path);
    if (typeof read === 'string') return read;
    const old = { czxid: 1, mzxid: 1, pzxid: 1, ctime: 1, mtime: 1, cversion: 2 };
    return { ...read.stat, ...old, dataLength: read.data?.length ?? 0, ...statOf(path) } as Stat;
  };
  const children = async (path: string) => {
    const read = await reader.children(path);
    return typeof read === 'string' ? read : { ...read, stat: (await stat(path)) as Stat };
  };
  const data = async (path: string) => {
    const read = await reader.data(path);
    return typeof read === 'string' ? read : { ...read, stat: (await stat(path)) as Stat };
  };
  return { ...reader, stat, children, data };
}

async function choose(recorded: RecordedTree, body: CleanupPlanBody, { statOf, context }: Setting = {}) {
  const tree = aged(recorded, statOf);
  const counts: Record<string, number> = {};
  const notes: string[] = [];
  const job = {
    spec: { path: body.path, body },
    signal: new AbortController().signal,
    withRetry: <T>(read: () => Promise<T>) => read(),
    add(name: string, by = 1) {
      counts[name] = (counts[name] ?? 0) + by;
    },
    item: (what: string, path: string, { detail }: { detail?: string } = {}) =>
      notes.push(`${what} ${path} ${detail ?? ''}`.trim()),
    reading: () => ({}),
    advance() {},
    expect() {},
  };
  const selected = ({ names }: { names: string[] }) =>
    Promise.all(names.map(async (name) => ({ name, stat: await tree.stat(`${body.path}/${name}`) })));
  const all = {
    tree,
    replica: () => null,
    kindOf: async (_: string, stat: Stat) => nodeKind(stat.ephemeralOwner),
    writes: { isKeeperSystem: () => false, safeMode: { view: { prefixes: [] } } },
    listings: { get: () => ({ selected }) },
    ownersIn: async (reader: TreeReader) => new ApplicationOwners(reader, 1_000, []),
    wallMs: () => NOW_MS,
    ...context,
  };
  const { groups } = await chooseCleanup(job as unknown as Job<'cleanupPlan'>, all as unknown as JobContext);
  return { offered: groups.flat().map(({ path }) => path), counts, notes };
}

function withLocks(tree: RecordedTree, parent: string, size = 100): RecordedTree {
  for (let index = 0; index < size; index += 1) tree.add(`${parent}/order-${index}`);
  return tree;
}

describe.each(['', '/a/b/c/d/e'])('the widest clean-up with 0 days, of applications below "%s"', (above) => {
  it.each([...readLayouts(above)])('offers nothing of the running application %s', async (_, { tree }) => {
    const { offered, counts } = await choose(tree, { path: '/', rule: WIDEST });
    expect(offered).toEqual([]);
    expect(counts.maybeManaged).toBeUndefined();
  });

  it.each(RECORDED)('offers nothing of the sample tree %s', async (name) => {
    const { offered } = await choose(RecordedTree.read(name, above), { path: '/', rule: WIDEST });
    expect(offered).toEqual([]);
  });
});

describe('the default clean-up', () => {
  it.each([...readLayouts()])('offers nothing of a year-old %s that is not recognised', async (_, layout) => {
    const nobody = async () => null;
    const { offered } = await choose(
      layout.tree,
      { path: '/', rule: DEFAULT },
      {
        statOf: (path) => (layout.neverParents.has(path) ? { cversion: 0 } : {}),
        context: { ownersIn: async () => ({ of: nobody, within: nobody, commandFor: nobody }) },
      },
    );
    expect(offered).toEqual([]);
  });

  it('offers only idle, empty former parents among many with similar names', async () => {
    const tree = withLocks(withLocks(new RecordedTree({}), '/locks', 104), '/few', 99);
    tree.add('/locks/settings').add('/locks/order-0', { text: 'x' }).add('/clock', { text: 'x' });
    const stats: Record<string, object> = {
      '/locks/order-1': { cversion: 0 },
      '/locks/order-2': { pzxid: 60 },
      '/locks/order-3': { pzxid: 40 },
      '/clock': { czxid: 50, mzxid: 50, ctime: NOW_MS - DAY_MS, mtime: NOW_MS - DAY_MS },
    };
    const statOf = (path: string) => stats[path] ?? {};
    const { offered, counts } = await choose(tree, { path: '/', rule: DEFAULT }, { statOf });
    expect(offered.map(nameOf).sort()).toEqual(
      Array.from({ length: 100 }, (_, index) => `order-${index + 4}`).sort(),
    );
    expect(counts).toEqual({ notLock: 99 + 4, recent: 1, undated: 1 });
  });
});

describe('the owner of the znodes of a clean-up', () => {
  it('is found above the path at which it starts', async () => {
    const tree = withLocks(RecordedTree.read('hbase', '/hbase'), '/hbase/replication/rs/a/dr');
    const found = await choose(tree, { path: '/hbase/replication/rs/a/dr', rule: DEFAULT });
    expect(found).toEqual({ offered: [], counts: { managed: 100 }, notes: ['application /hbase HBase'] });
  });

  it('is not Kafka for znodes beside a Kafka without a chroot, but may be Pulsar or Solr', async () => {
    const beside = (name: string) =>
      choose(withLocks(RecordedTree.read(name), '/locks'), { path: '/locks', rule: DEFAULT });
    expect((await beside('kafka')).offered).toHaveLength(100);
    expect((await beside('pulsar')).notes).toEqual(['maybeApplication / Pulsar']);
    expect((await beside('solr')).counts).toEqual({ maybeManaged: 100 });
  });

  const crowded = (parent: string, size: number) => withLocks(new RecordedTree({}), parent, size);
  it.each([
    ['an ancestor may not be listed', crowded('/x/other', 1).hide('/x')],
    ['an ancestor has too many children', crowded('/x', 1_001)],
    ['a recogniser may not read', crowded('/x/brokers', 1).hide('/x/brokers')],
    ['a recogniser gives up', crowded('/x/tables', 200)],
  ])('is unknown if %s', async (_, tree) => {
    const found = await choose(withLocks(tree, '/x/locks'), { path: '/x/locks', rule: WIDEST });
    expect(found).toEqual({ offered: [], counts: { maybeManaged: 100 }, notes: ['maybeApplication /x'] });
  });

  it('is nobody if only an unrelated znode is unreadable', async () => {
    const tree = withLocks(new RecordedTree({ '/a-secret/key': {} }), '/locks').hide('/a-secret');
    expect((await choose(tree, { path: '/locks', rule: DEFAULT })).offered).toHaveLength(100);
  });
});

describe('selected znodes of ClickHouse at a path of its own', () => {
  const tree = new RecordedTree({
    '/t/replicas/live/is_active': { session: '7' },
    '/t/replicas/live/parts/2025_0_0_0': {},
    "/t/replicas/o'ld/parts": {},
    '/t/block_numbers/2024': {},
    '/t/block_numbers/2025': {},
  });
  const select = (path: string, names: string[], applicationsToo = false) =>
    choose(tree, { path, selection: { listing: 'l', names }, applicationsToo });

  it('are kept, and only an inactive replica gets a command', async () => {
    expect(await select('/t/replicas', ['live', "o'ld"])).toEqual({
      offered: [],
      counts: { inUse: 1, managed: 1 },
      notes: [
        'application /t ClickHouse',
        "command /t/replicas/o'ld SYSTEM DROP REPLICA 'o\\'ld' FROM ZKPATH '/t'",
      ],
    });
  });

  it('are deleted after a confirmation, and only a partition without parts gets a command', async () => {
    expect(await select('/t/block_numbers', ['2024', '2025'], true)).toEqual({
      offered: ['/t/block_numbers/2024', '/t/block_numbers/2025'],
      counts: { ofApplications: 2 },
      notes: [
        'application /t ClickHouse',
        "command /t/block_numbers/2024 ALTER TABLE db.table FORGET PARTITION ID '2024'",
      ],
    });
  });
});
