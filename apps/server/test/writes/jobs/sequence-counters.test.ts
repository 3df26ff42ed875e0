// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type {
  AuditPage,
  JobView,
  NodeView,
  UndoOffer,
  UndoResult,
  UndoView,
  UploadResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const anyone = (perms: number) => [{ scheme: 'world', id: 'anyone', perms }];

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

const task = (number: number) => `task-${String(number).padStart(10, '0')}`;
const names = async (path: string) => (await other.getChildren(path)).children.sort();
const copy = (path: string, target: string, kind = 'copy') =>
  asker.run('/api/bulk/copy', { kind, path, target });

/** Creates a sequential child, deletes it again, and returns its number. */
async function nextNumber(parent: string): Promise<number> {
  const { path } = await other.create(`${parent}/task-`, '', { mode: 'persistentSequential' });
  await other.delete(path);
  return Number(path.slice(-10));
}

/** Creates a queue that has given out the numbers 0 to 6, and still has the tasks in `left`. */
async function queue(path: string, left = [2, 3, 4]): Promise<void> {
  await other.create(path);
  for (let number = 0; number < 7; number += 1) {
    const made = await other.create(`${path}/task-`, '', { mode: 'persistentSequential' });
    if (!left.includes(number)) await other.delete(made.path);
  }
}

async function undo(offer: UndoOffer | null | undefined): Promise<JobView> {
  const { job } = (await asker.post('/api/undo', { id: offer?.id })).json<UndoResult>();
  return asker.until(job ?? '');
}

/** Plans the import of an export whose root has given out `counter` numbers. */
async function planImport(root: string, counter: number | null, children: string[], more = {}, options = {}) {
  const acl = ['world:anyone:cdrwa'];
  const numChildren = children.length;
  const stat = counter === null ? {} : { stat: { cversion: 2 * counter - numChildren, numChildren } };
  const lines = [
    { format: 'vivarium-znodes', version: 2, root },
    { path: root, acl, ...stat, ...more },
    ...children.map((name) => ({ path: `${root}/${name}`, acl })),
    { end: true },
  ];
  const sent = await asker.upload(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  return asker.run('/api/transfer/import-plan', { upload: sent.json<UploadResult>().upload, ...options });
}
const runImport = ({ id }: JobView) => asker.run('/api/transfer/import', { plan: id, overwrite: false });

describe('sequence counter of a parent', () => {
  it('is kept by a copy, which can still be undone', async () => {
    await queue('/c');
    expect(countOf(await asker.run('/api/bulk/copy-plan', { path: '/c' }), 'countersDue')).toBe(1);
    const job = await copy('/c', '/c2');
    expect([job.state, countOf(job, 'countersRestored')]).toEqual(['done', 1]);
    expect([await names('/c2'), await nextNumber('/c2')]).toEqual([[2, 3, 4].map(task), 7]);
    expect(countOf(await undo(job.undo), 'failed')).toBe(0);
    expect(await other.exists('/c2')).toBeNull();
  });

  it('is kept by a move and by its undo', async () => {
    await queue('/m');
    const job = await copy('/m', '/m2', 'move');
    expect(await nextNumber('/m2')).toBe(7);
    await undo(job.undo);
    expect(await nextNumber('/m')).toBe(7);
  });

  it('is kept by the undo of a delete, whose plan and preview say that kinds are unknown', async () => {
    await queue('/d');
    const plan = await asker.run('/api/bulk/delete-plan', { path: '/d' });
    const job = await asker.run('/api/bulk/delete', { plan: plan.id, digest: plan.digest });
    const preview = (await asker.get(`/api/undo?id=${job.undo?.id}`)).json<UndoView>();
    await undo(job.undo);
    expect(await nextNumber('/d')).toBe(7);
    expect([countOf(plan, 'kindUnknown'), preview.kindUnknown]).toEqual([4, 4]);
    expect(countOf(plan, 'likelyContainers')).toBe(1);
  });

  it('is kept for an empty queue, also by the undo of a single delete', async () => {
    await queue('/e', []);
    await copy('/e', '/e2');
    expect(await nextNumber('/e2')).toBe(7);
    const { version, czxid } = (await asker.get('/api/tree/node?path=/e')).json<NodeView>().stat;
    const deleted = await asker.post('/api/tree/delete', { path: '/e', version, czxid });
    await undo(deleted.json<{ undo: UndoOffer }>().undo);
    expect(await nextNumber('/e')).toBe(7);
  });

  it.each([
    ['delete', 23],
    ['create', 27],
  ])('is kept if the ACL lacks the permission to %s', async (name, perms) => {
    await queue(`/no-${name}`);
    await other.setACL(`/no-${name}`, anyone(perms));
    await copy(`/no-${name}`, `/no-${name}2`);
    expect((await other.getACL(`/no-${name}2`)).acl).toEqual(anyone(perms));
    await other.setACL(`/no-${name}2`, anyone(31));
    expect(await nextNumber(`/no-${name}2`)).toBe(7);
  });

  it('is imported from the stat, or else from the highest number', async () => {
    await runImport(await planImport('/i', 9, [2, 3, 4].map(task)));
    await runImport(await planImport('/i2', null, [2, 3, 4].map(task)));
    expect([await nextNumber('/i'), await nextNumber('/i2')]).toEqual([9, 5]);
  });

  it('is raised in an existing parent, and never twice', async () => {
    await queue('/x');
    const plan = await planImport('/x', 20, [2, 3, 4].map(task));
    expect([countOf(plan, 'create'), countOf(plan, 'countersDue')]).toEqual([0, 1]);
    expect(countOf(await runImport(plan), 'counterSteps')).toBe(13);
    expect(countOf(await runImport(plan), 'counterSteps')).toBe(0);
    expect(await nextNumber('/x')).toBe(20);
  });

  it('is kept without sequential children by a copy, a move and the undo of a delete', async () => {
    await queue('/ids', []);
    await other.create('/ids/owner');
    await copy('/ids', '/ids2');
    await copy('/ids', '/ids3', 'move');
    expect([await nextNumber('/ids2'), await nextNumber('/ids3')]).toEqual([8, 8]);
    const plan = await asker.run('/api/bulk/delete-plan', { path: '/ids3' });
    await undo((await asker.run('/api/bulk/delete', { plan: plan.id, digest: plan.digest })).undo);
    expect(await nextNumber('/ids3')).toBe(9);
  });

  it('is raised without sequential children only in a parent that the job creates', async () => {
    await other.create('/old');
    for (const root of ['/new', '/old']) {
      const job = await runImport(await planImport(root, 50, ['a', 'backup-1798265604']));
      expect([job.state, job.fault]).toEqual(['done', null]);
    }
    expect([await nextNumber('/new'), await nextNumber('/old')]).toEqual([50, 2]);
  });

  it('is kept if a child is unticked', async () => {
    await queue('/full', [0, 1, 2, 3, 4, 5, 6]);
    const request = { kind: 'copy', path: '/full', target: '/full2' };
    const plan = await asker.run('/api/bulk/copy-plan', request);
    const ticks = { subtrees: [{ path: `/full2/${task(0)}`, isTicked: false }] };
    await asker.run('/api/bulk/copy', { ...request, plan: plan.id, ticks });
    expect([(await names('/full2')).length, await nextNumber('/full2')]).toEqual([6, 7]);
  });

  it('fails the znode if its counter cannot be read', async () => {
    const plan = await planImport('/blind', 5, [task(4)], { acl: ['world:anyone:cd'] }, { keepAcls: false });
    const job = await runImport(plan);
    expect(job.fault?.code).toBe('PARTLY_DONE');
    expect(await asker.items(job.id)).toMatchObject([{ what: 'counterFailed', detail: 'NOAUTH' }]);
  });

  it('stays 0 in an empty container, which the server would otherwise delete', async () => {
    await runImport(await planImport('/pool', 5, [], { kind: 'container' }));
    await other.create('/theirs', null, { mode: 'container' });
    await runImport(await planImport('/theirs', 5, []));
    await runImport(await planImport('/used', 5, [task(1)], { kind: 'container' }));
    const stats = [await other.exists('/pool'), await other.exists('/theirs')];
    expect([stats.map((stat) => stat?.cversion), await nextNumber('/used')]).toEqual([[0, 0], 5]);
  });

  it('is reported by plan and result, and left alone, above 100,000 steps', async () => {
    const plan = await planImport('/far', 100_002, [task(100_001)]);
    const job = await runImport(plan);
    for (const each of [plan, job]) {
      expect([each.state, countOf(each, 'countersLost')]).toEqual(['done', 1]);
      const item = { what: 'countersLost', path: '/far', detail: '100002' };
      expect(await asker.items(each.id)).toContainEqual(expect.objectContaining(item));
    }
    expect([job.fault?.code, await names('/far')]).toEqual(['PARTLY_DONE', [task(100_001)]]);
    expect(await nextNumber('/far')).toBe(1);
    expect(countOf(await planImport('/near', 100_001, [task(100_000)]), 'countersDue')).toBe(1);
  });

  it('fails the znode if the server refuses to raise it', async () => {
    await queue('/shut');
    await other.setACL('/shut', anyone(23));
    const job = await runImport(await planImport('/shut', 20, [2, 3, 4].map(task)));
    expect([countOf(job, 'failed'), await names('/shut')]).toEqual([1, [2, 3, 4].map(task)]);
    expect(await asker.items(job.id)).toContainEqual(
      expect.objectContaining({ what: 'counterFailed', path: '/shut', detail: 'NOAUTH' }),
    );
  });

  it('is completed after a cancel, which leaves nothing behind, with few audit records', async () => {
    const plan = await planImport('/long', 10_000, []);
    const { id } = await asker.start('/api/transfer/import', { plan: plan.id, overwrite: false });
    await asker.until(id, (job) => countOf(job, 'counterSteps') > 0 || job.endedAtMs !== null);
    await asker.post('/api/jobs/cancel', { id });
    // On a slow machine the job may end before the cancel arrives.
    const { canResume } = await asker.until(id);
    expect(await names('/long')).toEqual([]);
    if (canResume) await asker.run('/api/jobs/resume', { id });
    expect(await nextNumber('/long')).toBe(10_000);
    const { records } = (await asker.get('/api/audit?path=/long&op=multi')).json<AuditPage>();
    expect(records.map(({ job, outcome }) => [job, outcome])).toEqual(Array(20).fill([id, 'ok']));
  });
});

describe('znode whose stat may not be read', () => {
  beforeAll(async () => {
    for (const path of ['/part', '/part/open']) await other.create(path, 'x');
    await other.create('/part/secret', 'x', { acl: anyone(2) });
    await expect(other.exists('/part/secret')).rejects.toMatchObject({ codeName: 'NOAUTH' });
  });

  it('is reported by a copy, an export and a search, which handle the other znodes', async () => {
    const copied = await copy('/part', '/part2');
    expect([copied.state, countOf(copied, 'copied'), countOf(copied, 'failed')]).toEqual(['done', 2, 1]);
    const exported = await asker.run('/api/transfer/export', { path: '/part' });
    expect(await asker.items(exported.id)).toMatchObject([{ path: '/part/secret', detail: 'NOAUTH' }]);
    const search = { under: '/part', query: 'secret', as: 'text', matchCase: false, in: ['name'] };
    const found = await asker.run('/api/bulk/search', search);
    expect(await asker.items(found.id)).toMatchObject([{ path: '/part/secret', bytes: null }]);
  });

  it('is not deleted with its subtree', async () => {
    const plan = await asker.run('/api/bulk/delete-plan', { path: '/part' });
    expect([plan.state, countOf(plan, 'hidden')]).toEqual(['done', 1]);
    const job = await asker.run('/api/bulk/delete', { plan: plan.id, digest: plan.digest });
    expect([countOf(job, 'deleted'), countOf(job, 'failed')]).toEqual([1, 2]);
    expect(await names('/part')).toEqual(['secret']);
  });
});
