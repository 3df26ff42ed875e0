import { ZooKeeper } from '@vivarium/client';
import type { ActivityPage, RecognisedApplications, SessionList } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { stateOf } from '../../../../src/storage/state/ensemble-state.ts';
import { startTestDashboard, type TestDashboard } from '../../../dashboard.ts';
import { PageClient } from '../../../page-client.ts';
import { type Serving, serve } from '../../../serve.ts';

const LIMIT = { timeout: 60_000, interval: 100 };

let member: TestDashboard;
let serving: Serving | undefined;
beforeAll(async () => {
  member = await startTestDashboard();
});
afterAll(async () => {
  await serving?.close();
  await member.close();
});

async function begin(): Promise<PageClient> {
  const dataDir = `${member.dataDir}/again`;
  serving = await serve({
    port: 0,
    dataDir,
    state: stateOf(dataDir, 'test'),
    watched: {
      members: [{ id: 1, host: '127.0.0.1', port: Number(member.member.split(':')[1]), name: 'zk-1' }],
      label: 'again',
      embedded: false,
      canary: false,
      pollIntervalMs: 50,
    },
    log: (text) => process.stderr.write(`${text}\n`),
  });
  return PageClient.enter(serving);
}

async function endedRoles(page: PageClient): Promise<(string | undefined)[]> {
  const sent = await page.get('/api/activity?from=0&to=99999999999999&kind=sessions');
  expect(sent.status, sent.text).toBe(200);
  return sent
    .json<ActivityPage>()
    .entries.flatMap((entry) => (entry.kind === 'write' ? [entry.write.client.role?.name] : []));
}

it('names a lost broker after a restart of the dashboard', async () => {
  const first = await begin();
  const broker = new ZooKeeper(member.member);
  await broker.connect();
  for (const path of ['/brokers', '/brokers/ids', '/brokers/topics']) await broker.create(path, null);
  await broker.create('/brokers/ids/7', '{}', { mode: 'ephemeral' });
  await vi.waitFor(async () => {
    const { applications } = (await first.get('/api/applications')).json<RecognisedApplications>();
    expect(applications.flatMap(({ clients }) => clients)).toMatchObject([{ role: 'broker', name: '7' }]);
  }, LIMIT);
  // The dashboard detects an ended session by comparing successive session lists. It reads a list only when a page
  // requests one.
  const listed = async () => (await first.get('/api/sessions')).json<SessionList>().sessions;
  const brokers = async () => (await listed()).filter(({ holds }) => holds === '/brokers/ids/7');
  await vi.waitFor(async () => expect(await brokers()).toHaveLength(1), LIMIT);
  await broker.close();
  await vi.waitFor(async () => {
    expect(await brokers()).toHaveLength(0);
    expect(await endedRoles(first)).toContain('7');
  }, LIMIT);
  first.socket.close();
  await serving?.close();

  const second = await begin();
  expect(await endedRoles(second)).toContain('7');
  second.socket.close();
});
