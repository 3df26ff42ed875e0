// @module-tag ci
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { JobView, UndoResult, UploadResult } from '@vivarium/contract';
import { digestIdOf, ErrorCode, hex64 } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { UndoStore } from '../../../src/writes/undo/undo-store.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { entriesOf, exportOf, OPEN, plant, RESTRICTED, readTree, type Tree } from './trees.ts';

const MEGABYTE = 'x'.repeat(1_000_000);
/** The undo record of 39 such values just fits. */
const FORTY = ['', ...Array.from({ length: 39 }, (_, index) => `/n${index}`)];

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;

beforeAll(async () => {
  dashboard = await startTestDashboard({ log: () => undefined });
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
  await zk.connect();
  await zk.addAuth('digest', 'ann:secret');
  await asker.post('/api/identity', { scheme: 'digest', auth: 'ann:secret' });
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

function treeOf(top: string, data = 'old', names = ['', '/a', '/b']): Tree {
  return Object.fromEntries(names.map((name) => [top + name, { data, acl: OPEN }]));
}

async function previewImport(tree: Tree): Promise<JobView> {
  const { upload } = (await asker.upload(exportOf(tree))).json<UploadResult>();
  return asker.run('/api/transfer/import-plan', { upload });
}

async function deleteTree(path: string): Promise<[JobView, JobView]> {
  const plan = await asker.run('/api/bulk/delete-plan', { path });
  const request = { plan: plan.id, digest: plan.digest, typedName: path.slice(1) };
  return [plan, await asker.run('/api/bulk/delete', request)];
}

async function undo({ id }: JobView): Promise<JobView> {
  return asker.until((await asker.post('/api/undo', { id })).json<UndoResult>().job ?? '');
}

async function dropLastSteps({ id }: JobView, steps: number): Promise<void> {
  const file = join(dashboard.dataDir, 'ensembles', 'test', 'undo', `${id}.jsonl`);
  const lines = (await readFile(file, 'utf8')).split(/(?<=\n)/);
  // A parent that is known to be persistent is stored only in its own line.
  const kept = lines.slice(0, -steps).map((line) => line.replace(/,"parents":\[.*\](?=\}$)/m, ''));
  await writeFile(file, kept.join(''));
}

describe('a plan', () => {
  it('says that an import overwrites too much for an undo, and keeps the undo if it only creates', async () => {
    await plant(zk, treeOf('/large', MEGABYTE, FORTY));
    const plan = await previewImport(treeOf('/large', 'new', [...FORTY, '/new']));
    expect(Object.fromEntries(plan.counts)).toMatchObject({ undoable: 0, changesTooLarge: 1 });
    const run = (overwrite: boolean) => asker.run('/api/transfer/import', { plan: plan.id, overwrite });
    expect(await run(false)).toMatchObject({ fault: null, undo: { writes: 1 } });
    expect(await run(true)).toMatchObject({ fault: null, undo: null });
  });

  it('counts the ACLs of a delete towards the size of its undo', async () => {
    const hosts = Array.from({ length: 999 }, (_, index) => `ip:10.0.${index >> 8}.${index & 255}:r`);
    const acl = entriesOf([OPEN, ...hosts].join());
    await plant(zk, treeOf('/acls', MEGABYTE, FORTY.slice(0, -1)));
    const preview = () => asker.run('/api/bulk/delete-plan', { path: '/acls' });
    expect((await preview()).counts).toContainEqual(['undoable', 1]);
    for (const name of FORTY.slice(0, 20)) await zk.setACL(`/acls${name}`, acl);
    const plan = await preview();
    expect(Object.fromEntries(plan.counts)).toMatchObject({ undoable: 0, undoTooLarge: 1 });
  });

  it('names a znode whose hidden ACL no undo can bring back', async () => {
    await plant(zk, treeOf('/hidden'));
    await zk.setACL('/hidden/a', entriesOf(`world:anyone:r,digest:${digestIdOf('bob:secret')}:cdrwa`));
    const [plan, job] = await deleteTree('/hidden');
    expect(plan.counts).toContainEqual(['undoable', 0]);
    expect(await asker.rows(plan.id, 'noUndo')).toMatchObject([{ path: '/hidden/a' }]);
    expect(job).toMatchObject({ fault: null, undo: { writes: 2 } });
  });

  it('must have been previewed if it has no undo', async () => {
    await plant(zk, treeOf('/unseen', MEGABYTE, FORTY));
    const move = { kind: 'move', path: '/unseen', target: '/seen' };
    expect(await asker.run('/api/bulk/copy', move)).toMatchObject({ fault: { code: 'NO_UNDO' } });
    expect(await zk.exists('/seen')).toBeNull();
    const { id } = await asker.run('/api/bulk/copy-plan', move);
    expect(await asker.run('/api/bulk/copy', { ...move, plan: id })).toMatchObject({
      fault: null,
      undo: null,
    });
  });

  it('of an earlier release that promised no undo is not limited by a record', async () => {
    await plant(zk, treeOf('/earlier'));
    const { id, digest } = await asker.run('/api/bulk/delete-plan', { path: '/earlier' });
    const file = join(dashboard.dataDir, 'ensembles', 'test', 'jobs', id, 'plan.json');
    const summary = JSON.parse(await readFile(file, 'utf8'));
    await writeFile(file, JSON.stringify({ ...summary, checks: undefined, counts: [['undoable', 0]] }));
    const job = await asker.run('/api/bulk/delete', { plan: id, digest });
    expect(job).toMatchObject({ fault: null, undo: null });
  });

  it('of an undo says that it is too large to be undone in turn', async () => {
    await plant(zk, treeOf('/original', MEGABYTE, FORTY));
    const job = await asker.run('/api/bulk/copy', { kind: 'copy', path: '/original', target: '/twin' });
    expect((await asker.get(`/api/undo?id=${job.id}`)).json()).toMatchObject({ isFinal: true });
    expect(await undo(job)).toMatchObject({ fault: null, undo: null });
    expect(await zk.exists('/twin')).toBeNull();
  });
});

it('deletes no single znode without an undo because the reply with its ACL was lost', async () => {
  const { path, stat } = await zk.create('/unanswered', 'old');
  const lost = new ZooKeeperError(ErrorCode.connectionLoss);
  const getAcl = vi.spyOn(ZooKeeper.prototype, 'getACL').mockRejectedValue(lost);
  const request = { path, version: 0, czxid: hex64(stat.czxid) };
  const answer = await asker.post('/api/tree/delete', request).finally(() => getAcl.mockRestore());
  expect(answer.json()).toMatchObject({ code: 'CONNECTIONLOSS' });
  expect(await zk.exists(path)).not.toBeNull();
});

it.each([
  ['setData', 'set', { version: 0, data: btoa('ours') }],
  ['setACL', 'acl', { aversion: 0, acl: entriesOf('ip:127.0.0.1:cdrwa,world:anyone:ra') }],
] as const)('does not undo the write of another client in place of a lost %s', async (call, route, body) => {
  const { path, stat } = await zk.create(`/unsent-${route}`, 'old');
  const kept = vi.spyOn(UndoStore.prototype, 'keep');
  const lost = Object.assign(new ZooKeeperError(ErrorCode.connectionLoss), { outcomeUnknown: true });
  vi.spyOn(ZooKeeper.prototype, call).mockRejectedValue(lost);
  await asker.post(`/api/tree/${route}`, { path, czxid: hex64(stat.czxid), ...body });
  const id = kept.mock.lastCall?.[0] ?? '';
  vi.restoreAllMocks();
  await zk.setData(path, 'theirs');
  await zk.setACL(path, entriesOf(RESTRICTED));
  const answer = await asker.post('/api/undo', { id });
  expect(answer.status).toBe(200);
  const { job } = answer.json<UndoResult>();
  if (job !== null) await asker.until(job);
  expect(await readTree(zk, path)).toEqual({ [path]: { data: 'theirs', acl: RESTRICTED } });
});

describe('the undo of a damaged record', () => {
  it('says that it is partial, and keeps a lost parent that was created again', async () => {
    await plant(zk, treeOf('/cut'));
    const [, job] = await deleteTree('/cut');
    await dropLastSteps(job, 1);
    const view = (await asker.get(`/api/undo?id=${job.id}`)).json();
    expect(view).toMatchObject({ writes: 2, lost: 1, missingParents: ['/cut'] });
    await zk.create('/cut', 'old');
    const undone = await undo(job);
    expect([undone.fault?.code, countOf(undone, 'undoLost')]).toEqual(['PARTLY_DONE', 1]);
    expect(await readTree(zk, '/cut')).toEqual(treeOf('/cut'));
  });

  it.each([1, 2, 3, 4])('brings back every complete line if the last %i are lost', async (lost) => {
    const top = `/lost${lost}`;
    const paths = ['', '/a', '/a/b', '/a/b/c', '/a/b/c/d'].map((name) => top + name);
    const treeWithout = (emptied: number): Tree =>
      Object.fromEntries(
        paths.map((path, index) => [path, { data: index < emptied ? '' : 'old', acl: RESTRICTED }]),
      );
    await plant(zk, treeWithout(0));
    const [, job] = await deleteTree(top);
    await dropLastSteps(job, lost);
    expect((await undo(job)).fault?.code).toBe('PARTLY_DONE');
    expect(await readTree(zk, top)).toEqual(treeWithout(lost));
  });

  it('keeps the copies of a move whose source it cannot bring back', async () => {
    await plant(zk, treeOf('/from'));
    const job = await asker.run('/api/bulk/copy', { kind: 'move', path: '/from', target: '/to' });
    await dropLastSteps(job, 3);
    for (const _ of ['first', 'repeated']) expect((await undo(job)).fault?.code).toBe('PARTLY_DONE');
    expect(await readTree(zk, '/to')).toEqual(treeOf('/to'));
  });
});

describe('a job counts a znode as the same', () => {
  it('only if it still is, although the preview found it so', async () => {
    await plant(zk, treeOf('/same'));
    const plan = await previewImport(treeOf('/same'));
    expect(await asker.rows(plan.id)).toEqual([]);
    await zk.setData('/same/a', 'other');
    const job = await asker.run('/api/transfer/import', { plan: plan.id, overwrite: true });
    expect(Object.fromEntries(job.counts)).toMatchObject({ same: 2, changedSince: 1 });
    expect(job.fault?.code).toBe('SUBTREE_CHANGED');
  });

  it('or as kept, if it has changed and the import does not overwrite', async () => {
    await plant(zk, treeOf('/seeded'));
    const plan = await previewImport(treeOf('/seeded'));
    const run = () => asker.run('/api/transfer/import', { plan: plan.id, overwrite: false });
    await zk.setData('/seeded/a', 'other');
    const job = await run();
    expect([job.fault, countOf(job, 'same'), countOf(job, 'kept')]).toEqual([null, 2, 1]);
    await zk.delete('/seeded/b');
    expect((await run()).fault?.code).toBe('SUBTREE_CHANGED');
  });

  const ann = `digest:${digestIdOf('ann:secret')}`;
  it.each([
    ['open', OPEN, 0],
    ['by-address', RESTRICTED, 0],
    ['shared', `${ann}:cdrwa,digest:${digestIdOf('bob:secret')}:cdrwa`, 0],
    ['narrower', `${ann}:ra`, 0],
    ['equal', `${ann}:cdrwa`, 1],
  ])('only if its ACL is what "auth" stands for: %s', async (name, other, same) => {
    await plant(zk, treeOf(`/${name}`));
    const request = { path: `/${name}`, acl: [{ scheme: 'auth', id: '', perms: 31 }] };
    const plan = await asker.run('/api/bulk/acl-plan', request);
    await zk.setACL(`/${name}/a`, entriesOf(other));
    const job = await asker.run('/api/bulk/acl', { ...request, plan: plan.id });
    expect(['set', 'same', 'changedSince'].map((each) => countOf(job, each))).toEqual([2, same, 1 - same]);
    expect(job.fault?.code).toBe(same === 1 ? undefined : 'PARTLY_DONE');
  });
});
