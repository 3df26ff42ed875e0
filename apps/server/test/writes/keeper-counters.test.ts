// @module-tag ci
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import type {
  JobView,
  ListingRows,
  ListingView,
  NodeView,
  UndoOffer,
  UndoResult,
  UploadResult,
} from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { backUpOnce } from '../../src/backups/once/backup-once.ts';
import { type Asker, countOf } from '../asker.ts';
import { type KeeperDashboard, startKeeperDashboard } from '../keeper-dashboard.ts';

const guard = { reviewed: true };

let page: KeeperDashboard;
let asker: Asker;
let other: ZooKeeper;
/** A client of the ZooKeeper server behind the mock. It writes the trees that are then converted. */
let before: ZooKeeper;

beforeAll(async () => {
  page = await startKeeperDashboard();
  ({ asker, other } = page);
  before = new ZooKeeper(`127.0.0.1:${page.backend}`);
  await before.connect();
});
afterAll(async () => {
  await before.close();
  await page.close();
});

/** Creates a sequential child, deletes it again, and returns its number. */
async function nextNumber(parent: string, client = other): Promise<number> {
  const path = await client.createNode(`${parent}/block-`, '', { mode: 'persistentSequential' });
  await client.delete(path);
  return Number(path.slice(-10));
}

/** Creates an empty parent that has given out `count` numbers. */
async function used(path: string, count: number, client = other): Promise<void> {
  await client.create(path, '');
  for (let index = 0; index < count; index += 1) await nextNumber(path, client);
}

async function converted(path: string, count: number): Promise<void> {
  await used(path, count, before);
  await page.keeper.convert(path);
}

/** Creates a parent that has given out one number, and whose `cversion` is 41. */
async function rewritten(path: string): Promise<void> {
  await other.create(path, '');
  await other.create(`${path}/state`, '');
  for (let index = 0; index < 40; index += 1) await other.setData(`${path}/state`, '');
}

async function imported(text: string, target: string): Promise<JobView> {
  const { upload } = (await asker.upload(text)).json<UploadResult>();
  const plan = await asker.run('/api/transfer/import-plan', { upload, target });
  return asker.run('/api/transfer/import', { plan: plan.id, overwrite: false, guard });
}

async function differences(path: string, otherPath: string): Promise<string[]> {
  const job = await asker.run('/api/transfer/compare', { path, otherPath });
  expect(job.state).toBe('done');
  return (await asker.items(job.id)).map((item) => `${item.path} ${item.detail}`);
}

describe('the mock ClickHouse Keeper', () => {
  it('raises cversion for each write of a child, and pzxid and the counter only for a create', async () => {
    await other.create('/mock');
    const { stat: child } = await other.create('/mock/a');
    await other.setData('/mock/a', 'x');
    await other.multi().setData('/mock/a', 'y').delete('/mock/a').commit();
    const expected = { cversion: 4, pzxid: child.czxid, numChildren: 0, isKeeper: true };
    expect(await other.exists('/mock')).toMatchObject(expected);
    expect(await other.setData('/mock', 'x')).toMatchObject(expected);
    for (const read of ['getData', 'getChildren', 'getACL'] as const)
      expect((await other[read]('/mock')).stat).toMatchObject(expected);
    expect(await before.exists('/mock')).not.toHaveProperty('isKeeper');
    expect(await nextNumber('/mock')).toBe(1);
  });

  it('starts cversion at the counter in a converted tree', async () => {
    await converted('/mock-converted', 10);
    expect((await other.exists('/mock-converted'))?.cversion).toBe(10);
    expect(await nextNumber('/mock-converted')).toBe(10);
    expect((await other.exists('/mock-converted'))?.cversion).toBe(12);
  });
});

describe('the sequence counter of a converted parent on ClickHouse Keeper', () => {
  it.each([
    ['/backup', ''],
    ['/chroot', '/chroot'],
  ])('is kept by a backup of %s', { tags: ['needs-posix'] }, async (path, chroot) => {
    await converted(path, 20);
    const to = join(page.dataDir, `backups-of-${path.slice(1)}`);
    const connect = `127.0.0.1:${page.keeper.port}${chroot}`;
    const { backup } = await backUpOnce({ connect, adminPort: 0, backups: { to } });
    const settings = { dataDir: join(to, backup?.id ?? ''), clientPortAddress: '127.0.0.1', clientPort: '0' };
    const copy = await startServer(zooConfigFrom(settings), { logger: lineLogger(() => undefined) });
    const restored = new ZooKeeper(`127.0.0.1:${copy.clientPort}`);
    onTestFinished(() => restored.close().then(() => copy.stop()));
    expect(await nextNumber(path, restored)).toBe(20);
  });

  it('is kept by an export and its import', async () => {
    await converted('/export', 20);
    const job = await asker.run('/api/transfer/export', { path: '/export' });
    await imported((await asker.get(`/api/jobs/file?id=${job.id}`)).text, '/import');
    expect(await nextNumber('/import')).toBe(20);
  });

  it('is kept by a copy', async () => {
    await converted('/original', 20);
    await asker.run('/api/bulk/copy', { kind: 'copy', path: '/original', target: '/copy', guard });
    expect(await nextNumber('/copy')).toBe(20);
  });

  it('is kept by the undo of a delete', async () => {
    await converted('/deleted', 20);
    const { version, czxid } = (await asker.get('/api/tree/node?path=/deleted')).json<NodeView>().stat;
    const deleted = await asker.post('/api/tree/delete', { path: '/deleted', version, czxid, guard });
    const { id } = deleted.json<{ undo: UndoOffer }>().undo;
    const { job } = (await asker.post('/api/undo', { id, guard })).json<UndoResult>();
    await asker.until(job ?? '');
    expect(await nextNumber('/deleted')).toBe(20);
  });
});

describe('an import into ClickHouse Keeper', () => {
  const emptyQueue = (counter: number): string =>
    [
      { format: 'vivarium-znodes', version: 2, root: '/q' },
      { path: '/q', text: '', acl: ['world:anyone:cdrwa'], stat: { cversion: 2 * counter, numChildren: 0 } },
      { end: true },
    ]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');

  it('raises a counter that only looks high enough because a child was often written', async () => {
    await rewritten('/busy');
    await imported(emptyQueue(15), '/busy');
    expect(await nextNumber('/busy')).toBe(15);
  });

  it('raises the counter of an emptied parent at least to that of the file', async () => {
    await used('/emptied', 3);
    expect(countOf(await imported(emptyQueue(15), '/emptied'), 'countersRestored')).toBe(1);
    expect(await nextNumber('/emptied')).toBeGreaterThanOrEqual(15);
  });
});

describe('Compare on ClickHouse Keeper', () => {
  it('reports no difference between equal counters whose cversions differ', async () => {
    await converted('/old', 20);
    await used('/native', 20);
    expect(await differences('/old', '/native')).toEqual([]);
    await rewritten('/often');
    for (const path of ['/once', '/once/state']) await other.create(path, '');
    expect(await differences('/often', '/once')).toEqual([]);
  });

  it('reports a counter that is certainly lower', async () => {
    await converted('/ahead', 20);
    await used('/behind', 0);
    expect(await differences('/behind', '/ahead')).toEqual(['/behind counter']);
  });
});

it('gives a parent on ClickHouse Keeper that has lost a child no latest time of change', async () => {
  for (const path of ['', '/emptied', '/emptied/lock', '/held', '/held/lock', '/later'])
    await other.create(`/locks${path}`);
  await other.delete('/locks/emptied/lock');
  const { id } = (await asker.get('/api/children/listing?path=/locks')).json<ListingView>();
  const { rows } = (await asker.get(`/api/children/rows?listing=${id}`)).json<ListingRows>();
  expect(rows.map(({ name, facts }) => [name, facts?.changedToMs])).toEqual([
    ['emptied', null],
    ['held', expect.any(Number)],
    ['later', expect.any(Number)],
  ]);
});

describe('a clean-up on ClickHouse Keeper', () => {
  const preview = (path: string, days: number) =>
    asker.run('/api/bulk/cleanup-plan', { path, rule: { days, anyChildless: true } });

  it('keeps a parent whose old lock was released just now', async () => {
    for (const path of ['', '/released', '/released/lock', '/untouched']) await other.create(`/clean${path}`);
    const ageMs = 100;
    await delay(2 * ageMs);
    await other.delete('/clean/released/lock');
    const items = await asker.items((await preview('/clean', ageMs / 86_400_000)).id);
    const pathsOf = (wanted: string) => items.filter(({ what }) => what === wanted).map(({ path }) => path);
    expect([pathsOf('delete'), pathsOf('undated')]).toEqual([['/clean/untouched'], ['/clean/released']]);
  });

  it('leaves a parent that was used after the preview, and its undo restores the counters', async () => {
    await other.create('/sweep');
    await converted('/sweep/idle', 20);
    await used('/sweep/busy', 1);
    const plan = await preview('/sweep', 0);
    await nextNumber('/sweep/busy');
    const job = await asker.run('/api/bulk/cleanup', { plan: plan.id, guard });
    expect((await other.getChildren('/sweep')).children).toEqual(['busy']);
    const undone = (await asker.post('/api/undo', { id: job.undo?.id, guard })).json<UndoResult>();
    await asker.until(undone.job ?? '');
    expect(await nextNumber('/sweep/idle')).toBe(20);
  });
});
