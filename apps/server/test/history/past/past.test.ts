// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type {
  ChildrenPage,
  ConnectionView,
  Fault,
  FoundRecipes,
  JobView,
  MomentView,
  NodeHistory,
  NodeView,
  OutlineView,
  PastChanges,
  PastSteps,
  RecipeView,
  RecognisedApplications,
  SetResult,
  UndoResult,
  UploadResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Dashboard, startDashboard } from '../../../src/index.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard } from '../../dashboard.ts';
import { PageClient } from '../../page-client.ts';

const NO_CREATE = [{ scheme: 'world', id: 'anyone', perms: 27 }];
const OPEN = [{ scheme: 'world', id: 'anyone', perms: 31 }];

let dataDir: string;
let dashboard: Dashboard;
let page: PageClient;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-past-'));
  const size = { voters: 3, observers: 0 };
  dashboard = await startDashboard({ port: 0, dataDir, size, print: () => undefined });
  page = await PageClient.enter(dashboard);
  asker = Asker.of(page.base, page.headers);
  other = new ZooKeeper(dashboard.member);
  await other.connect();
  for (;;) {
    const { replica } = await get<ConnectionView>('/api/connections');
    if (replica?.streaming === true) break;
    await page.change(({ kind }) => kind === 'dataSources');
  }
});
afterAll(async () => {
  await other.close();
  await page.close();
  await dashboard.close();
  await rm(dataDir, { recursive: true });
});

const get = async <T>(path: string): Promise<T> => (await asker.get(path)).json<T>();
/** Returns the newest zxid, in hexadecimal. */
async function now(): Promise<string> {
  await other.sync('/');
  return `0x${other.lastZxid.toString(16)}`;
}
const textOf = ({ data }: Pick<NodeView, 'data'>): string => Buffer.from(data, 'base64').toString();

async function restore(path: string, at: string, below: boolean, more: object = {}): Promise<JobView> {
  const { digest } = await asker.run('/api/past/restore-plan', { path, at, below });
  return asker.run('/api/past/restore', { path, at, below, digest, ...more });
}

describe('reads with `at`', () => {
  it('show nodes, children and data as they were, and what differs now', async () => {
    await other.create('/then', 'one');
    await other.create('/then/gone', 'x');
    await other.create('/then/kept', 'y');
    const at = await now();
    await other.setData('/then', 'two');
    await other.delete('/then/gone');
    await other.create('/then/new', 'z');
    const view = await get<MomentView>(`/api/past/moment?at=${at}`);
    expect(view).toMatchObject({ state: 'kept', txn: { zxid: at } });
    expect(textOf(await get<NodeView>(`/api/tree/node?path=/then&at=${at}`))).toBe('one');
    const plain = await get<ChildrenPage>(`/api/tree/children?path=/then&at=${at}`);
    expect(plain.rows.map(({ name }) => name)).toEqual(['gone', 'kept']);
    const compared = async () => {
      const { rows } = await get<ChildrenPage>(`/api/past/children?path=/then&at=${at}`);
      return rows.map(({ name, since }) => `${name} ${since?.what}`);
    };
    await expect.poll(compared).toEqual(['gone removed', 'kept same', 'new added']);
    const changes = await get<PastChanges>(`/api/past/changes?path=/then&at=${at}`);
    expect(changes).toMatchObject({ removed: 1, changed: 1, added: 1, isCut: false });
    expect(textOf(await get<NodeView>(`/api/tree/node?path=/then/gone&at=${at}`))).toBe('x');
    const absent = await asker.get(`/api/tree/node?path=/then/new&at=${at}`);
    expect([absent.status, absent.json<Fault>().code]).toEqual([404, 'NONODE']);
  });

  it('compare two moments in the past, whatever has happened since', async () => {
    await other.create('/pair', 'one');
    await other.create('/pair/gone', 'x');
    const at = await now();
    await other.delete('/pair/gone');
    await other.create('/pair/new', 'y');
    const later = await now();
    await other.setData('/pair', 'two');
    await other.delete('/pair/new');
    const compared = async (query: string) => {
      const { rows, since } = await get<ChildrenPage>(`/api/past/children?path=/pair&${query}`);
      return [since?.what, ...rows.map((row) => `${row.name} ${row.since?.what}`)];
    };
    expect(await compared(`at=${at}&with=${later}`)).toEqual(['same', 'gone removed', 'new added']);
    const changes = await get<PastChanges>(`/api/past/changes?path=/pair&at=${at}&with=${later}`);
    expect(changes).toMatchObject({ removed: 1, changed: 0, added: 1 });
    // If `with` is omitted, the past state is compared with the current tree.
    await expect.poll(() => compared(`at=${later}`)).toEqual(['changed', 'new removed']);
    expect(await compared(`at=${later}&with=${at}`)).toEqual(['same', 'new same']);
    expect((await asker.get(`/api/past/changes?path=/pair&at=${at}&with=1`)).status).toBe(404);
  });

  it('find the moment of a time, and step to the changes of a subtree', async () => {
    await other.create('/steps', 'a');
    await other.create('/steps/x', 'b');
    const at = await now();
    await other.create('/beside');
    await other.setData('/steps/x', 'c');
    const steps = () => get<PastSteps>(`/api/past/steps?path=/steps&at=${at}`);
    await expect.poll(steps).toHaveProperty('after.zxid');
    const { before, after } = await steps();
    expect(Number(before?.zxid)).toBeLessThan(Number(at));
    expect(textOf(await get<NodeView>(`/api/tree/node?path=/steps/x&at=${after?.zxid}`))).toBe('c');
    const byTime = await get<MomentView>(`/api/past/moment?at=${after?.atMs}`);
    expect(Number(byTime.txn?.zxid)).toBeGreaterThanOrEqual(Number(after?.zxid));
    const early = await get<MomentView>('/api/past/moment?at=2020-01-01T00:00:00Z');
    expect(early).toMatchObject({ state: 'tooEarly', txn: null });
    expect((await get<MomentView>(`/api/past/moment?at=${early.from?.zxid}`)).state).toBe('kept');
    const refused = await asker.get('/api/tree/node?path=/&at=2020-01-01T00:00:00Z');
    expect([refused.status, refused.json<Fault>().code]).toEqual([404, 'PAST_NOT_KEPT']);
    expect((await asker.get('/api/tree/node?path=/&at=yesterday')).status).toBe(400);
  });

  it('recognise the recipes and applications of that moment', async () => {
    await other.create('/locks');
    await other.create('/locks/job');
    const name = '/locks/job/_c_9b3a3a3a-0000-4000-8000-000000000000-lock-';
    const held = await other.create(name, 'worker 7', { mode: 'ephemeralSequential' });
    const at = await now();
    await other.delete(held.path);
    const found = await get<FoundRecipes>(`/api/recipes/found?kind=lock&at=${at}`);
    expect(found.recipes).toMatchObject([{ path: '/locks/job', summary: { by: 'worker 7' } }]);
    const { facts } = await get<RecipeView>(`/api/recipes?path=/locks/job&at=${at}`);
    expect(facts).toMatchObject({ kind: 'lock', holders: [{ text: 'worker 7' }] });
    const outline = await get<OutlineView>(`/api/past/outline?at=${at}`);
    expect(outline.applications.map(({ path }) => path)).toContain('/locks');
    expect(await get<RecognisedApplications>(`/api/applications?at=${at}`)).toMatchObject({
      isPartial: false,
    });
  });

  it('say that nothing is known without a tap', async () => {
    const plain = await startTestDashboard();
    const alone = await Asker.enter(plain);
    const view = (await alone.get('/api/past/moment?at=0x1')).json<MomentView>();
    expect(view).toEqual({ state: 'noTap', txn: null, from: null });
    expect((await alone.get('/api/tree/node?path=/&at=0x1')).status).toBe(404);
    await plain.close();
  });
});

describe('restoring', () => {
  it('writes a znode as it was, and can be undone', async () => {
    await other.create('/one', 'good');
    const at = await now();
    await other.setData('/one', 'bad');
    const job = await restore('/one', at, false);
    expect([job.state, countOf(job, 'changed'), countOf(job, 'failed')]).toEqual(['done', 1, 0]);
    await other.sync('/');
    expect(Buffer.from((await other.getData('/one')).data ?? []).toString()).toBe('good');
    // A single write is undone at once, without a job.
    const undone = (await asker.post('/api/undo', { id: job.undo?.id })).json<UndoResult>();
    expect(undone.job).toBeNull();
    await other.sync('/');
    expect(Buffer.from((await other.getData('/one')).data ?? []).toString()).toBe('bad');
  });

  it('raises the sequence counter of a parent that was created again, and plans that', async () => {
    const add = async () => (await other.create('/queue/n-', '', { mode: 'persistentSequential' })).path;
    await other.create('/queue');
    const kept = await add();
    for (let n = 0; n < 4; n += 1) await other.delete(await add());
    const at = await now();
    for (const path of [kept, '/queue']) await other.delete(path);
    await other.create('/queue');
    const plan = await asker.run('/api/past/restore-plan', { path: '/queue', at, below: true });
    await restore('/queue', at, true);
    await other.sync('/');
    expect(await add()).toBe('/queue/n-0000000005');
    expect([countOf(plan, 'countersDue'), countOf(plan, 'countersLost')]).toEqual([1, 0]);
  });

  it('creates a deleted subtree with its ACLs, without ephemeral nodes, and keeps newer ones', async () => {
    await other.create('/tree', 'top');
    await other.create('/tree/in');
    await other.create('/tree/in/leaf', 'leaf');
    await other.create('/tree/alive', 'x', { mode: 'ephemeral' });
    await other.setACL('/tree/in', NO_CREATE);
    const at = await now();
    for (const path of ['/tree/alive', '/tree/in/leaf', '/tree/in', '/tree']) await other.delete(path);
    await other.create('/tree', 'other');
    await other.create('/tree/newer');
    const job = await restore('/tree', at, true);
    expect(job.state).toBe('done');
    expect(['created', 'changed', 'skipped', 'failed'].map((name) => countOf(job, name))).toEqual([
      2, 1, 1, 0,
    ]);
    await other.sync('/');
    expect((await other.getChildren('/tree')).children.sort()).toEqual(['in', 'newer']);
    expect((await other.getACL('/tree/in')).acl).toEqual(NO_CREATE);
    expect((await other.getACL('/tree/in/leaf')).acl).toEqual(OPEN);
  });

  it('creates the missing parents of a single znode as they were', async () => {
    await other.create('/p', 'parent');
    await other.create('/p/c', 'child');
    const at = await now();
    await other.delete('/p/c');
    await other.delete('/p');
    await restore('/p/c', at, false);
    await other.sync('/');
    expect(Buffer.from((await other.getData('/p')).data ?? []).toString()).toBe('parent');
  });

  it('is refused if the znodes have changed since the review', async () => {
    await other.create('/meanwhile', 'a');
    const at = await now();
    await other.setData('/meanwhile', 'b');
    const plan = await asker.run('/api/past/restore-plan', { path: '/meanwhile', at, below: false });
    await other.setData('/meanwhile', 'c');
    const body = { path: '/meanwhile', at, below: false, digest: plan.digest };
    const refused = await asker.post('/api/past/restore', body);
    expect(refused.json<Fault>().code).toBe('SUBTREE_CHANGED');
    expect(Buffer.from((await other.getData('/meanwhile')).data ?? []).toString()).toBe('c');
  });

  it('needs the typed name for more than 20 znodes', async () => {
    await other.create('/many');
    for (let n = 0; n < 20; n += 1) await other.create(`/many/n${n}`);
    const at = await now();
    for (let n = 0; n < 20; n += 1) await other.delete(`/many/n${n}`);
    await other.delete('/many');
    await expect(restore('/many', at, true)).rejects.toThrow('WRONG_NAME');
    const job = await restore('/many', at, true, { typedName: 'many' });
    expect(countOf(job, 'created')).toBe(21);
  });
});

describe.each([
  { name: 'null', data: null, opposite: '', isNull: true },
  { name: 'empty', data: '', opposite: null, isNull: undefined },
])('$name data', ({ name, data, opposite, isNull }) => {
  const node = (path: string) => get<NodeView>(`/api/tree/node?path=${path}`);
  async function stored(path: string): Promise<string | null> {
    await other.sync(path);
    const read = await other.getData(path);
    return read.data === null ? null : Buffer.from(read.data).toString();
  }
  async function write(route: 'set' | 'delete', path: string, body: object = {}): Promise<SetResult> {
    const { version, czxid } = (await node(path)).stat;
    const answer = await asker.post(`/api/tree/${route}`, { path, version, czxid, ...body });
    expect(answer.status).toBe(200);
    return answer.json();
  }
  async function create(suffix: string): Promise<string> {
    const path = `/${name}-${suffix}`;
    await asker.post('/api/tree/create', { path, data: '', isNull, kind: 'persistent' });
    expect(await stored(path)).toBe(data);
    return path;
  }

  it('survives saving what was read, and the undo of an edit and of a delete', async () => {
    const path = await create('edited');
    const read = await node(path);
    expect([read.data, read.isNull]).toEqual(['', isNull]);
    await write('set', path, { data: read.data, isNull: read.isNull });
    expect(await stored(path)).toBe(data);
    const edit = await write('set', path, { data: 'eA==', isNull: read.isNull });
    expect(await stored(path)).toBe('x');
    await asker.post('/api/undo', { id: edit.undo?.id });
    expect(await stored(path)).toBe(data);
    await asker.post('/api/undo', { id: (await write('delete', path)).undo?.id });
    expect(await stored(path)).toBe(data);
  });

  it('survives copy, move, export and import, and the undo of an import', async () => {
    const path = await create('source');
    await asker.run('/api/bulk/copy', { kind: 'copy', path, target: `${path}-copy` });
    await asker.run('/api/bulk/copy', { kind: 'move', path: `${path}-copy`, target: `${path}-moved` });
    expect(await stored(`${path}-moved`)).toBe(data);
    const exported = await asker.run('/api/transfer/export', { path });
    const file = await asker.get(`/api/jobs/file?id=${exported.id}`);
    const sent = await asker.upload(file.text);
    expect(sent.status, sent.text).toBe(200);
    const { upload } = sent.json<UploadResult>();
    await write('set', path, { data: '', isNull: opposite === null });
    const plan = await asker.run('/api/transfer/import-plan', { upload, target: path });
    const job = await asker.run('/api/transfer/import', { plan: plan.id, overwrite: true });
    expect(await stored(path)).toBe(data);
    await asker.post('/api/undo', { id: job.undo?.id });
    expect(await stored(path)).toBe(opposite);
  });

  it('is told apart in the history and in the past, and is restored', async () => {
    const path = await create('past');
    const at = await now();
    await other.setData(path, opposite);
    const versions = async () =>
      (await get<NodeHistory>(`/api/history?path=${path}`)).versions.map((each) => each.isNull === true);
    await expect.poll(versions).toEqual([data === null, opposite === null]);
    expect((await get<NodeView>(`/api/tree/node?path=${path}&at=${at}`)).isNull).toBe(isNull);
    await restore(path, at, false);
    expect(await stored(path)).toBe(data);
  });
});
