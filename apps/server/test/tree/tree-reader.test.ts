import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { lineLogger, type RunningServer, recoverDirectory, startServer, zooConfigFrom } from '@vivarium/host';
import { ErrorCode, Perms } from '@vivarium/jute';
import { ReplicaReader, TreeReplica } from '@vivarium/observe';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { clientTree } from '../../src/tree/client-tree.ts';
import { preferReplica, replicaTree } from '../../src/tree/replica-tree.ts';
import { dataOrStat, orThrow, type TreeReader } from '../../src/tree/tree-reader.ts';

const READS = ['stat', 'data', 'children', 'acl'] as const;
const ANYONE_READS = { scheme: 'world', id: 'anyone', perms: Perms.read };
const ANN = { scheme: 'digest', id: 'ann:aGFzaA==', perms: Perms.read | Perms.admin };
let dataDir: string;
let server: RunningServer;
let client: ZooKeeper;
let replica: ReplicaReader;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-tree-'));
  const config = zooConfigFrom({ dataDir, clientPortAddress: '127.0.0.1', clientPort: '0' });
  const start = async (): Promise<void> => {
    server = await startServer(config, { logger: lineLogger(() => undefined) });
    client = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
    await client.connect();
  };
  await start();
  await client.create('/app', 'one');
  await client.setData('/app', 'two');
  await client.create('/app/empty', '');
  await client.create('/app/null', null);
  await client.create('/shared', '', { acl: [ANYONE_READS, ANN] });
  await client.create('/secret', 'hidden', { acl: [ANN] });
  await client.close();
  await server.stop();
  const directory = join(dataDir, 'version-2');
  const state = await recoverDirectory(
    { snapshotDirectory: directory, logDirectory: directory },
    { trustEmptySnapshot: false },
  );
  replica = new ReplicaReader(new TreeReplica(state), () => []);
  await start();
  await client.create('/newer', 'not in the replica');
});

afterAll(async () => {
  await client.close();
  await server.stop();
  await rm(dataDir, { recursive: true });
});

const ensemble = clientTree(() => client);
const disconnected = (): never => {
  throw new ZooKeeperError(ErrorCode.connectionLoss);
};
const text = (data: Uint8Array | null) => (data === null ? null : Buffer.from(data).toString());

describe.each<[string, TreeReader, TreeReader]>([
  ['a client', ensemble, clientTree(disconnected)],
  ['a replica', replicaTree(() => replica), replicaTree(disconnected)],
])('a tree reader over %s', (_, tree, unavailable) => {
  it('returns the stat that ZooKeeper returns, with each kind of read', async () => {
    const stat = await client.exists('/app');
    expect(stat).toMatchObject({ version: 1, dataLength: 3, numChildren: 2 });
    expect(await tree.stat('/app')).toEqual(stat);
    for (const read of ['data', 'children', 'acl'] as const)
      expect(await tree[read]('/app')).toMatchObject({ stat });
  });

  it('distinguishes empty data from no data', async () => {
    const reads = await Promise.all(['/app', '/app/empty', '/app/null'].map((path) => tree.data(path)));
    expect(reads.map((read) => text(orThrow(read).data))).toEqual(['two', '', null]);
  });

  it('lists the names of the children, in a new array each time', async () => {
    expect(
      orThrow(await tree.children('/app'))
        .children.splice(0)
        .sort(),
    ).toEqual(['empty', 'null']);
    expect(orThrow(await tree.children('/app')).children).toHaveLength(2);
    expect(await tree.children('/app/empty')).toMatchObject({ children: [] });
  });

  it('masks the hash of a digest id in an ACL', async () => {
    expect(orThrow(await tree.acl('/shared')).acl).toEqual([ANYONE_READS, { ...ANN, id: 'ann:x' }]);
  });

  it.each(READS)(
    'answers %s with NONODE for a missing znode and NOAUTH for a protected one',
    async (read) => {
      expect(await tree[read]('/app/none')).toBe('NONODE');
      expect(await tree[read]('/secret')).toBe('NOAUTH');
    },
  );

  it.each(READS)('rejects %s if the tree is unavailable', async (read) => {
    await expect(unavailable[read]('/app')).rejects.toMatchObject({ codeName: 'CONNECTIONLOSS' });
  });
});

it('returns only the stat of a protected znode from a replica that shows all stats', async () => {
  const tree = replicaTree(() => replica, { showsAllStats: true });
  expect(await dataOrStat(tree, '/secret')).toEqual({ stat: expect.objectContaining({ dataLength: 6 }) });
  expect(await tree.children('/secret')).toBe('NOAUTH');
});

describe('a tree reader that prefers the replica', () => {
  it.each(['stat', 'data', 'children'] as const)('asks the ensemble for %s only if refused', async (read) => {
    const asked = vi.fn(() => client);
    const tree = preferReplica(() => replica, clientTree(asked));
    expect(await tree[read]('/app')).toBeTypeOf('object');
    expect(asked).not.toHaveBeenCalled();
    expect(await tree[read]('/newer')).toBeTypeOf('object');
    expect(await tree[read]('/secret')).toBe('NOAUTH');
    expect(asked).toHaveBeenCalledTimes(2);
  });

  it.each(READS)('reads %s from the ensemble while there is no replica', async (read) => {
    expect(await preferReplica(() => null, ensemble)[read]('/app')).toEqual(await ensemble[read]('/app'));
  });
});
