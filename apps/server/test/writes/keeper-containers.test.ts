// @module-tag ci
import type { ZooKeeper } from '@vivarium/client';
import type { JobView, NodeView, SetResult, UndoResult, UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { until } from '../../../../e2e/harness/until.ts';
import { type Asker, countOf } from '../asker.ts';
import { type KeeperDashboard, startKeeperDashboard } from '../keeper-dashboard.ts';
import { readTree } from './plans/trees.ts';

const CONTAINER_OWNER = -(2n ** 63n);
const guard = { reviewed: true };
const TREE = {
  '': ['top', CONTAINER_OWNER],
  '/svc': ['registry', CONTAINER_OWNER],
  '/svc/a': ['one', 0n],
  '/svc/b': ['two', 0n],
} as const;

let page: KeeperDashboard;
let asker: Asker;
let other: ZooKeeper;
let root: string;
let rootCount = 0;

beforeAll(async () => {
  page = await startKeeperDashboard({ features: ['create_container'] });
  ({ asker, other } = page);
});
afterAll(() => page.close());
beforeEach(async () => {
  rootCount += 1;
  root = `/tree${rootCount}`;
  for (const [name, [data, owner]] of Object.entries(TREE))
    await other.create(root + name, data, owner === 0n ? 'persistent' : 'container');
});

/** Reads a subtree in the form of `TREE`. */
async function treeAt(top: string): Promise<object> {
  const found: Record<string, unknown> = {};
  for (const [path, { data }] of Object.entries(await readTree(other, top)))
    found[path.slice(top.length)] = [data, (await other.exists(path))?.ephemeralOwner];
  return found;
}

async function undo(id: string | undefined): Promise<void> {
  const { job } = (await asker.post('/api/undo', { id, guard })).json<UndoResult>();
  expect((await asker.until(job ?? '')).fault).toBeNull();
}

async function deleteTree(path: string): Promise<JobView> {
  const plan = await asker.run('/api/bulk/delete-plan', { path });
  expect([countOf(plan, 'ephemeral'), countOf(plan, 'undoable')]).toEqual([0, 1]);
  return asker.run('/api/bulk/delete', { plan: plan.id, digest: plan.digest, guard });
}

async function deleteOne(path: string): Promise<SetResult> {
  const { version, czxid } = (await asker.get(`/api/tree/node?path=${path}`)).json<NodeView>().stat;
  return (await asker.post('/api/tree/delete', { path, version, czxid, guard })).json();
}

describe("ClickHouse Keeper's containers", () => {
  it('are shown as containers', async () => {
    expect((await asker.get(`/api/tree/node?path=${root}`)).json()).toMatchObject({
      kindKnown: true,
      stat: { ephemeralOwner: '0x8000000000000000' },
    });
  });

  it('return with their children when a delete is undone', async () => {
    await undo((await deleteTree(root)).undo?.id);
    expect(await treeAt(root)).toEqual(TREE);
  });

  it.each([
    ['a job', deleteTree],
    ['a single delete', deleteOne],
  ])('return with the undo of %s after another client emptied them', async (_, remove) => {
    const written = await remove(`${root}/svc/a`);
    await other.delete(`${root}/svc/b`);
    await until('the server has removed the containers', async () => (await other.exists(root)) === null);
    await undo(written.undo?.id);
    expect(await treeAt(root)).toEqual({ ...TREE, '/svc/b': undefined });
  });

  it.each(['copy', 'move'])('keep their kind and children in a %s and its undo', async (kind) => {
    const job = await asker.run('/api/bulk/copy', { kind, path: root, target: `${root}-to`, guard });
    expect(await treeAt(`${root}-to`)).toEqual(TREE);
    await undo(job.undo?.id);
    expect([await treeAt(root), await treeAt(`${root}-to`)]).toEqual([TREE, {}]);
  });

  it('keep their kind and children in an export and import', async () => {
    const { id } = await asker.run('/api/transfer/export', { path: root });
    const { text } = await asker.get(`/api/jobs/file?id=${id}`);
    const { upload } = (await asker.upload(text)).json<UploadResult>();
    const plan = await asker.run('/api/transfer/import-plan', { upload, target: `${root}-to` });
    await asker.run('/api/transfer/import', { plan: plan.id, overwrite: false, guard });
    expect(await treeAt(`${root}-to`)).toEqual(TREE);
  });
});
