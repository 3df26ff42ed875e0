import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, type RunningServer, startServer, zooConfigFrom } from '@vivarium/host';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Relay } from '../../../../../e2e/harness/relay.ts';
import { type Dashboard, startDashboard } from '../../../src/index.ts';
import { PageClient } from '../../page-client.ts';

/** Number of connections that the unrelated ZooKeeper server must receive before the test checks its tree. */
const DIALLED = 40;

let folder: string;
let dashboard: Dashboard;
let page: PageClient;
let stranger: RunningServer;
let relay: Relay;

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
  await relay.close();
  await page.close();
  await dashboard.close();
  await stranger.stop();
  await rm(folder, { recursive: true });
});

/** Forwards connections on `port` to the unrelated ZooKeeper server. Resolves after `DIALLED` connections. */
async function answerAt(port: number): Promise<void> {
  relay = await Relay.before(stranger.clientPort ?? 0, { at: { host: '127.0.0.1', port } });
  await new Promise<void>((resolve) => {
    relay.onJoin = () => {
      if (relay.connections === DIALLED) resolve();
    };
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
  expect([killed?.thread, killed?.condition.state]).toEqual(['killed', 'down']);
});
