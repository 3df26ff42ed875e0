// @module-tag ci
import { rm, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { Fault, JobView, UndoResult, UndoView, UploadResult } from '@vivarium/contract';
import { OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { entriesOf, exportOf, OPEN, plant, RESTRICTED, readTree, type Tree } from './trees.ts';

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;
let onRequest = async (_request: Buffer): Promise<void> => undefined;

beforeAll(async () => {
  dashboard = await startTestDashboard({ onRequest: (request) => onRequest(request) });
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
  await zk.connect();
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

const pay = (top: string, db: string, acl: string): Tree => ({
  [top]: { data: 'x', acl },
  [`${top}/db`]: { data: db, acl },
});

async function preview(file: string, options: object = {}): Promise<JobView> {
  const { upload } = (await asker.upload(file)).json<UploadResult>();
  return asker.run('/api/transfer/import-plan', { upload, ...options });
}

const carryOut = ({ id }: JobView): Promise<JobView> =>
  asker.run('/api/transfer/import', { plan: id, overwrite: true });
/** A client sends the older operation until it knows the server's version. */
const isCreate = (request: Buffer): boolean =>
  [OpCode.create, OpCode.create2].some((op) => op === request.readInt32BE(4));
const endOf = ({ state, fault }: JobView): string => `${state} ${fault?.code ?? ''}`.trim();

describe('a change after the preview', () => {
  it('stays, is listed, and makes the import partly done', async () => {
    await plant(zk, pay('/hot', 'db1', RESTRICTED));
    const plan = await preview(exportOf(pay('/hot', 'db2', OPEN)), { keepAcls: false });
    await zk.setData('/hot/db', 'hotfix');
    const job = await carryOut(plan);
    expect((await readTree(zk, '/hot'))['/hot/db']).toEqual({ data: 'hotfix', acl: RESTRICTED });
    expect([endOf(job), countOf(job, 'changed'), countOf(job, 'changedSince')]).toEqual([
      'done PARTLY_DONE',
      1,
      1,
    ]);
    expect(await asker.items(job.id)).toMatchObject([{ path: '/hot/db', detail: 'BADVERSION' }]);
  });

  it('stays in a znode that the plan called unchanged or new', async () => {
    await zk.create('/late', 'x');
    const plan = await preview(exportOf(pay('/late', 'db2', OPEN)));
    await zk.setData('/late', 'mine');
    await zk.create('/late/db', 'mine too');
    expect(endOf(await carryOut(plan))).toBe('failed SUBTREE_CHANGED');
    expect(Object.values(await readTree(zk, '/late')).map(({ data }) => data)).toEqual(['mine', 'mine too']);
  });

  it("of a parent's ACL keeps a child from being created with the ACL that was planned for it", async () => {
    await zk.create('/closing');
    const plan = await preview('token: example\n', { target: '/closing' });
    await zk.setACL('/closing', entriesOf(RESTRICTED));
    const job = await carryOut(plan);
    expect(await asker.items(job.id)).toMatchObject([{ path: '/closing/token', detail: 'PARENT_CHANGED' }]);
    expect(await zk.exists('/closing/token')).toBeNull();
  });

  it('is not taken for the job’s own write when the connection is lost at that moment', async () => {
    await plant(zk, pay('/cut', 'db1', OPEN));
    const plan = await preview(
      exportOf({ ...pay('/cut', 'db2', OPEN), '/cut/new': { data: '', acl: OPEN } }),
    );
    onRequest = async (request) => {
      if (request.readInt32BE(4) !== OpCode.setData) return;
      onRequest = async () => undefined;
      await zk.setData('/cut/db', 'hotfix');
      throw new Error('cut');
    };
    const job = await carryOut(plan);
    // The write whose reply was lost keeps its undo step, which must leave the other client's value alone.
    expect([endOf(job), countOf(job, 'changed'), job.undo?.writes]).toEqual(['done PARTLY_DONE', 0, 2]);
    const undo = (await asker.post('/api/undo', { id: job.id })).json<UndoResult>();
    expect(endOf(await asker.until(undo.job ?? ''))).toBe('done');
    expect(await readTree(zk, '/cut')).toEqual(pay('/cut', 'hotfix', OPEN));
  });

  it('does not keep the undo of a delete from setting the final ACL of the parent', async () => {
    await plant(zk, pay('/back', 'db1', RESTRICTED));
    const { id, digest } = await asker.run('/api/bulk/delete-plan', { path: '/back' });
    const deleted = await asker.run('/api/bulk/delete', { plan: id, digest });
    onRequest = async (request) => {
      if (!isCreate(request) || !request.includes('/back/db')) return;
      onRequest = async () => undefined;
      await expect.poll(() => zk.exists('/back')).not.toBeNull();
      await zk.create('/back/db', 'theirs');
    };
    const { job } = (await asker.post('/api/undo', { id: deleted.id })).json<UndoResult>();
    expect(endOf(await asker.until(job ?? ''))).toBe('done PARTLY_DONE');
    expect(await readTree(zk, '/back')).toEqual({
      '/back': { data: 'x', acl: RESTRICTED },
      '/back/db': { data: 'theirs', acl: OPEN },
    });
  });

  it('keeps the undo of a move from deleting the only copy', async () => {
    await plant(zk, pay('/old', 'db1', OPEN));
    const move = await asker.run('/api/bulk/copy', { kind: 'move', path: '/old', target: '/new' });
    await plant(zk, pay('/old', 'theirs', OPEN));
    const { job } = (await asker.post('/api/undo', { id: move.id })).json<UndoResult>();
    expect(endOf(await asker.until(job ?? ''))).toBe('done PARTLY_DONE');
    expect(await readTree(zk, '/new')).toEqual(pay('/new', 'db1', OPEN));
  });
});

describe('the ACLs in a plan', () => {
  it('say of each row whether data, ACL or both change, and warn of a wider ACL', async () => {
    await plant(zk, pay('/pay', 'db1', RESTRICTED));
    const plan = await preview(exportOf(pay('/pay', 'db2', OPEN)), { keepAcls: false });
    const acl = { before: entriesOf(RESTRICTED), after: entriesOf(OPEN) };
    const data = { before: { text: 'db1' }, after: { text: 'db2' } };
    const rows = await asker.rows(plan.id, 'wider');
    expect(rows).toMatchObject([
      { path: '/pay', acl },
      { path: '/pay/db', acl, data, expects: { version: 0 } },
    ]);
    expect([rows[0]?.data, countOf(plan, 'wider')]).toEqual([undefined, 2]);
    expect((await asker.items(plan.id)).map(({ detail }) => detail)).toEqual(['acl', 'data acl']);
  });

  it('stay as they are by default', async () => {
    await plant(zk, pay('/keep', 'db1', RESTRICTED));
    const plan = await preview(exportOf(pay('/keep', 'db2', OPEN)));
    expect([countOf(plan, 'wider'), endOf(await carryOut(plan))]).toEqual([0, 'done']);
    expect(await readTree(zk, '/keep')).toEqual(pay('/keep', 'db2', RESTRICTED));
  });

  it('give new znodes the ACL of a restricted parent if the file has none', async () => {
    await plant(zk, pay('/vault', 'db1', RESTRICTED));
    const plan = await preview('token: example\n', { target: '/vault/deep' });
    expect(await asker.rows(plan.id)).toMatchObject([
      { inheritsAcl: true },
      { inheritsAcl: true, warnings: [] },
    ]);
    await carryOut(plan);
    expect((await readTree(zk, '/vault'))['/vault/deep/token']).toEqual({ data: 'example', acl: RESTRICTED });
  });

  it('warn of new znodes that are more open than their restricted parent', async () => {
    await plant(zk, { ...pay('/safe', 'db1', RESTRICTED), ...pay('/open', 'db1', OPEN) });
    const imported = await preview(exportOf(pay('/safe/in', 'db1', OPEN)), { keepAcls: false });
    const copied = await asker.run('/api/bulk/copy-plan', { path: '/open', target: '/safe/copy' });
    expect([imported, copied].map((plan) => countOf(plan, 'widerThanParent'))).toEqual([2, 2]);
  });

  it('warn of the undo of a restriction, and not of the restriction', async () => {
    await plant(zk, pay('/tight', 'db1', OPEN));
    const request = { path: '/tight', acl: entriesOf(RESTRICTED) };
    const plan = await asker.run('/api/bulk/acl-plan', request);
    const job = await asker.run('/api/bulk/acl', { ...request, plan: plan.id });
    expect([countOf(plan, 'wider'), countOf(job, 'set')]).toEqual([0, 2]);
    expect((await asker.get(`/api/undo?id=${job.id}`)).json<UndoView>().wider).toBe(2);
  });
});

describe('the review of an undo', () => {
  it.each<[string, (path: string) => Promise<unknown>, string[]]>([
    ['nothing', async () => undefined, []],
    ['data', (path) => zk.setData(path, 'later'), ['', '/db']],
    ['child', (path) => zk.create(`${path}/later`, null), ['', '/db']],
    ['delete', (path) => zk.delete(path), ['/db']],
  ])('marks the steps that the undo skips after a change of %s', async (name, change, skipped) => {
    const top = `/review-${name}`;
    const tree = { ...pay(top, 'db1', OPEN), [`${top}/port`]: { data: '1', acl: OPEN } };
    const { id } = await carryOut(await preview(exportOf(tree)));
    await change(`${top}/db`);
    const { steps } = (await asker.get(`/api/undo?id=${id}`)).json<UndoView>();
    const marked = steps.filter(({ isSkipped }) => isSkipped).map(({ path }) => path.slice(top.length));
    expect(marked.sort()).toEqual(skipped);
    const { job } = (await asker.post('/api/undo', { id })).json<UndoResult>();
    await asker.until(job ?? '');
    for (const { path, isSkipped = false } of steps)
      expect((await zk.exists(path)) !== null, path).toBe(isSkipped && name !== 'delete');
  });
});

describe('a preview', () => {
  it('plans a target that does not exist', async () => {
    const plan = await preview('shop:\n  title: Main shop\n', { target: '/fresh' });
    expect((await asker.rows(plan.id))[0]).toMatchObject({
      op: 'create',
      path: '/fresh',
      isMissingParent: true,
    });
    expect(endOf(await carryOut(plan))).toBe('done');
    expect(Object.keys(await readTree(zk, '/fresh'))).toEqual(['/fresh', '/fresh/shop', '/fresh/shop/title']);
  });

  it.each(['copy', 'move'])('plans the missing parents of a %s', async (kind) => {
    await plant(zk, pay(`/${kind}`, 'db1', OPEN));
    const request = { kind, path: `/${kind}`, target: `/missing-${kind}/deep/to` };
    const plan = await asker.run('/api/bulk/copy-plan', request);
    expect((await asker.rows(plan.id)).filter((row) => row.isMissingParent)).toHaveLength(2);
    expect(endOf(await asker.run('/api/bulk/copy', { ...request, plan: plan.id }))).toBe('done');
    expect(await readTree(zk, request.target)).toEqual(pay(request.target, 'db1', OPEN));
  });

  it.each(['ip:not-an-address:cdrwa', 'digest:ada:x:cdrwa', 'auth::cdrwa'])(
    'leaves out a znode with the ACL %s and its children, and the job fails with that reason',
    async (acl) => {
      const plan = await preview(
        exportOf({ '/refused': { data: '', acl }, '/refused/a': { data: '', acl: OPEN } }),
      );
      expect((await asker.rows(plan.id, 'none')).map(({ detail }) => detail)).toEqual([
        'INVALIDACL',
        'NONODE',
      ]);
      expect([countOf(plan, 'create'), endOf(await carryOut(plan))]).toEqual([0, 'failed INVALIDACL']);
    },
  );

  it('warns of what the servers then refuse: a scheme without a provider, and a missing permission', async () => {
    await zk.create('/shut', '', { acl: entriesOf('world:anyone:r') });
    const tree = { '/sasl': { data: '', acl: 'sasl:kafka:cdrwa' } };
    const plans = [await preview(exportOf(tree)), await preview('a: b\n', { target: '/shut' })];
    expect([
      countOf(plans[0] as JobView, 'schemeUnverified'),
      countOf(plans[1] as JobView, 'denied'),
    ]).toEqual([1, 1]);
    expect((await Promise.all(plans.map(carryOut))).map(endOf)).toEqual([
      'failed INVALIDACL',
      'failed NOAUTH',
    ]);
  });

  it('leaves out the children of an ephemeral znode', async () => {
    await zk.create('/owned', '', { mode: 'ephemeral' });
    const plan = await preview('a: b\n', { target: '/owned' });
    expect(await asker.rows(plan.id)).toMatchObject([{ op: 'none', detail: 'NOCHILDRENFOREPHEMERALS' }]);
  });

  it('leaves out a value that fits only at a shorter path', async () => {
    await zk.create('/big', Buffer.alloc(1_048_500));
    const plan = await asker.run('/api/bulk/copy-plan', { path: '/big', target: `/${'long'.repeat(30)}` });
    expect(await asker.rows(plan.id)).toMatchObject([{ op: 'none', detail: 'TOO_LARGE DATA_BYTES' }]);
  });

  it('shows the rows that exceed a quota, also one below the target', async () => {
    await plant(zk, pay('/tenants', '', OPEN));
    const limits = { nodesSoft: 2, nodesHard: 3, bytesSoft: null, bytesHard: null };
    expect((await asker.post('/api/quota', { path: '/tenants/db', limits })).status).toBe(200);
    const plan = await preview('db:\n  a: 1\n  b: 2\n  c: 3\nfree: 4\n', { target: '/tenants' });
    const warnings = (await asker.rows(plan.id)).map((row) => row.warnings.join());
    expect(warnings).toEqual(['', 'overSoftQuota', 'overHardQuota', '']);
  });

  it('shows long values around their first difference, and pages through many rows', async () => {
    const lead = '汉'.repeat(500);
    await zk.create('/long', `${lead}old${lead}`);
    const many = Array.from({ length: 450 }, (_, index) => [`/long/n${index}`, { data: '', acl: OPEN }]);
    const plan = await preview(
      exportOf({ '/long': { data: `${lead}new${lead}`, acl: OPEN }, ...Object.fromEntries(many) }),
    );
    const rows = await asker.rows(plan.id);
    expect(new Set(rows.map(({ path }) => path)).size).toBe(451);
    expect(rows[0]?.data).toMatchObject({
      before: { text: expect.stringMatching(/^汉+old汉+$/), isCutBefore: true, isCutAfter: true },
      after: { text: expect.stringMatching(/^汉+new汉+$/) },
    });
  });

  it('of an undo names a parent that has been deleted since', async () => {
    await plant(zk, pay('/parent', 'db1', OPEN));
    await zk.create('/parent/other');
    const { id, digest } = await asker.run('/api/bulk/delete-plan', { path: '/parent/db' });
    const job = await asker.run('/api/bulk/delete', { plan: id, digest });
    await zk.multi().delete('/parent/other').delete('/parent').commit();
    expect((await asker.get(`/api/undo?id=${job.id}`)).json<UndoView>().restoredParents).toEqual(['/parent']);
  });
});

describe('a resumed job', () => {
  /** Starts a copy or a move of 100 children, and cancels it after its first batch. */
  async function halfDone(kind: string, path: string): Promise<string> {
    const children = Array.from({ length: 100 }, (_, index) => [
      `${path}/n${100 + index}`,
      { data: '', acl: OPEN },
    ]);
    await plant(zk, { [path]: { data: '', acl: OPEN }, ...Object.fromEntries(children) });
    const started = asker.start('/api/bulk/copy', { kind, path, target: `${path}-to` });
    onRequest = async (request) => {
      if (!isCreate(request)) return;
      onRequest = async () => undefined;
      await asker.post('/api/jobs/cancel', { id: (await started).id });
    };
    const { id, state } = await asker.until((await started).id);
    expect(state).toBe('cancelled');
    return id;
  }

  it('does not bring back a znode that another client has deleted since the first run made it', async () => {
    const id = await halfDone('copy', '/again');
    await zk.delete('/again-to/n100');
    const job = await asker.run('/api/jobs/resume', { id });
    expect(await asker.items(id)).toMatchObject([{ path: '/again-to/n100', detail: 'NONODE' }]);
    expect([endOf(job), (await zk.exists('/again-to'))?.numChildren]).toEqual(['done PARTLY_DONE', 99]);
  });

  it('does not move a subtree from which another client has deleted a znode meanwhile', async () => {
    const id = await halfDone('move', '/paused');
    await zk.delete('/paused/n199');
    expect(endOf(await asker.run('/api/jobs/resume', { id }))).toBe('failed SUBTREE_CHANGED');
    expect([(await zk.exists('/paused'))?.numChildren, await zk.exists('/paused-to/n199')]).toEqual([
      99,
      null,
    ]);
  });
});

describe('a stored plan', () => {
  const stepsFile = ({ id }: JobView): string =>
    join(dashboard.dataDir, 'ensembles', 'test', 'jobs', id, 'steps.jsonl');

  it('is refused for another request than the one that it was made for', async () => {
    await plant(zk, pay('/asked', 'db1', OPEN));
    const { id } = await asker.run('/api/bulk/copy-plan', { path: '/asked', target: '/shown' });
    for (const other of [
      { kind: 'move', target: '/shown' },
      { kind: 'copy', target: '/other' },
    ]) {
      const answer = await asker.post('/api/bulk/copy', { path: '/asked', plan: id, ...other });
      expect(answer.json<Fault>().code).toBe('PLAN_NOT_READY');
    }
  });

  it('writes nothing if its steps were cut', async () => {
    const plan = await preview(exportOf(pay('/damaged', 'db1', OPEN)));
    await truncate(stepsFile(plan), 200);
    expect([endOf(await carryOut(plan)), await zk.exists('/damaged')]).toEqual(['failed FILE_DAMAGED', null]);
  });

  it('starts no job if its steps were deleted', async () => {
    const plan = await preview(exportOf(pay('/damaged', 'db1', OPEN)));
    await rm(stepsFile(plan));
    const answer = await asker.post('/api/transfer/import', { plan: plan.id, overwrite: true });
    expect([answer.json<Fault>().code, await zk.exists('/damaged')]).toEqual(['PLAN_NOT_READY', null]);
  });
});
