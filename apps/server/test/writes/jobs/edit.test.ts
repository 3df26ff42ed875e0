// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type { AuditRecord, JobView, UndoResult } from '@vivarium/contract';
import { hex64, OpCode } from '@vivarium/jute';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { beforeNth, type OnRequest } from '../../slow-link.ts';

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;
let onRequest: OnRequest | null;
let tests = 0;
let host: string;
let port: string;

beforeAll(async () => {
  dashboard = await startTestDashboard({ onRequest: async (request) => onRequest?.(request) });
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
});
beforeEach(async () => {
  onRequest = null;
  tests += 1;
  host = (await zk.create(`/host${tests}`, 'old')).path;
  port = (await zk.create(`/port${tests}`, 'old')).path;
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

function editsOf(text: string, paths = [host, port]) {
  return Promise.all(
    paths.map(async (path) => {
      const { czxid, version } = (await zk.getData(path)).stat;
      return { path, data: btoa(text), czxid: hex64(czxid), version };
    }),
  );
}

const preview = async (text: string, paths?: string[]) =>
  asker.run('/api/bulk/edit-plan', { edits: await editsOf(text, paths) });
const save = ({ id }: JobView) => asker.run('/api/bulk/edit', { plan: id });
const undo = async ({ id }: JobView) =>
  asker.until(String((await asker.post('/api/undo', { id })).json<UndoResult>().job));

async function readBoth(): Promise<string> {
  const results = await zk.multiRead([host, port].map((path) => ({ type: 'getData', path })));
  return results.map((each) => (each.type === 'data' ? Buffer.from(each.data ?? []) : 'missing')).join();
}

it('a multiRead never sees half of a save or of its undo, also of more values than a batch holds', async () => {
  const between = await Promise.all(
    Array.from({ length: 70 }, async (_, index) => (await zk.create(`${host}/${index}`)).path),
  );
  const plan = await preview('new', [host, ...between, port]);
  const seen = new Set<string>();
  onRequest = async () => void seen.add(await readBoth());
  const expectOneTransaction = async () =>
    expect((await zk.exists(host))?.mzxid).toBe((await zk.exists(port))?.mzxid);
  const job = await save(plan);
  await expectOneTransaction();
  await undo(job);
  await expectOneTransaction();
  expect([[...seen], await readBoth()]).toEqual([['old,old', 'new,new'], 'old,old']);
  const { records } = (await asker.get('/api/audit')).json<{ records: AuditRecord[] }>();
  expect(records.find(({ op }) => op === 'edit')).toMatchObject({ job: job.id, outcome: 'ok' });
});

it.each<[string, OpCode, number]>([
  ['the job reads it', OpCode.sync, 1],
  ['the last check', OpCode.sync, 2],
  ['the transaction', OpCode.multi, 1],
])('writes nothing if another client changes one value just before %s', async (_, op, nth) => {
  const plan = await preview('new');
  onRequest = beforeNth(op, nth, () => zk.setData(port, 'theirs'));
  const job = await save(plan);
  expect([job.state, job.undo, countOf(job, 'kept'), await readBoth()]).toEqual([
    'failed',
    null,
    1,
    'old,theirs',
  ]);
  expect(await asker.items(job.id)).toMatchObject([{ path: port, detail: 'BADVERSION' }]);
});

it('writes nothing if one znode is recreated with the same version just before the last check', async () => {
  const plan = await preview('new');
  onRequest = beforeNth(OpCode.sync, 2, () => zk.multi().delete(port).create(port, 'theirs').commit());
  expect([(await save(plan)).state, await readBoth()]).toEqual(['failed', 'old,theirs']);
});

it('writes nothing if an ACL forbids one write', async () => {
  await zk.setACL(port, [{ scheme: 'world', id: 'anyone', perms: 17 }]);
  expect([(await save(await preview('new'))).fault?.code, await readBoth()]).toEqual(['NOAUTH', 'old,old']);
});

it('sends the whole transaction again if the connection is cut', async () => {
  const plan = await preview('new');
  onRequest = beforeNth(OpCode.multi, 1, () => Promise.reject(new Error('cut')));
  expect([(await save(plan)).fault, await readBoth()]).toEqual([null, 'new,new']);
  expect((await zk.exists(host))?.mzxid).toBe((await zk.exists(port))?.mzxid);
});

it('refuses a plan in which a value is not at the version that was edited', async () => {
  const edits = await editsOf('new');
  await zk.setData(port, 'theirs');
  const { id } = await asker.run('/api/bulk/edit-plan', { edits });
  expect(await asker.rows(id)).toMatchObject([{ op: 'change' }, { path: port, detail: 'BADVERSION' }]);
  expect((await asker.post('/api/bulk/edit', { plan: id })).json()).toMatchObject({ code: 'PLAN_NOT_READY' });
});

it('undoes nothing once one of the saved values has changed again', async () => {
  const job = await save(await preview('new'));
  await zk.setData(port, 'theirs');
  expect([(await undo(job)).state, await readBoth()]).toEqual(['failed', 'new,theirs']);
});

it('stores null and empty data apart in one transaction', async () => {
  const edits = (await editsOf('')).map((edit) => ({ ...edit, isNull: edit.path === host }));
  await save(await asker.run('/api/bulk/edit-plan', { edits }));
  expect([(await zk.getData(host)).data, (await zk.getData(port)).data?.length]).toEqual([null, 0]);
});

it('refuses values that fit a request only one by one', async () => {
  expect((await preview('x'.repeat(600_000))).fault).toMatchObject({
    code: 'TOO_LARGE',
    next: 'Save fewer values at a time.',
  });
  expect((await preview('x'.repeat(1_100_000))).fault?.about).toBe('DATA_BYTES');
});

it('obeys the safe mode, and asks to confirm a protected path that only one value lies in', async () => {
  const { id: plan } = await preview('new');
  await asker.post('/api/guard', { action: 'protect', prefixes: [port] });
  await asker.post('/api/guard', { action: 'mode', mode: 'review' });
  const answerTo = async (guard: object) => (await asker.post('/api/bulk/edit', { plan, guard })).json();
  expect([await answerTo({ confirm: port }), await answerTo({ reviewed: true })]).toMatchObject([
    { code: 'REVIEW_NEEDED' },
    { code: 'PROTECTED' },
  ]);
  await asker.run('/api/bulk/edit', { plan, guard: { reviewed: true, confirm: port } });
  expect(await readBoth()).toBe('new,new');
});
