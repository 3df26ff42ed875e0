import { mkdtemp, rm } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Dashboard, startDashboard } from '../../../src/index.ts';
import { PageClient } from '../../page-client.ts';

/** Number of connections that the unrelated ZooKeeper server must receive before the test checks its tree. */
const DIALLED = 40;

let folder: string;
let dashboard: Dashboard;
let page: PageClient;
let stranger: RunningServer;
let proxy: Server;
const sockets = new Set<Socket>();

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'vivarium-taken-port-'));
  const dataDir = join(folder, 'data');
  const size = { voters: 1, observers: 0 };
  dashboard = await startDashboard({ port: 0, dataDir, size, demo: true, print: () => undefined });
  page = await PageClient.enter(dashboard);
  const address = { clientPortAddress: '127.0.0.1', clientPort: '0' };
  const config = zooConfigFrom({ dataDir: join(folder, 'stranger'), ...address });
  stranger = await startServer(config, { logger: lineLogger(() => undefined) });
});
afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  proxy.close();
  await page.close();
  await dashboard.close();
  await stranger.stop();
  await rm(folder, { recursive: true });
});

/** Forwards connections on `port` to the unrelated ZooKeeper server. Resolves after `DIALLED` connections. */
function answerAt(port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    let dialled = 0;
    proxy = createServer((near) => {
      const far = connect(stranger.clientPort ?? 0, '127.0.0.1');
      for (const socket of [near, far]) {
        sockets.add(socket);
        socket.on('error', () => undefined);
      }
      near.on('close', () => far.destroy());
      far.on('close', () => near.destroy());
      near.pipe(far).pipe(near);
      dialled += 1;
      if (dialled === DIALLED) resolve();
    });
    proxy.on('error', reject);
    proxy.listen(port, '127.0.0.1');
  });
}

it('writes nothing to another ZooKeeper on the port of a killed member, and shows none of its data', async () => {
  // Enable the canary (the dashboard's periodic test write), so that the test covers all of the dashboard's clients:
  // its own session, the demo and the canary.
  expect((await page.post('/api/ensemble/canary', { enabled: true })).status).toBe(200);
  await page.until(() => page.ensemble?.standing.canary?.lastAckAtMs !== null);
  const port = Number(dashboard.member.split(':')[1]);
  expect((await page.control({ action: 'kill', member: 1 })).status).toBe(200);
  await answerAt(port);

  const client = new ZooKeeper(`127.0.0.1:${stranger.clientPort}`);
  await client.connect();
  expect((await client.getChildren('/')).children).toEqual(['zookeeper']);
  // Opening a session is a transaction, so a zxid of at most 1 shows that this client's session is the first.
  expect(client.lastZxid).toBeLessThanOrEqual(1);
  await client.close();
  expect((await page.get('/api/tree/node?path=/')).status).toBe(503);
  const killed = page.ensemble?.members.find(({ id }) => id === 1);
  expect([killed?.thread, killed?.state]).toEqual(['killed', 'down']);
});
