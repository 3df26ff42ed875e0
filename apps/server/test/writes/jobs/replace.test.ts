import { gzipSync } from 'node:zlib';
import { ZooKeeper } from '@vivarium/client';
import type { AuditRecord, Fault, JobView, SearchBody, UndoResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Asker } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { GBK } from './searches.ts';

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;

beforeAll(async () => {
  dashboard = await startTestDashboard();
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
  await zk.connect();
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

type Values = Record<string, string | Buffer>;

async function plant(top: string, values: Values): Promise<void> {
  await zk.create(top);
  for (const [name, data] of Object.entries(values)) await zk.create(`${top}/${name}`, data);
}

async function expectValues(top: string, values: Values): Promise<void> {
  for (const [name, data] of Object.entries(values))
    expect(Buffer.from((await zk.getData(`${top}/${name}`)).data ?? []), name).toEqual(Buffer.from(data));
}

const search = (under: string, query: string, more: Partial<SearchBody> = {}) =>
  asker.run('/api/bulk/search', {
    under,
    query,
    in: ['name', 'data'],
    as: 'text',
    matchCase: false,
    ...more,
  });
const preview = ({ id }: JobView, replacement: string) =>
  asker.run('/api/bulk/replace-plan', { search: id, replacement });
const carryOut = ({ id }: JobView) => asker.run('/api/bulk/replace', { plan: id });

it('replaces the text in the values found, shows each difference, is audited, and can be undone', async () => {
  const far = 'x'.repeat(500);
  const before = { a: `\ufeffurl=db9\r\n${far} DB9,db9 ${far}`, gbk: GBK, db9: 'only the name' };
  await plant('/shop', before);
  const plan = await preview(await search('/', 'db9'), '新库');
  expect([plan.path, Object.fromEntries(plan.counts)]).toMatchObject([
    '/shop',
    { change: 2, replacements: 4 },
  ]);
  expect((await asker.rows(plan.id)).map(({ replacements }) => replacements?.places)).toEqual([
    [
      { lead: '\ufeffurl=', old: 'db9', tail: '' },
      { lead: `…${'x'.repeat(29)} `, old: 'DB9', tail: ',…' },
      { lead: '…,', old: 'db9', tail: ` ${'x'.repeat(29)}…` },
    ],
    [{ lead: '数据库地址=', old: 'db9', tail: '' }],
  ]);
  await expectValues('/shop', before);

  const job = await carryOut(plan);
  expect([job.state, job.fault, job.counts[0]]).toEqual(['done', null, ['changed', 2]]);
  const gbk = Buffer.concat([GBK.subarray(0, -3), Buffer.from('d0c2bfe2', 'hex')]);
  await expectValues('/shop', { ...before, a: `\ufeffurl=新库\r\n${far} 新库,新库 ${far}`, gbk });
  const { records } = (await asker.get('/api/audit')).json<{ records: AuditRecord[] }>();
  expect(records.find(({ op }) => op === 'replace')).toMatchObject({
    path: '/shop',
    job: job.id,
    outcome: 'ok',
  });

  const undo = (await asker.post('/api/undo', { id: job.undo?.id })).json<UndoResult>();
  await asker.until(undo.job ?? '');
  await expectValues('/shop', before);
});

it('leaves alone a value that has changed since the preview', async () => {
  await plant('/hot', { a: 'old', b: 'old Old' });
  const plan = await preview(await search('/hot', 'old', { matchCase: true }), 'new');
  await zk.setData('/hot/a', 'old, with a hotfix');
  expect((await carryOut(plan)).fault?.code).toBe('PARTLY_DONE');
  await expectValues('/hot', { a: 'old, with a hotfix', b: 'new Old' });
});

it('says why it leaves a value out, and warns if JSON breaks', async () => {
  const kept = { binary: '\0\x03old', large: `old${'.'.repeat(1_047_900)}`, packed: gzipSync('old') };
  await plant('/left', { ...kept, deleted: 'old', edited: 'old', json: '{"a":"old"}', template: '{old}' });
  await zk.create('/left/owned', 'old', { mode: 'ephemeral' });
  const found = await search('/left', 'old');
  await zk.delete('/left/deleted');
  await zk.setData('/left/edited', 'other');
  const plan = await preview(found, `"${'n'.repeat(999)}`);
  const rows = await asker.rows(plan.id);
  expect(
    rows.map(({ path, what, detail, warnings }) => [
      path,
      what ? `${what} ${detail?.match(/^[A-Z_]+$/) ?? ''}`.trim() : warnings,
    ]),
  ).toEqual([
    ['/left/binary', 'skipped BINARY'],
    ['/left/deleted', 'failed NONODE'],
    ['/left/edited', 'skipped TEXT_ABSENT'],
    ['/left/json', ['breaksJson']],
    ['/left/large', 'failed TOO_LARGE'],
    ['/left/owned', 'skipped'],
    ['/left/packed', 'skipped ENCODED'],
    ['/left/template', []],
  ]);
  const reasons = { skipped: 4, skippedBinary: 1, skippedTextAbsent: 1, skippedEncoded: 1 };
  for (const { counts } of [plan, await carryOut(plan)])
    expect(Object.fromEntries(counts)).toMatchObject(reasons);
  await expectValues('/left', { ...kept, owned: 'old' });
});

it('counts the replacements that it does not show, and writes no value that stays the same', async () => {
  await plant('/many', { a: 'Ab '.repeat(150), b: 'ab' });
  const plan = await preview(await search('/many', 'ab'), 'ab');
  const [row, ...others] = await asker.rows(plan.id);
  expect([row?.replacements?.count, row?.replacements?.places.length, others]).toEqual([150, 100, []]);
});

it('refuses a search with wildcards, and a job without its preview', async () => {
  const { id } = await search('/', '*old*', { as: 'glob' });
  const codeOf = async (route: string, body: object) => (await asker.post(route, body)).json<Fault>().code;
  expect(await codeOf('/api/bulk/replace-plan', { search: id, replacement: '' })).toBe('BAD_REQUEST');
  expect(await codeOf('/api/bulk/replace', { plan: id })).toBe('PLAN_NOT_READY');
});
