// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import {
  type Fault,
  type JobView,
  LISTING_UNASKED_MAX,
  type ListingRows,
  type ListingView,
  type UndoResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;

async function grow(...paths: string[]): Promise<void> {
  await Promise.all(paths.map((path) => other.create(path, '')));
}

beforeAll(async () => {
  page = await startTestDashboard();
  other = new ZooKeeper(page.member);
  await other.connect();
  await grow(
    '/kafka',
    '/kafka/brokers',
    '/kafka/brokers/ids',
    '/kafka/brokers/topics',
    '/kafka/brokers/topics/t',
  );
  asker = await Asker.enter(page);
});
afterAll(async () => {
  await other.close();
  await page.close();
});

const WIDE = { days: 0, anyChildless: true };
const many = (top: string, n: number) => Array.from({ length: n }, (_, index) => `${top}/n${index}`);
const preview = (path: string, choice: object) => asker.run('/api/bulk/cleanup-plan', { path, ...choice });
const namesIn = async (path: string) => (await other.getChildren(path)).children.sort();
const listed = async (job: JobView, what: string) =>
  (await asker.items(job.id)).filter((item) => item.what === what).map(({ path }) => path);
const list = async (query: string) => (await asker.get(`/api/children/listing?${query}`)).json<ListingView>();

it('lists children that were read from the ensemble as people count', async () => {
  await grow('/order', '/order/10', '/order/9', '/order/1');
  const { id } = await list('path=/order');
  const { rows } = (await asker.get(`/api/children/rows?listing=${id}`)).json<ListingRows>();
  expect(rows.map(({ name }) => name)).toEqual(['1', '9', '10']);
});

describe('clean-up by rule', () => {
  it('skips and lists each znode that changed since the preview, and can be undone', async () => {
    const names = ['old', 'written', 'locked', 'used', 'again', 'gone', 'parent', 'parent/leaf'];
    await grow('/r', ...names.map((name) => `/r/${name}`));
    await other.create('/r/live', '', { mode: 'ephemeral' });
    const plan = await preview('/r', { rule: WIDE });
    expect([countOf(plan, 'delete'), countOf(plan, 'inUse'), countOf(plan, 'undoable')]).toEqual([6, 1, 1]);
    await other.setData('/r/written', 'new');
    await grow('/r/locked/lock', '/r/used/lock');
    for (const path of ['/r/used/lock', '/r/again', '/r/gone']) await other.delete(path);
    await grow('/r/again');
    const job = await asker.run('/api/bulk/cleanup', { plan: plan.id });
    expect([job.state, job.done, countOf(job, 'deleted'), countOf(job, 'gone')]).toEqual(['done', 6, 1, 1]);
    expect(await listed(job, 'changedSince')).toEqual(['/r/again', '/r/locked', '/r/used', '/r/written']);
    expect(await namesIn('/r')).toEqual(['again', 'live', 'locked', 'parent', 'used', 'written']);
    const undone = (await asker.post('/api/undo', { id: job.undo?.id })).json<UndoResult>();
    if (undone.job) await asker.until(undone.job);
    expect(await namesIn('/r')).toContain('old');
  });

  it('looks at any depth, and keeps recent znodes and, if asked, those with data', async () => {
    await grow('/d', '/d/a', '/d/a/b', '/d/a/b/c');
    await other.create('/d/value', 'x');
    const deep = await preview('/d', { rule: { ...WIDE, anyDepth: true, withoutData: true } });
    expect(await listed(deep, 'delete')).toEqual(['/d/a/b/c']);
    const recent = await preview('/d', { rule: { ...WIDE, days: 30, anyDepth: true } });
    expect([countOf(recent, 'delete'), countOf(recent, 'recent')]).toEqual([0, 2]);
    const { id } = await asker.run('/api/transfer/export', { path: '/d', plan: deep.id });
    expect((await asker.get(`/api/jobs/file?id=${id}`)).text.match(/(?<="path":")[^"]+/g)).toEqual([
      '/d',
      '/d/a',
      '/d/a/b',
      '/d/a/b/c',
    ]);
  });

  it("keeps the server's and Kafka's znodes, and suggests no command", async () => {
    const plan = await preview('/', { rule: { ...WIDE, anyDepth: true } });
    expect((await listed(plan, 'delete')).filter((path) => /^\/(kafka|zookeeper)/.test(path))).toEqual([]);
    expect([await listed(plan, 'application'), await listed(plan, 'command')]).toEqual([['/kafka'], []]);
  });

  it("keeps and names BookKeeper's znodes, and deletes selected ones only after a confirmation", async () => {
    const folders = ['', '/available', '/available/readonly', '/cookies', '/00', '/00/0000'];
    await grow(...folders.map((path) => `/ledgers${path}`));
    for (const name of ['LAYOUT', 'INSTANCEID', 'cookies/bookie1:3181', '00/0000/L0001', '00/0000/L0002'])
      await other.create(`/ledgers/${name}`, 'metadata');
    for (const rule of [{ days: 0 }, WIDE]) {
      const plan = await preview('/ledgers', { rule: { ...rule, anyDepth: true } });
      expect([countOf(plan, 'delete'), countOf(plan, 'managed')]).toEqual([0, 6]);
      expect(await asker.items(plan.id)).toMatchObject([{ what: 'application', detail: 'BookKeeper' }]);
    }
    const forced = { path: '/ledgers', rule: WIDE, applicationsToo: true };
    expect((await asker.post('/api/bulk/cleanup-plan', forced)).json<Fault>().code).toBe('BAD_REQUEST');
    const selection = { listing: (await list('path=/ledgers')).id, names: ['00'] };
    expect(await listed(await preview('/ledgers', { selection }), 'managed')).toEqual(['/ledgers/00']);
    const confirmed = await preview('/ledgers', { selection, applicationsToo: true });
    expect([countOf(confirmed, 'delete'), countOf(confirmed, 'ofApplications')]).toEqual([4, 4]);
  });

  it('takes only what locks leave behind unless the request widens the rule, and lists samples', async () => {
    await grow('/l', ...many('/l', 100), ...many('/l', 100).map((path) => `${path}/lock`), '/l/flag');
    await Promise.all(many('/l', 100).map((path) => other.delete(`${path}/lock`)));
    await other.create('/l/settings', 'x');
    const plan = await preview('/l', { rule: { days: 0 } });
    expect([countOf(plan, 'delete'), countOf(plan, 'notLock')]).toEqual([100, 2]);
    const samples = await listed(await preview('/l', { rule: WIDE }), 'sample');
    expect(samples.slice(0, 3)).toEqual(['/l/settings', '/l/flag', '/l/n99']);
  });

  it('needs the typed name, keeps to its rate, and can be undone after a cancel', async () => {
    await grow('/slow', ...many('/slow', 300));
    const plan = (await preview('/slow', { rule: WIDE })).id;
    expect((await asker.post('/api/bulk/cleanup', { plan })).json<Fault>().code).toBe('WRONG_NAME');
    const { id } = await asker.start('/api/bulk/cleanup', { plan, typedName: 'slow', perSecond: 1 });
    await asker.until(id, ({ done }) => done > 0);
    await asker.post('/api/jobs/cancel', { id });
    const job = await asker.until(id);
    const deleted = 300 - (await namesIn('/slow')).length;
    expect([job.state, countOf(job, 'deleted'), job.undo?.writes]).toEqual(['cancelled', deleted, deleted]);
    expect(deleted).toBeLessThanOrEqual(2 + ((job.endedAtMs ?? 0) - job.startedAtMs) / 1_000);
  });
});

describe('the table of children', () => {
  it('reads many children without the tap only on request, and filters all of them', async () => {
    await grow('/wide', '/wide/last');
    for (let at = 0; at < LISTING_UNASKED_MAX; at += 1_000) {
      const writes = other.multi();
      for (let nth = at; nth < at + 1_000; nth += 1) writes.create(`/wide/n${nth}`, '');
      await writes.commit();
    }
    await other.setData('/wide/n999', 'Grüße');
    expect(await list('path=/wide')).toMatchObject({ state: 'unread', total: LISTING_UNASKED_MAX + 1 });
    const { id } = await list('path=/wide&evenMany=true');
    await expect
      .poll(async () => (await list(`path=/wide&id=${id}`)).state, { timeout: 60_000 })
      .toBe('ready');
    const { rows } = (await asker.get(`/api/children/rows?listing=${id}&text=GR%C3%9C`)).json<ListingRows>();
    expect(rows).toMatchObject([{ name: 'n999', text: 'Grüße', facts: { bytes: 7 } }]);
    expect((await asker.get('/api/children/rows?listing=old')).json<Fault>().code).toBe('LISTING_GONE');
  });

  it('exports and deletes a selection with its descendants, but no subtree that changed or is in use', async () => {
    const names = ['a', 'a/x', 'a/x/y', 'busy', 'busy/x', 'edited', 'edited/x', 'edited/y', 'late', 'left'];
    await grow('/s', ...names.map((name) => `/s/${name}`));
    await other.create('/s/busy/lock', '', { mode: 'ephemeral' });
    const { id: listing } = await list('path=/s');
    const exported = await asker.run('/api/transfer/export', {
      path: '/s',
      selection: { listing, names: ['a'] },
    });
    expect(countOf(exported, 'nodes')).toBe(4);
    await other.setData('/s/late', 'after the table was read');
    const plan = await preview('/s', { selection: { listing, names: [], all: {}, except: ['left'] } });
    expect(await listed(plan, 'inUse')).toEqual(['/s/busy']);
    expect(await listed(plan, 'changedSince')).toEqual(['/s/late']);
    await other.setData('/s/edited/x', 'after the preview');
    const job = await asker.run('/api/bulk/cleanup', { plan: plan.id });
    expect([countOf(job, 'deleted'), countOf(job, 'changedSince')]).toEqual([3, 3]);
    expect(await namesIn('/s')).toEqual(['busy', 'edited', 'late', 'left']);
    expect(await namesIn('/s/edited')).toEqual(['x', 'y']);
    const elsewhere = await preview('/r', { selection: { listing, names: ['left'] } });
    expect(elsewhere.fault?.code).toBe('LISTING_GONE');
  });
});
