// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Lock, ZooKeeper } from '@vivarium/client';
import type {
  Change,
  ChildrenPage,
  ConnectionView,
  Fault,
  FoundRecipes,
  LargestNodes,
  NodeHistory,
  NodeView,
  SessionList,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Dashboard, startDashboard } from '../../../src/index.ts';
import { Asker, countOf } from '../../asker.ts';
import { PageClient } from '../../page-client.ts';

let dataDir: string;
let dashboard: Dashboard;
let page: PageClient;
let client: ZooKeeper;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-inside-'));
  const size = { voters: 3, observers: 0 };
  dashboard = await startDashboard({ port: 0, dataDir, size, print: () => undefined });
  page = await PageClient.enter(dashboard);
  client = new ZooKeeper(dashboard.member);
  await client.connect();
  // Wait until the dashboard receives the leader's transactions (observer tap). If that began before the page was
  // opened, the page gets no event about it, so check the current state first.
  const { replica } = await get<ConnectionView>('/api/connections');
  if (replica?.streaming !== true) await page.until(() => page.changes.some(isTapOn));
});
afterAll(async () => {
  await client.close();
  await page.close();
  await dashboard.close();
  await rm(dataDir, { recursive: true });
});

const isTapOn = (change: Change): boolean =>
  change.kind === 'dataSources' &&
  change.dataSources.some(({ name, state }) => name === 'observer-tap' && state === 'on');
const get = async <T>(path: string): Promise<T> => (await page.get(path)).json<T>();
/** Waits until the tap has received a write to the path. */
const recorded = (path: string): Promise<void> =>
  expect.poll(async () => (await get<NodeHistory>(`/api/history?path=${path}`)).versions).not.toEqual([]);

const isStatOf =
  (path: string) =>
  (change: Change): boolean =>
    change.kind === 'znode' && change.change === 'stat' && change.path === path;

describe('election probe and observer tap', () => {
  it('send the new data of the open node, and only the stat of listed nodes', async () => {
    await client.create('/open', 'before');
    await client.create('/listed', 'before');
    page.socket.send(JSON.stringify({ type: 'look', open: ['/'], focus: '/open', outline: true }));
    // Wait until the server has processed the message above. It answers with the outline.
    await page.change(({ kind }) => kind === 'outline');
    await client.setData('/open', 'after');
    const open = await page.change(isStatOf('/open'));
    expect(open).toMatchObject({ data: Buffer.from('after').toString('base64'), stat: { version: 1 } });
    await client.setData('/listed', 'after');
    const listed = await page.change(isStatOf('/listed'));
    expect(listed).toMatchObject({ stat: { version: 1 } });
    expect(listed).not.toHaveProperty('data');
  });

  it('report sessions that ended, how, and what they had held', async () => {
    await client.create('/ended');
    const closing = new ZooKeeper(dashboard.member);
    await closing.connect();
    await closing.create('/ended/held', '', { mode: 'ephemeral' });
    const id = 'sessionId' in closing.state ? closing.state.sessionId : '';
    const idle = new ZooKeeper(dashboard.member);
    await idle.connect();
    await idle.close();
    await closing.close();
    const ended = async () => (await get<SessionList>('/api/sessions')).ended?.sessions ?? [];
    await expect
      .poll(ended)
      .toMatchObject([{ id, how: 'closed', paths: ['/ended/held'], ephemeralCount: 1, client: null }]);
  });

  it('are listed among the data sources', async () => {
    const view = await get<ConnectionView>('/api/connections');
    expect(view.dataSources.map(({ name, state }) => `${name} ${state}`)).toEqual([
      'member-feed on',
      'status-poll on',
      'election-probe on',
      'observer-tap on',
    ]);
    expect(view.replica).toMatchObject({ streaming: true });
    expect(view.replica?.copies).toBeLessThanOrEqual(1);
    expect(view.history).toMatchObject({ reason: null });
  });

  it('report every transaction with its author, and keep the versions of a node', async () => {
    await client.create('/told', 'first');
    await client.setData('/told', 'second');
    await client.delete('/told');
    const history = async () => (await get<NodeHistory>('/api/history?path=/told')).versions;
    await expect.poll(history).toHaveLength(3);
    const versions = await history();
    const txns = versions.map(({ txn }) => txn);
    expect(txns.map(({ op }) => op)).toEqual(['create2', 'setData', 'delete']);
    expect(new Set(txns.map(({ session }) => session)).size).toBe(1);
    const data = versions.map(({ change, data }) => [change, data && Buffer.from(data, 'base64').toString()]);
    expect(data).toEqual([
      ['created', 'first'],
      ['data', 'second'],
      ['deleted', null],
    ]);
  });

  it('hide nodes that the dashboard’s own connection may not read, in the history', async () => {
    const acl = [{ perms: 31, scheme: 'digest', id: 'somebody:x' }];
    await client.create('/shut', 'secret');
    await client.create('/shut/within', 'secret');
    await client.setACL('/shut', acl);
    await client.multi().setData('/shut/within', 'later').create('/behind', null).commit();
    await expect
      .poll(async () => (await get<NodeHistory>('/api/history?path=/behind')).versions)
      .toMatchObject([{ txn: { paths: ['/behind'], hiddenPaths: 1 } }]);
    expect((await get<NodeHistory>('/api/history?path=/shut/within')).versions).toEqual([]);
  });

  it('list children from the replica in any order, including a node just created', async () => {
    await client.create('/page', null);
    for (const name of ['b', 'c', 'a']) await client.create(`/page/${name}`, null);
    const rows = async (query: string): Promise<string[]> => {
      const children = await get<ChildrenPage>(`/api/tree/children?path=/page${query}`);
      return children.rows.map(({ name }) => name);
    };
    await client.create('/page/z', null);
    await recorded('/page/z');
    const { readFrom } = await get<ChildrenPage>('/api/tree/children?path=/page');
    expect(readFrom).toBe('replica');
    expect(await rows('')).toEqual(['a', 'b', 'c', 'z']);
    expect(await rows('&order=ctime')).toEqual(['b', 'c', 'a', 'z']);
    expect(await rows('&order=ctime&descending=true')).toEqual(['z', 'a', 'c', 'b']);
    await page.post('/api/tree/create', { path: '/page/0', data: '', kind: 'persistent' });
    expect((await rows(''))[0]).toBe('0');
  });

  it('list the largest znodes and subtrees', async () => {
    await client.create('/heavy', null);
    await client.create('/heavy/one', 'x'.repeat(50_000));
    for (let n = 0; n < 40; n++) await client.create(`/heavy/one/${n}`, null);
    const largest = async () => {
      const { nodes, subtrees } = await get<LargestNodes>('/api/tree/largest');
      return { node: nodes?.[0], subtrees: subtrees?.slice(0, 2) };
    };
    // Poll, because the dashboard may answer before its copy of the tree has all the new nodes. That stale answer is
    // cached for ten seconds.
    await expect.poll(largest, { timeout: 30_000 }).toEqual({
      node: { path: '/heavy/one', bytes: 50_000 },
      subtrees: [
        { path: '/heavy', bytes: 50_000, nodes: 42 },
        { path: '/heavy/one', bytes: 50_000, nodes: 41 },
      ],
    });
  });

  it('find a lock below containers, which have an owner in the replica', async () => {
    const lease = await new Lock(client, '/held/locks/a').acquire();
    const found = async () => (await get<FoundRecipes>('/api/recipes/found')).recipes;
    await expect
      .poll(async () => (await found()).find(({ path }) => path === '/held/locks/a')?.kind, {
        timeout: 30_000,
      })
      .toBe('lock');
    await lease.release();
  });

  it('search the replica in a job', async () => {
    await client.create('/sought', 'a needle in it');
    await client.create('/sought/needle', null);
    const body = { under: '/sought', query: 'NEEDLE', in: ['name', 'data'], as: 'text', matchCase: false };
    // The search must find everything that the client wrote, even if the dashboard's copy of the tree is behind.
    const job = await Asker.of(page.base, page.headers).run('/api/bulk/search', body);
    expect(['looked', 'names', 'data'].map((name) => countOf(job, name))).toEqual([2, 1, 1]);
  });

  it('follow the leader after a failover without copying the whole tree again', async () => {
    const leader = await page.settled();
    await page.control({ action: 'kill', member: leader });
    await page.change((change) => change.kind === 'failover' && change.failover.state === 'ended');
    await page.until(() => isTapOn(page.changes.findLast(({ kind }) => kind === 'dataSources') as Change));
    const { replica } = await get<ConnectionView>('/api/connections');
    expect(replica).toMatchObject({ streaming: true });
    expect(replica?.leader).not.toBe(leader);
    expect(replica?.copies).toBeLessThanOrEqual(1);
    await client.create('/afterwards', null);
    await recorded('/afterwards');
  });

  it('show the last known tree without a quorum, but only to users who may see it', async () => {
    await client.create('/known', 'as it was');
    await recorded('/known');
    const leader = page.ensemble?.standing.leader as number;
    await page.control({ action: 'kill', member: leader });
    await page.until(() => page.ensemble?.client.state !== 'connected');
    const askedAtMs = Date.now();
    const node = await get<NodeView>('/api/tree/node?path=/known');
    expect(Buffer.from(node.data, 'base64').toString()).toBe('as it was');
    expect(node).toMatchObject({ acl: [], aclFault: 'CONNECTIONLOSS', readFrom: 'replica' });
    expect(node.server).toBeUndefined();
    expect(node.readAtMs).toBeLessThanOrEqual(askedAtMs);
    const children = await get<ChildrenPage>('/api/tree/children?path=/');
    expect(children.rows.map(({ name }) => name)).toContain('known');
    expect(children.readAtMs).toBe(node.readAtMs);
    for (const path of ['/shut', '/never'])
      expect(await get<Fault>(`/api/tree/node?path=${path}`)).toMatchObject({ code: 'CONNECTIONLOSS' });
    const { code } = (
      await page.post('/api/tree/set', {
        path: '/known',
        data: '',
        version: node.stat.version,
        czxid: node.stat.czxid,
      })
    ).json<Fault>();
    expect(code).toBe('CONNECTIONLOSS');
  });
});
