import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BulkReader, ZooKeeper, type ZooKeeperOptions } from '@vivarium/client';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { Perms } from '@vivarium/jute';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { clientTree } from '../../../src/tree/client-tree.ts';
import { kindsOf } from '../../../src/tree/node-kind.ts';
import { Job } from '../../../src/writes/jobs/job.ts';
import type { JobSpec } from '../../../src/writes/jobs/job-spec.ts';
import { readSubtree, type SubtreeNode, type WalkWants } from '../../../src/writes/jobs/read-subtree.ts';

const KINDS = ['stat', 'data', 'names', 'children', 'acl'] as const;
const PATHS = ['/top', '/top/a', '/top/denied', '/top/secret', '/top/a/leaf'];

let dataDir: string;
let server: RunningServer;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-subtree-'));
  const config = zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' });
  server = await startServer(config, { logger: lineLogger(() => undefined) });
  const owner = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  const denied = { acl: [{ perms: Perms.write, scheme: 'world', id: 'anyone' }] };
  for (const path of PATHS) await owner.create(path, path, path === '/top/denied' ? denied : {});
  await owner.close();
});
afterEach(() => void vi.restoreAllMocks());
afterAll(async () => {
  await server.stop();
  await rm(dataDir, { recursive: true });
});

/** Reads /top. Returns the znodes, the reads by kind, and what the job reported. */
async function read(wants: WalkWants, options: ZooKeeperOptions = {}) {
  const client = new ZooKeeper(`127.0.0.1:${server.clientPort}`, options);
  const spies = KINDS.map((kind) => [kind, vi.spyOn(BulkReader.prototype, kind)] as const);
  const reported: unknown[] = [];
  const spec = { kind: 'search', path: '/top', author: { who: 'ada' }, body: {} } as JobSpec;
  const job: Job = new Job('job', spec, Date.now, () => reported.push(job.view.holdsBack));
  const tree = clientTree(() => client);
  const sources = { client: () => client, tree, replica: () => null, kindOf: kindsOf(() => null) };
  const nodes: SubtreeNode[] = [];
  for await (const chunk of readSubtree(job, sources, '/top', wants)) nodes.push(...chunk);
  await client.close();
  expect(nodes.map(({ path, fault }) => [path, fault])).toEqual(
    PATHS.map((path) => [path, path === '/top/denied' ? 'NOAUTH' : null]),
  );
  const counts = spies.map(([kind, spy]) => [kind, spy.mock.calls.length] as const);
  return { nodes, reads: Object.fromEntries(counts.filter(([, count]) => count > 0)), reported };
}

it('reads the value of each znode once, lists only parents, and withholds masked values', async () => {
  const { nodes, reads } = await read({ data: (path) => path === '/top/secret', acl: false });
  expect(
    nodes.map(({ value }) => (value.is === 'known' ? String(Buffer.from(value.data ?? [])) : value)),
  ).toEqual([
    '/top',
    '/top/a',
    expect.objectContaining({ is: 'denied' }),
    { is: 'masked', isNull: false },
    '/top/a/leaf',
  ]);
  expect(reads).toEqual({ data: 5, names: 2, stat: 1 });
});

it('reads no value for the stats of a subtree', async () => {
  const { nodes, reads } = await read({ data: false, acl: false });
  expect(nodes[1]?.stat).toMatchObject({ dataLength: 6, numChildren: 1 });
  expect(reads).toEqual({ children: 5, stat: 1 });
});

it('reads only names, except of the znodes whose stat is wanted', async () => {
  const { nodes, reads } = await read({ data: false, acl: false, stat: (path) => path === '/top/a' });
  expect(nodes[1]).toMatchObject({ hasStat: true, stat: { dataLength: 6 } });
  expect(reads).toEqual({ names: 4, children: 1, stat: 1 });
});

it('shows in the job that its reads are limited, until it has read the subtree', async () => {
  const { reported } = await read(
    { data: (path) => path === '/top/secret', acl: true },
    { beforeRead: () => Promise.resolve() },
  );
  expect(reported).toContain('limit');
  await expect.poll(() => reported.at(-1)).toBeUndefined();
});
