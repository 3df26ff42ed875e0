import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ClientState, oneShotWatch, ZooKeeper, type ZooKeeperOptions } from '../src/index.ts';
import { serveSrvRecords } from './name-server.ts';
import { untilState } from './until-state.ts';

// Tests the client against a Vivarium server, with real sockets and files.

let folder: string;
const ends: (() => Promise<unknown>)[] = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'client-'));
});

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
  rmSync(folder, { recursive: true });
});

async function member(keys: Record<string, string> = {}): Promise<RunningServer> {
  const config = zooConfigFrom({
    dataDir: join(folder, 'data'),
    clientPort: '0',
    clientPortAddress: '127.0.0.1',
    tickTime: '500',
    extendedTypesEnabled: 'true',
    ...keys,
  });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  ends.push(() => server.stop());
  return server;
}

async function connected(connectString: string, options: ZooKeeperOptions = {}): Promise<ZooKeeper> {
  const client = new ZooKeeper(connectString, options);
  ends.push(() => client.close({ deadlineMs: 500 }));
  await client.connect();
  return client;
}

const text = (data: Uint8Array | null) => (data === null ? null : Buffer.from(data).toString());

describe('a client of one of our own members', () => {
  it('creates nodes of every mode', async () => {
    const { clientPort } = await member();
    const client = await connected(`127.0.0.1:${clientPort}`);
    expect((await client.create('/plain', 'x')).stat).toMatchObject({ dataLength: 1, version: 0 });
    expect((await client.create('/s-', null, { mode: 'persistentSequential' })).path).toBe('/s-0000000001');
    const ephemeral = await client.create('/e-', 'x', { mode: 'ephemeralSequential' });
    expect(ephemeral.stat.ephemeralOwner).not.toBe(0n);
    await client.create('/c', null, { mode: 'container' });
    await client.create('/t', null, { mode: 'persistentWithTTL', ttlMs: 60_000 });
    const numbered = { mode: 'persistentSequentialWithTTL', ttlMs: 60_000 } as const;
    expect((await client.create('/t-', null, numbered)).path).toBe('/t-0000000005');
    expect(await client.getEphemerals()).toEqual([ephemeral.path]);
    expect(await client.getAllChildrenNumber('/')).toBeGreaterThan(5);
    expect(() => client.create('/t', null, { mode: 'persistentWithTTL' })).toThrow(TypeError);
    expect(() => client.create('/p', null, { ttlMs: 5 })).toThrow(TypeError);
  });

  it('reads nodes, writes them with a version, and deletes them', async () => {
    const { clientPort } = await member();
    const client = await connected(`127.0.0.1:${clientPort}`);
    await client.create('/a', 'one');
    await expect(client.setData('/a', 'x', { version: 5 })).rejects.toMatchObject({ codeName: 'BADVERSION' });
    expect((await client.setData('/a', 'two', { version: 0 })).version).toBe(1);
    expect(text((await client.getData('/a')).data)).toBe('two');
    await client.setData('/a', null);
    expect((await client.getData('/a')).data).toBeNull();
    await client.create('/a/b');
    await expect(client.delete('/a')).rejects.toMatchObject({ codeName: 'NOTEMPTY', path: '/a' });
    expect((await client.getChildren('/a')).children).toEqual(['b']);
    await client.sync('/a');
    await client.delete('/a/b');
    await client.delete('/a', { version: 2 });
    expect(await client.exists('/a')).toBeNull();
  });

  it('reads its identities, ACLs and the errors of missing permissions', async () => {
    const { clientPort } = await member();
    const client = await connected(`127.0.0.1:${clientPort}`);
    await client.create('/mine');
    await client.addAuth('digest', 'user:secret');
    expect((await client.whoAmI()).map(({ scheme, user }) => `${scheme} ${user}`).sort()).toEqual([
      'digest user',
      'ip 127.0.0.1',
    ]);
    await client.setACL('/mine', [{ perms: 31, scheme: 'auth', id: '' }], { version: 0 });
    expect((await client.getACL('/mine')).acl).toMatchObject([{ perms: 31, scheme: 'digest' }]);
    const stranger = await connected(`127.0.0.1:${clientPort}`);
    await expect(stranger.getData('/mine')).rejects.toMatchObject({ codeName: 'NOAUTH' });
  });

  it('opens a second session with the same credentials', async () => {
    const { clientPort } = await member();
    const client = await connected(`127.0.0.1:${clientPort}`);
    await client.addAuth('digest', 'user:secret');
    await client.create('/shared', 'x', { acl: [{ perms: 31, scheme: 'auth', id: '' }] });
    const sibling = client.sibling();
    await sibling.connect();
    expect(Buffer.from((await sibling.getData('/shared')).data ?? []).toString()).toBe('x');
    await sibling.close();
    expect(client.state.name).toBe('connected');
  });

  it('commits several operations together or not at all', async () => {
    const { clientPort } = await member();
    const client = await connected(`127.0.0.1:${clientPort}/app`);
    const root = await connected(`127.0.0.1:${clientPort}`);
    await root.create('/app');
    const results = await client
      .multi()
      .create('/a', '1')
      .setData('/a', '2', { version: 0 })
      .check('/a', { version: 1 })
      .create('/c', null, { mode: 'container' })
      .delete('/c')
      .commit();
    expect(results.map(({ type }) => type)).toEqual(['created', 'dataSet', 'checked', 'created', 'deleted']);
    expect(results[0]).toMatchObject({ path: '/a' });
    const failing = client.multi().delete('/a').create('/b/c').create('/d').commit();
    await expect(failing).rejects.toMatchObject({ codes: [0, -101, -2], failedIndex: 1, path: '/b/c' });
    const reads = await client.multiRead([
      { type: 'getData', path: '/a' },
      { type: 'getChildren', path: '/' },
      { type: 'getData', path: '/absent' },
    ]);
    expect(reads).toMatchObject([
      { type: 'data', path: '/a', stat: { version: 1 } },
      { type: 'children', path: '/', children: ['a'] },
      { type: 'failed', path: '/absent', code: -101 },
    ]);
    expect(await client.multi().commit()).toEqual([]);
  });

  it('sets one-shot and persistent watches, and removes them', async () => {
    const { clientPort } = await member();
    const client = await connected(`127.0.0.1:${clientPort}`);
    const stream = await client.addWatch('/', 'persistentRecursive');
    const { watch, fired } = oneShotWatch();
    await client.exists('/a', { watch });
    const { path, stat } = await client.create('/a');
    expect(await fired).toEqual({ type: 'created', path, zxid: stat.czxid });
    expect(await stream.next()).toEqual({ done: false, value: { type: 'created', path, zxid: stat.czxid } });
    await stream.return();
    await client.create('/b');
    const child = oneShotWatch();
    await client.getChildren('/', { watch: child.watch });
    await client.removeWatches('/', 'children');
    expect(await child.fired).toEqual({ type: 'lost', cause: 'removed' });
    await expect(client.removeWatches('/', 'children')).rejects.toMatchObject({ codeName: 'NOWATCHER' });
  });
});

describe('a member that restarts', () => {
  it('keeps the session, its ephemeral nodes and its watches', async () => {
    const first = await member();
    const port = String(first.clientPort);
    const client = await connected(`127.0.0.1:${port}`, { sessionTimeoutMs: 10_000 });
    await client.create('/e', null, { mode: 'ephemeral' });
    const { watch, fired } = oneShotWatch();
    await client.getData('/e', { watch });
    const { sessionId } = client.state as ClientState & { sessionId: string };
    const gone = untilState(client, 'disconnected');
    await first.stop();
    await gone;
    const back = untilState(client, 'connected');
    await member({ clientPort: port });
    await back;
    expect(client.state).toMatchObject({ sessionId, reattached: true });
    expect(await client.exists('/e')).not.toBeNull();
    const { mzxid } = await client.setData('/e', 'x');
    expect(await fired).toEqual({ type: 'dataChanged', path: '/e', zxid: mzxid });
  });
});

describe('a client with a dns-srv:// name', () => {
  const NAME = 'dns-srv://_zookeeper._tcp.vivarium.test';

  it('uses the chroot, and keeps its session when the records change', async () => {
    let server = await member();
    await serveSrvRecords(() => [server.clientPort ?? 0]);
    await (await connected(NAME)).create('/app');
    const client = await connected(`${NAME}/app`);
    await client.create('/mine', null, { mode: 'ephemeral' });
    await server.stop();
    server = await member();
    await expect.poll(() => client.peer?.address).toBe(`localhost:${server.clientPort}`);
    expect((await client.getChildren('/')).children).toEqual(['mine']);
  });

  it('says that there are no records, and connects once there are', async () => {
    const ports: number[] = [];
    await serveSrvRecords(() => ports);
    const client = new ZooKeeper(NAME);
    ends.push(() => client.close());
    const read = client.exists('/');
    await expect.poll(() => client.state).toMatchObject({ cause: expect.stringContaining('SRV records') });
    ports.push((await member()).clientPort ?? 0);
    expect(await read).not.toBeNull();
  });

  it.each(['dns-srv://', 'dns-srv://a:2181', 'dns-srv://a,b'])('refuses %s', (name) => {
    expect(() => new ZooKeeper(name)).toThrow('one DNS name');
  });
});
