import { ZooKeeper } from '@vivarium/client';
import type { Change, RecognisedApplications } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { ApplicationRegistry } from '../../../src/features/applications/application-registry.ts';
import { clientTree } from '../../../src/tree/client-tree.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { PageClient } from '../../page-client.ts';

let dashboard: TestDashboard;
let page: PageClient;
let broker: ZooKeeper;

beforeAll(async () => {
  dashboard = await startTestDashboard();
  page = await PageClient.enter(dashboard.serving);
  broker = new ZooKeeper(dashboard.member);
  await broker.connect();
});

afterAll(async () => {
  page.socket.close();
  await broker.close();
  await dashboard.close();
});

it('lists what uses a real ensemble, with sessions as aliases', async () => {
  for (const path of ['/kafka', '/kafka/brokers', '/kafka/brokers/ids', '/kafka/brokers/topics'])
    await broker.create(path, null);
  await broker.create('/kafka/controller_epoch', '1');
  await broker.create('/kafka/brokers/ids/7', '{}', { mode: 'ephemeral' });
  await broker.create('/kafka/controller', '{"version":1,"brokerid":7}', { mode: 'ephemeral' });
  const sent = await page.get('/api/applications');
  expect(sent.status, sent.text).toBe(200);
  expect(sent.json<RecognisedApplications>()).toMatchObject({
    isPartial: false,
    applications: [
      {
        root: '/kafka',
        certainty: 'certain',
        facts: { kind: 'kafka', brokers: 1, controller: { is: 'held', by: '7' }, topics: 0 },
        clients: [{ session: expect.stringMatching(/^s-[0-9a-f]{8}$/), role: 'broker', name: '7' }],
      },
    ],
  });
});

it('counts a broker that registers right after a read, but reads early only six times a minute', async () => {
  let tell: (changes: readonly Change[]) => void = () => undefined;
  const registry = new ApplicationRegistry({
    tree: clientTree(() => broker),
    hub: {
      follow(listener) {
        tell = listener;
        return () => undefined;
      },
    },
    masks: { hidesBelow: () => false },
    aliasOf: String,
    wallMs: () => 0,
  });
  for (const path of ['/young', '/young/brokers', '/young/brokers/ids']) await broker.create(path, null);
  const counts: unknown[] = [];
  for (let id = 0; id < 8; id += 1) {
    const facts = (await registry.list()).applications.find(({ root }) => root === '/young')?.facts;
    counts.push(facts?.kind === 'kafka' && facts.brokers);
    const path = `/young/brokers/ids/${id}`;
    await broker.create(path, '{}', { mode: 'ephemeral' });
    tell([{ kind: 'znode', change: 'created', path, stat: null }]);
  }
  expect(counts).toEqual([0, 1, 2, 3, 4, 5, 6, 6]);
});

it('finds an application that is created right after a search', async () => {
  const list = async () => (await page.get('/api/applications')).json<RecognisedApplications>();
  const roots = ({ applications }: RecognisedApplications) => applications.map(({ root }) => root);
  const before = await list();
  expect(roots(before)).not.toContain('/search');
  await broker.create('/search', null);
  const members = await Promise.all(
    ['anna', 'ben', 'cleo'].map(async (name) => {
      const member = new ZooKeeper(dashboard.member);
      await member.connect();
      await member.create(`/search/${name}`, null, { mode: 'ephemeral' });
      return member;
    }),
  );
  let after = before;
  const isFound = async () => {
    after = await list();
    return roots(after).includes('/search');
  };
  await vi.waitUntil(isFound, { timeout: 60_000, interval: 500 });
  // The application must be found before the next periodic search, which is due after 30 s.
  expect(after.atMs - before.atMs).toBeLessThan(30_000);
  await Promise.all(members.map((member) => member.close()));
});
