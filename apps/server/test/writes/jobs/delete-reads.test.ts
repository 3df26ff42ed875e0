import { ZooKeeper } from '@vivarium/client';
import type { JobView, ListingView, UndoResult } from '@vivarium/contract';
import { nameOf, OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { readsIn } from '../../../../../e2e/bench/watching/tally.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { beforeNth, type OnRequest } from '../../slow-link.ts';
import { entriesOf, OPEN, readTree } from '../plans/trees.ts';

const FOLDERS = 4;
/** Enough for both single deletes and multis. */
const LEAVES = 100;
/** The plan of a selection inspects this many children of each folder, to find the application that owns it. */
const SAMPLED_CHILDREN = 3;

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;
let onRequest: OnRequest = async () => undefined;
/** How often each znode was read. Listing its children does not count. */
const reads = new Map<string, number>();

beforeAll(async () => {
  page = await startTestDashboard({
    onRequest: (request) => {
      for (const { op, path } of readsIn(request))
        if (op !== OpCode.getChildren && op !== OpCode.getChildren2)
          reads.set(path, (reads.get(path) ?? 0) + 1);
      return onRequest(request);
    },
  });
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
  // The first search for applications, which a delete would wait for, reads a sample of the tree.
  await asker.get('/api/applications/meaning?path=/');
});
beforeEach(() => {
  onRequest = async () => undefined;
});
afterAll(async () => {
  await other.close();
  await page.close();
});

async function createTree(top: string, valueBytes = 10): Promise<void> {
  const multi = other.multi().create(top, 'top');
  for (let folder = 0; folder < FOLDERS; folder += 1) {
    multi.create(`${top}/f${folder}`, `folder ${folder}`);
    for (let leaf = 0; leaf < LEAVES; leaf += 1)
      multi.create(`${top}/f${folder}/n${leaf}`, `${leaf}`.padEnd(valueBytes, '.'));
  }
  await multi.commit();
}

async function deleteTree(path: string, duringJob = onRequest): Promise<JobView> {
  reads.clear();
  const { id, digest } = await asker.run('/api/bulk/delete-plan', { path });
  onRequest = duringJob;
  return asker.run('/api/bulk/delete', { plan: id, digest, typedName: path.slice(1) });
}

/** Returns the matching znodes that were read more than `limit` times, with their counts. */
function readsAbove(limit: number, pattern: RegExp): [string, number][] {
  const matching = [...reads].filter(([path]) => pattern.test(path));
  expect(matching.length).toBeGreaterThanOrEqual(FOLDERS * LEAVES);
  return matching.filter(([, count]) => count > limit);
}

it.each([
  ['leaves', '/rows1'],
  ['folders', '/rows2'],
])('reads each leaf at most twice if %s are selected in a table', async (rows, top) => {
  await createTree(top);
  if (rows === 'leaves') {
    const multi = other.multi();
    for (let leaf = LEAVES; leaf < FOLDERS * LEAVES; leaf += 1) multi.create(`${top}/f0/n${leaf}`, 'leaf');
    await multi.commit();
  }
  const path = rows === 'leaves' ? `${top}/f0` : top;
  const before = await readTree(other, top);
  const list = async (query = '') =>
    (await asker.get(`/api/children/listing?path=${path}${query}`)).json<ListingView>();
  const { id: listing } = await list();
  await expect.poll(async () => (await list(`&id=${listing}`)).state, { timeout: 60_000 }).toBe('ready');
  reads.clear();
  const selection = { listing, names: [], all: {} };
  const plan = await asker.run('/api/bulk/cleanup-plan', { path, selection });
  const job = await asker.run('/api/bulk/cleanup', { plan: plan.id, typedName: nameOf(path) });
  const samples = SAMPLED_CHILDREN * (rows === 'leaves' ? 1 : FOLDERS);
  expect(readsAbove(2, /^\/rows\d\/f\d\/n/).length).toBeLessThanOrEqual(samples);
  expect((await other.getChildren(path)).children).toEqual([]);
  const undo = (await asker.post('/api/undo', { id: job.id })).json<UndoResult>();
  expect((await asker.until(undo.job ?? '')).fault).toBeNull();
  expect(await readTree(other, top)).toEqual(before);
});

it.each([10, 2_000])('reads each znode of %i bytes at most twice, and can undo the delete', async (bytes) => {
  const top = `/quiet${bytes}`;
  await createTree(top, bytes);
  const before = await readTree(other, top);
  const job = await deleteTree(top);
  expect(countOf(job, 'deleted')).toBe(1 + FOLDERS + FOLDERS * LEAVES);
  expect(readsAbove(2, /^\/quiet\d+\/f/)).toEqual([]);
  const undo = (await asker.post('/api/undo', { id: job.id })).json<UndoResult>();
  expect((await asker.until(undo.job ?? '')).fault).toBeNull();
  expect(await readTree(other, top)).toEqual(before);
});

it('reads a leaf only once more if another client writes during the delete', async () => {
  await createTree('/busy');
  const job = await deleteTree(
    '/busy',
    beforeNth(OpCode.delete, 1, () => other.create('/elsewhere')),
  );
  expect(job.fault).toBeNull();
  expect(readsAbove(3, /^\/busy\/f\d\/n/)).toEqual([]);
});

const CHANGES: Record<string, (path: string) => Promise<unknown>> = {
  value: (path) => other.setData(path, 'new'),
  acl: (path) => other.setACL(path, entriesOf(`${OPEN},ip:10.0.0.1:r`)),
  unreadable: (path) => other.setACL(path, entriesOf('ip:10.0.0.1:r')),
  replaced: (path) => other.multi().delete(path).create(path, 'new').commit(),
};

it.each(Object.entries(CHANGES))(
  'keeps a znode that changes in one transaction after the subtree was checked: %s',
  async (name, change) => {
    const top = `/late-${name}`;
    const path = `${top}/f0/n0`;
    await createTree(top);
    const job = await deleteTree(
      top,
      beforeNth(OpCode.delete, 1, () => change(path)),
    );
    expect(countOf(job, 'deleted')).toBe(FOLDERS - 1 + FOLDERS * LEAVES - 1);
    expect((await other.getChildren(`${top}/f0`)).children).toEqual(['n0']);
  },
);
