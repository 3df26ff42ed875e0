// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type {
  ApplicationDetails,
  ProcessRow,
  RecognisedApplications,
  UnitRow,
  ZnodeMeanings,
} from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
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

const list = async () => (await page.get('/api/applications')).json<RecognisedApplications>();

it('lists what uses a real ensemble, with sessions as aliases', async () => {
  for (const path of ['/kafka', '/kafka/brokers', '/kafka/brokers/ids', '/kafka/brokers/topics'])
    await broker.create(path, null);
  await broker.create('/kafka/controller_epoch', '1');
  await broker.create('/kafka/brokers/ids/7', '{}', { mode: 'ephemeral' });
  await broker.create('/kafka/controller', '{"version":1,"brokerid":7}', { mode: 'ephemeral' });
  // A request is answered from the previous update if the next one is slow.
  await expect.poll(list).toMatchObject({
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

const ID = `id=${encodeURIComponent('kafka:/kafka')}`;
const get = async <T>(route: string, query = ''): Promise<T> =>
  (await page.get(`/api/applications/${route}?${ID}${query}`)).json<T>();

it('follows a topic live, pages its partitions, and forgets a broker that has left', async () => {
  const second = new ZooKeeper(dashboard.member);
  await second.connect();
  await second.create('/kafka/brokers/ids/8', '{}', { mode: 'ephemeral' });
  const topic = '/kafka/brokers/topics/orders';
  await broker.create(topic, '{"version":2,"partitions":{"0":[7],"1":[7],"2":[9]}}');
  await broker.create(`${topic}/partitions`, null);
  for (const [partition, leader] of [7, 7, 9].entries()) {
    await broker.create(`${topic}/partitions/${partition}`, null);
    await broker.create(
      `${topic}/partitions/${partition}/state`,
      JSON.stringify({ version: 1, leader, isr: [leader], leader_epoch: 0 }),
    );
  }
  const statuses = async (query = '') =>
    (await get<{ rows: UnitRow[] }>('units', query)).rows.map((row) => `${row.part} ${row.status}`);
  await expect.poll(() => statuses()).toEqual(['2 noCopy', '0 ok', '1 ok']);
  expect(await statuses('&offset=1&limit=1')).toEqual(['0 ok']);
  expect(await statuses('&only=problems')).toEqual(['2 noCopy']);
  expect(await statuses('&process=7&q=ORD')).toEqual(['0 ok', '1 ok']);
  expect((await get<ApplicationDetails>('details')).problems).toMatchObject([
    { id: 'application-unit-down /kafka kafka', level: 'now' },
  ]);

  const processes = async () =>
    (await get<{ rows: ProcessRow[] }>('processes')).rows.map((row) => [row.name, row.state, row.canForget]);
  await second.close();
  await expect.poll(processes).toEqual([
    ['8', 'gone', true],
    ['9', 'gone', false],
    ['7', 'live', false],
  ]);
  const forget = async (more: object) =>
    (await page.post('/api/applications/forget', { id: 'kafka:/kafka', ...more })).status;
  expect([await forget({}), await forget({ process: '7' }), await forget({ process: '8' })]).toEqual([
    400, 404, 200,
  ]);
  await expect.poll(processes).toHaveLength(2);
  expect((await page.get('/api/applications/details?id=kafka:/none')).status).toBe(404);
});

it('says what a znode means, and which applications lie below one', async () => {
  const meanings = async (path: string) =>
    (await page.get(`/api/applications/meaning?path=${path}`)).json<ZnodeMeanings>();
  expect((await meanings('/kafka/brokers/topics/orders')).own).toMatchObject({
    id: 'kafka:/kafka',
    text: { en: expect.stringMatching(/^Kafka: .*orders/) },
    ifDeleted: { risk: 'harmful' },
    command: expect.stringContaining('kafka-topics.sh'),
  });
  expect(await meanings('/')).toMatchObject({ own: null, below: [{ root: '/kafka' }] });
  expect(await meanings('/nobody')).toEqual({
    own: null,
    below: [],
    confirmations: { delete: [], save: [], acl: [], aclBelow: [] },
  });
});

it('finds an application that is created right after a search', async () => {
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
