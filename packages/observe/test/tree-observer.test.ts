// @module-tag ci
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TreeCache, ZooKeeper } from '@vivarium/client';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Keeper } from '../../../e2e/harness/keeper.ts';
import { Relay } from '../../../e2e/harness/relay.ts';
import { systemClock } from '../src/clock.ts';
import { type TreeChange, TreeObserver } from '../src/index.ts';
import { ManualClock } from './manual-clock.ts';
import { RequestFaults } from './request-faults.ts';

let folder: string;
const ends: (() => Promise<unknown>)[] = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'tree-'));
});

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
  rmSync(folder, { recursive: true });
});

async function serverIn(name: string): Promise<RunningServer> {
  const config = zooConfigFrom({
    dataDir: join(folder, name),
    clientPort: '0',
    clientPortAddress: '127.0.0.1',
    tickTime: '500',
    '4lw.commands.whitelist': '*',
  });
  const server = await startServer(config, { logger: lineLogger(() => undefined) });
  ends.push(() => server.stop());
  return server;
}

/**
 * Creates an observer that connects through a proxy, and a second client that connects directly. Records the changes
 * that the observer reports.
 */
async function rig({
  old = false,
  freshAfterMs = 30_000,
  clock = systemClock,
  sessionTimeoutMs = 4_000,
} = {}) {
  const server = await serverIn('one');
  const faults = new RequestFaults();
  faults.old = old;
  const proxy = await Relay.before(server.clientPort as number, faults);
  ends.push(() => proxy.close());
  const other = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  await other.connect();
  ends.push(() => other.close());
  const told: TreeChange[] = [];
  let wake: () => void = () => undefined;
  const tree = new TreeObserver({
    open: () => new ZooKeeper(`127.0.0.1:${proxy.port}`, { sessionTimeoutMs, dropWatchesWhenBehind: true }),
    clock,
    freshAfterMs,
    onChange: (change) => {
      if (change.type !== 'state') told.push(change);
      wake();
    },
  });
  ends.push(() => tree.stop());
  /** Waits for the reported changes to meet a condition, then returns and clears them. */
  const drainWhen = async (condition: (lines: string[]) => boolean): Promise<string[]> => {
    while (!condition(lines())) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
    const seen = lines();
    told.length = 0;
    return seen;
  };
  const lines = () =>
    told.map((each) => `${each.type} ${'path' in each ? each.path : 'cause' in each ? each.cause : ''}`);
  return { server, proxy, faults, other, tree, drainWhen };
}

describe('TreeObserver', () => {
  it('reports changes of another client in order', async () => {
    const { other, tree, drainWhen } = await rig();
    tree.start();
    expect(await drainWhen((lines) => lines.length > 0)).toEqual(['reset connected']);
    expect(tree.watching).toBe('recursive');
    await other.create('/a', 'x');
    await other.create('/a/b');
    await other.setData('/a', 'y');
    await other.delete('/a/b');
    expect(await drainWhen((lines) => lines.length === 7)).toEqual([
      'created /a',
      'children /',
      'created /a/b',
      'children /a',
      'data /a',
      'deleted /a/b',
      'children /a',
    ]);
  });

  it('lists a page of children by name with their stats, however many there are', async () => {
    const { other, tree, drainWhen } = await rig();
    tree.start();
    await drainWhen((lines) => lines.length > 0);
    await other.create('/many');
    const names = Array.from({ length: 300 }, (_, i) => `n${String(i).padStart(3, '0')}`);
    await Promise.all(names.map((name) => other.create(`/many/${name}`, name)));
    const listing = await tree.list('/many', { offset: 290, limit: 50 });
    expect(listing).toMatchObject({ path: '/many', total: 300, offset: 290, stat: { numChildren: 300 } });
    expect(listing.children.map(({ name }) => name)).toEqual(names.slice(290));
    expect(listing.children.every(({ stat }) => stat?.dataLength === 4)).toBe(true);
    expect((await tree.list('/many')).children).toHaveLength(200);
    const [first, second, third] = listing.children;
    const descending = await tree.list('/many', { after: third?.name, limit: 2, isDescending: true });
    expect(descending.children).toEqual([second, first]);
    await expect(tree.list('/absent')).rejects.toMatchObject({ codeName: 'NONODE' });
  });

  it('lists a node without its stat if it may not be read', async () => {
    const { other, tree, drainWhen } = await rig();
    tree.start();
    await drainWhen((lines) => lines.length > 0);
    await other.create('/secret', 'x', { acl: [{ perms: 1, scheme: 'digest', id: 'u:x' }] });
    const { children } = await tree.list('/');
    expect(children).toMatchObject([
      { name: 'secret', stat: null },
      { name: 'zookeeper', stat: { version: 0 } },
    ]);
  });

  it('reports a reset after a lost connection, and then further changes', async () => {
    const { proxy, other, tree, drainWhen } = await rig();
    tree.start();
    await drainWhen((lines) => lines.length > 0);
    proxy.cut();
    expect(await drainWhen((lines) => lines.length > 0)).toEqual(['reset reconnected']);
    await other.create('/a');
    expect(await drainWhen((lines) => lines.length > 1)).toEqual(['created /a', 'children /']);
  });

  it('opens a new session when the server does not know the old one', async () => {
    const { proxy, tree, drainWhen } = await rig();
    tree.start();
    await drainWhen((lines) => lines.length > 0);
    const before = tree.session;
    // A server of another ensemble does not know this session. It needs more transactions than the first server,
    // because servers refuse clients that have seen a newer zxid.
    const second = await serverIn('two');
    proxy.target = second.clientPort as number;
    const filler = new ZooKeeper(`127.0.0.1:${second.clientPort}`);
    await filler.connect();
    for (const path of ['/x', '/y', '/z']) await filler.create(path);
    await filler.close();
    proxy.cut();
    expect(await drainWhen((lines) => lines.length > 0)).toEqual(['reset new-session']);
    expect(tree.session).not.toBe(before);
    await tree.session.create('/new');
    expect(await drainWhen((lines) => lines.length > 1)).toEqual(['created /new', 'children /']);
  });

  it('opens a new session when every server refuses the old one, for example after its data were deleted', async () => {
    const { proxy, other, tree, drainWhen } = await rig({ freshAfterMs: 200 });
    tree.start();
    await drainWhen((lines) => lines.length > 0);
    await other.create('/a');
    await drainWhen((lines) => lines.length > 1);
    const empty = await serverIn('two');
    proxy.target = empty.clientPort as number;
    proxy.cut();
    expect(await drainWhen((lines) => lines.length > 0)).toEqual(['reset new-session']);
    expect((await tree.list('/')).children.map(({ name }) => name)).toEqual(['zookeeper']);
  });

  it('uses one-shot watches if the server supports no others', async () => {
    const { other, tree, drainWhen } = await rig({ old: true });
    tree.start();
    // An old server disconnects after refusing addWatch. The observer reconnects and emits its `reset` event again.
    expect(await drainWhen((lines) => lines.length === 2)).toEqual(['reset connected', 'reset reconnected']);
    expect(tree.watching).toBe('one-shot');
    await other.create('/a');
    expect((await tree.list('/')).children.map(({ name }) => name)).toEqual(['a', 'zookeeper']);
    await other.setData('/a', 'x');
    await other.create('/b');
    expect(await drainWhen((lines) => lines.length === 2)).toEqual(['data /a', 'children /']);
    // The watches are one-shot, so no further event arrives until `tree.list` fetches the children again.
    await other.create('/c');
    await tree.list('/');
    await other.create('/d');
    expect(await drainWhen((lines) => lines.length > 0)).toEqual(['children /']);
  });
});

it('narrows to what is read when it falls behind, asks for reloads, and widens when the writes end', async () => {
  const clock = new ManualClock();
  const { faults, other, tree, drainWhen } = await rig({ clock, sessionTimeoutMs: 10_000 });
  const busy = await other.createNode('/busy'.padEnd(4_000, 'x'));
  await other.create('/open');
  tree.start();
  await drainWhen((lines) => lines.length > 0);
  const { session } = tree;
  const pass = async (ms: number): Promise<void> => {
    // A sync waits for the reads and events that are under way.
    await session.sync('/');
    await session.sync('/');
    clock.pass(ms);
  };
  const write = async (path: string): Promise<void> => {
    await pass(1_000);
    await other.setData(path, 'x');
  };

  faults.dropsPings = true;
  await vi.waitUntil(() => other.setData(busy, 'x').then(() => tree.isNarrowed), { timeout: 60_000 });
  faults.dropsPings = false;
  await drainWhen((lines) => lines.includes('reset fell-behind'));
  expect(tree.watching).toBe('one-shot');

  for (let round = 0; round < 2; round++) {
    tree.watchNode('/open');
    await write(busy);
    await write('/open');
    expect(await drainWhen((lines) => lines.length > 0)).toEqual(['data /open']);
  }

  tree.watchNode('/open');
  for (let seconds = 0; seconds < 40; seconds++) await pass(1_000);
  expect(await drainWhen((lines) => lines.length > 1)).toEqual(['reset narrowed', 'reset widened']);
  await write('/open');
  await write(busy);
  expect(await drainWhen((lines) => lines.length > 1)).toEqual(['data /open', `data ${busy}`]);
  expect([tree.watching, tree.isNarrowed, tree.session === session]).toEqual(['recursive', false, true]);
});

describe('ClickHouse Keeper with persistent watches', () => {
  async function keeperClient(): Promise<() => ZooKeeper> {
    const backend = (await serverIn('one')).clientPort as number;
    const keeper = await Keeper.start({ backend, features: ['persistent_watches'] });
    ends.push(() => keeper.close());
    return () => new ZooKeeper(`127.0.0.1:${keeper.port}`);
  }

  it('is observed with watches that name the changed znode', async () => {
    const paths: string[] = [];
    const onChange = (change: TreeChange) => void ('path' in change && paths.push(change.path));
    const tree = new TreeObserver({ open: await keeperClient(), onChange });
    ends.push(() => tree.stop());
    tree.start();
    await vi.waitUntil(() => tree.watching !== 'unknown', 20_000);
    await tree.session.create('/a');
    await tree.list('/');
    await tree.session.setData('/a', 'x');
    await vi.waitUntil(() => paths.length > 0, 20_000);
    expect(paths).toEqual(['/a']);
  });

  it('keeps a TreeCache current below its root', async () => {
    const client = (await keeperClient())();
    ends.push(() => client.close());
    for (const path of ['/a', '/a/b', '/a/b/c']) await client.create(path);
    const cache = new TreeCache(client, '/a');
    ends.push(() => cache.close());
    await cache.ready();
    await client.setData('/a/b/c', 'x');
    await expect.poll(() => cache.get('/a/b/c')?.stat.version, { timeout: 20_000 }).toBe(1);
  });
});
