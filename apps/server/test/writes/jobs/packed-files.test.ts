import { readdir, stat, truncate } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { Fault, PlanRows, UploadResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const CHILDREN = 3_300;
const nameAt = (index: number): string => `n${String(index).padStart(4, '0')}`;
const valueAt = (index: number): string => String(index).padEnd(1_250, 'x');

let dashboard: TestDashboard;
let asker: Asker;
let zk: ZooKeeper;

beforeAll(async () => {
  dashboard = await startTestDashboard();
  asker = await Asker.enter(dashboard);
  zk = new ZooKeeper(dashboard.member);
  await zk.create('/source');
  await Promise.all(
    Array.from({ length: CHILDREN }, (_, at) => zk.create(`/source/${nameAt(at)}`, valueAt(at))),
  );
});
afterAll(async () => {
  await zk.close();
  await dashboard.close();
});

it('downloads, previews and imports a large tree from compressed files, and refuses them once they are cut', async () => {
  const exported = await asker.run('/api/transfer/export', { path: '/source' });
  const download = () => asker.get(`/api/jobs/file?id=${exported.id}`);
  const { text } = await download();
  expect(Buffer.byteLength(text)).toBe(exported.fileBytes);
  const { upload } = (await asker.upload(text)).json<UploadResult>();
  const plan = await asker.run('/api/transfer/import-plan', { upload, target: '/copy' });
  for (const from of [1, 1_500, CHILDREN]) {
    const { rows } = (await asker.get(`/api/jobs/plan?id=${plan.id}&from=${from}&limit=1`)).json<PlanRows>();
    expect(rows.map(({ path }) => path)).toEqual([`/copy/${nameAt(from - 1)}`]);
  }
  const job = await asker.run('/api/transfer/import', { plan: plan.id, overwrite: false });
  expect([job.fault, countOf(job, 'created')]).toEqual([null, CHILDREN + 1]);
  expect(Buffer.from((await zk.getData('/copy/n3299')).data ?? []).toString()).toBe(valueAt(3_299));

  const packed = (await readdir(dashboard.dataDir, { recursive: true })).filter((name) =>
    name.endsWith('.zst'),
  );
  const names = ['export', 'steps', 'steps', upload].map((name) => `${name}.jsonl.zst`);
  expect(packed.map((name) => basename(name)).sort()).toEqual(names.sort());
  for (const path of packed.map((name) => join(dashboard.dataDir, name)))
    await truncate(path, (await stat(path)).size - 9);
  const refused = [await download(), await asker.post('/api/transfer/import-plan', { upload })];
  expect(refused.map((answer) => answer.json<Fault>().code)).toEqual(['FILE_DAMAGED', 'FILE_DAMAGED']);
  const again = await asker.run('/api/transfer/import', { plan: plan.id, overwrite: false });
  expect(again.fault?.code).toBe('FILE_DAMAGED');
});

it('counts an unreadable znode toward the total of an export', async () => {
  await zk.create('/partly');
  await zk.create('/partly/closed', 'x', { acl: [{ scheme: 'ip', id: '192.0.2.1', perms: 31 }] });
  const job = await asker.run('/api/transfer/export', { path: '/partly' });
  expect([job.done, job.total, countOf(job, 'nodes'), countOf(job, 'missed')]).toEqual([2, 2, 1, 1]);
});
