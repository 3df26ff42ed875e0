// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { DeleteResult, Fault, GuardView, NodeView } from '@vivarium/contract';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { type Dashboard, startDashboard } from '../../../src/main/start-dashboard.ts';
import { Asker } from '../../asker.ts';
import type { TestDashboard } from '../../dashboard.ts';

const REVIEWED = { guard: { reviewed: true } };

let folder: string;
let server: RunningServer;
let member: string;
let dashboard: Dashboard;
let asker: Asker;

/** Starts a standalone member with its own directory. */
function start(name: string, port: number): Promise<RunningServer> {
  const dataDir = join(folder, name);
  const address = { clientPortAddress: '127.0.0.1', clientPort: String(port) };
  return startServer(zooConfigFrom({ dataDir, ...address }), { logger: lineLogger(() => undefined) });
}

async function inTree<T>(action: (client: ZooKeeper) => Promise<T>): Promise<T> {
  const client = new ZooKeeper(member);
  await client.connect();
  return action(client).finally(() => client.close());
}

const guard = async () => (await asker.get('/api/guard')).json<GuardView>();
const untilDoubted = () => until('a doubt arises', async () => (await guard().catch(() => null))?.doubt);
const create = (path: string) =>
  asker.post('/api/tree/create', { path, data: '', kind: 'persistent', ...REVIEWED });

/** Retries a write until the dashboard has a session again. */
async function writeAgain(path: string): Promise<void> {
  await until(`${path} is created`, async () => (await create(path).catch(() => null))?.status === 200);
}

async function open(more: object = {}): Promise<void> {
  dashboard = await startDashboard({
    port: 0,
    dataDir: join(folder, 'data'),
    connect: member,
    adminPort: 0,
    print: () => undefined,
    ...more,
  });
  const base = `http://127.0.0.1:${dashboard.port}`;
  asker = await Asker.enter({ base, serving: dashboard } as unknown as TestDashboard);
}

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'vivarium-taken-'));
  server = await start('ours', 0);
  member = `127.0.0.1:${server.clientPort}`;
  await inTree((client) => client.create('/app', 'ours'));
  await open();
});
afterEach(async () => {
  await dashboard.close();
  await server.stop();
  await rm(folder, { recursive: true });
});

/**
 * Replaces the ensemble with another one on the same address. The new ensemble has different nodes and a higher zxid.
 */
async function takeOver(): Promise<void> {
  const port = server.clientPort ?? 0;
  await server.stop();
  server = await start('theirs', port);
  await inTree(async (client) => {
    await client.create('/theirs', 'not ours');
    for (let index = 0; index < 100; index += 1) await client.setData('/theirs', `${index}`);
  });
}

describe('a wiped server', () => {
  it('is noticed although it refuses the session, also if the fingerprint has no znode that is gone', async () => {
    await inTree((client) => client.delete('/app'));
    await dashboard.close();
    await open({ dataDir: join(folder, 'fresh') });
    await writeAgain('/new');
    for (let index = 0; index < 20; index += 1) await create(`/new/${index}`);
    const port = server.clientPort ?? 0;
    await server.stop();
    server = await start('empty', port);
    const doubt = await untilDoubted();
    expect(Number(doubt.expected.zxid)).toBeGreaterThan(20);
    expect(Number(doubt.found.zxid)).toBeLessThan(20);
    expect((await asker.get('/api/tree/node?path=/new')).json<Fault>().code).toBe('NONODE');
  });
});

describe('several standalone servers', () => {
  it('are not taken for another ensemble when the session lands on another one', async () => {
    const second = await start('second', 0);
    await dashboard.close();
    const port = server.clientPort ?? 0;
    const both = { dataDir: join(folder, 'both'), connect: `${member},127.0.0.1:${second.clientPort}` };
    await second.stop();
    await open(both);
    await writeAgain('/first');
    const again = await start('second', second.clientPort ?? 0);
    await server.stop();
    try {
      await writeAgain('/second');
      expect((await guard()).doubt).toBeUndefined();
    } finally {
      await again.stop();
      server = await start('ours', port);
    }
  });
});

describe('another ensemble at the known address', () => {
  it('receives no writes, and the page shows the expected and the found tree', async () => {
    await takeOver();
    const doubt = await untilDoubted();
    expect(doubt.expected.node?.path).toBe('/app');
    expect(doubt.found.node).toBeNull();
    const refused = await create('/mine');
    expect([refused.status, refused.json<Fault>().code]).toEqual([409, 'OTHER_TREE']);
    expect((await inTree((client) => client.getChildren('/'))).children.sort()).toEqual([
      'theirs',
      'zookeeper',
    ]);
  });

  it('gets a state of its own if the user accepts it as new', async () => {
    const { stat } = (await asker.get('/api/tree/node?path=/app')).json<NodeView>();
    const { version, czxid } = stat;
    const deleted = await asker.post('/api/tree/delete', { path: '/app', version, czxid, ...REVIEWED });
    const id = deleted.json<DeleteResult>().undo?.id;
    await create('/app');
    await asker.post('/api/guard', { action: 'protect', prefixes: ['/app'] });
    await takeOver();
    await untilDoubted();
    expect((await asker.post('/api/guard', { action: 'accept', ensemble: 'new' })).status).toBe(200);
    // The dashboard resumes serving pages, with the same browser session.
    const view = await until('the doubt ends', async () => {
      const now = await guard().catch(() => null);
      return now?.prefixes !== undefined && now.doubt === undefined && now;
    });
    expect(view.prefixes).toContain('/app');
    await writeAgain('/mine');
    expect((await asker.post('/api/undo', { id, ...REVIEWED })).json<Fault>().code).toBe('OTHER_ENSEMBLE');
  });

  it('continues with the known state if the user confirms that it is the same ensemble', async () => {
    await takeOver();
    await untilDoubted();
    await asker.post('/api/guard', { action: 'accept', ensemble: 'same' });
    expect((await guard()).doubt).toBeUndefined();
    await writeAgain('/mine');
  });
});

it('needs a confirmation also if Vivarium is started for it under a known name', async () => {
  await dashboard.close();
  await open({ name: 'prod' });
  await dashboard.close();
  await takeOver();
  await open({ name: 'prod' });
  await untilDoubted();
  expect((await create('/mine')).json<Fault>().code).toBe('OTHER_TREE');
});

it('is not suspected when the known ensemble was restarted and lost the session', async () => {
  const port = server.clientPort ?? 0;
  await create('/made-here');
  await server.stop();
  server = await start('ours', port);
  await inTree((client) => client.create('/made-meanwhile'));
  await writeAgain('/mine');
  expect((await guard()).doubt).toBeUndefined();
});
