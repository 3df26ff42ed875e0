// @module-tag ci
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { ZooKeeper } from '@vivarium/client';
import type { JobList, NodeView, UndoResult } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { DashboardProcess } from '../../dashboard-process.ts';

const NODES = 1_500;
const SINGLE = 60;

let member: TestDashboard;
let other: ZooKeeper;
let running: DashboardProcess;

beforeAll(async () => {
  member = await startTestDashboard();
  other = new ZooKeeper(member.member);
  await other.connect();
  await other.create('/many', 'top');
  await other.create('/single', 'top');
  await Promise.all(
    Array.from({ length: NODES }, (_, index) => other.create(`/many/n${index}`, 'some data')),
  );
  await Promise.all(
    Array.from({ length: SINGLE }, (_, index) => other.create(`/single/n${index}`, 'before')),
  );
});
afterAll(async () => {
  await running.kill();
  await other.close();
  await member.close();
});

async function begin(): Promise<Asker> {
  running = await DashboardProcess.begin(member, `${member.dataDir}/killed`);
  return running.asker;
}

const text = async (path: string) => Buffer.from((await other.getData(path)).data ?? []).toString();

it('a copy interrupted by kill -9 can be undone completely, and nothing else is deleted', async () => {
  const first = await begin();
  const { id } = await first.start('/api/bulk/copy', { kind: 'copy', path: '/many', target: '/copy' });
  await first.until(id, (job) => countOf(job, 'copied') > 100 || job.endedAtMs !== null);
  await running.kill();
  // The last writes of the killed process may still wait for the member's disk. This write is applied after them.
  await other.setData('/single', 'top');
  const made = await other.getAllChildrenNumber('/copy');
  expect(made).toBeGreaterThan(100);
  expect(made).toBeLessThan(NODES);

  const second = await begin();
  const { jobs } = (await second.get('/api/jobs')).json<JobList>();
  const interrupted = jobs.find((job) => job.id === id);
  expect(interrupted?.state).toBe('interrupted');
  expect(interrupted?.undo?.writes).toBeGreaterThanOrEqual(made + 1);
  expect(countOf(await second.job(id), 'copied')).toBeGreaterThanOrEqual(made + 1);
  const { job } = (await second.post('/api/undo', { id })).json<UndoResult>();
  const undone = await second.until(job ?? '');
  expect([undone.state, countOf(undone, 'undone'), countOf(undone, 'failed')]).toEqual(['done', made + 1, 0]);
  expect(await other.exists('/copy')).toBeNull();
  expect(await other.getAllChildrenNumber('/many')).toBe(NODES);
  await running.kill();
});

it('a copy that SIGHUP interrupts reports exactly the writes that it made', async () => {
  const first = await begin();
  const { id } = await first.start('/api/bulk/copy', { kind: 'copy', path: '/many', target: '/hung-up' });
  await first.until(id, (job) => countOf(job, 'copied') > 0);
  await running.kill('SIGHUP');
  const job = await (await begin()).job(id);
  const made = (await other.getAllChildrenNumber('/hung-up')) + 1;
  expect([countOf(job, 'copied'), job.isAtMost]).toEqual([made, undefined]);
  await running.kill();
});

it('the undo of a job that was killed before its first write was sent changes nothing, and succeeds', async () => {
  const first = await begin();
  const { id } = await first.run('/api/bulk/copy', { kind: 'copy', path: '/single/n0', target: '/unsent' });
  await running.kill();
  // Turn the result into the state before the write: its undo step is stored, and the job is running.
  await other.delete('/unsent');
  const names = await readdir(`${member.dataDir}/killed`, { recursive: true });
  const file = `${member.dataDir}/killed/${names.find((name) => name.endsWith(`${id}/job.json`))}`;
  const stored = JSON.parse(await readFile(file, 'utf8'));
  await writeFile(
    file,
    JSON.stringify({ ...stored, view: { ...stored.view, state: 'running', endedAtMs: null } }),
  );

  const second = await begin();
  const sent = await second.post('/api/undo', { id });
  expect(sent.status, sent.text).toBe(200);
  const undone = await second.until(sent.json<UndoResult>().job ?? '');
  expect([undone.state, countOf(undone, 'same'), countOf(undone, 'failed')]).toEqual(['done', 1, 0]);
  await running.kill();
});

it('each single write that happened before a kill -9 can be undone', async () => {
  const first = await begin();
  let answered = 0;
  const some = new Promise<void>((resolve) => {
    const note = () => {
      answered += 1;
      if (answered === 8) resolve();
    };
    for (let index = 0; index < SINGLE; index += 1) void write(first, index).then(note, () => undefined);
  });
  await some;
  await running.kill();

  const changed = new Set<string>();
  const made = new Set<string>();
  for (let index = 0; index < SINGLE; index += 1) {
    if ((await text(`/single/n${index}`)) === 'after') changed.add(`/single/n${index}`);
    if ((await other.exists(`/single/new${index}`)) !== null) made.add(`/single/new${index}`);
  }
  expect(changed.size + made.size).toBeGreaterThanOrEqual(8);
  const second = await begin();
  const state = `${member.dataDir}/killed/ensembles/ensemble-1`;
  const ids = (await readdir(`${state}/undo`)).map((name) => name.replace('.jsonl', ''));
  // Try to undo each write. If a write was never sent, its undo changes nothing, because the node lacks the state
  // that the write would have left.
  for (const id of ids.filter((each) => each.startsWith('w'))) {
    const { job } = (await second.post('/api/undo', { id })).json<Partial<UndoResult>>();
    if (job) await second.until(job);
  }
  for (const path of changed) expect([path, await text(path)]).toEqual([path, 'before']);
  for (const path of made) expect([path, await other.exists(path)]).toEqual([path, null]);
  for (let index = 0; index < SINGLE; index += 1) expect(await text(`/single/n${index}`)).toBe('before');
});

async function write(asker: Asker, at: number): Promise<void> {
  if (at % 2 === 0) {
    const data = Buffer.from('made').toString('base64');
    await asker.post('/api/tree/create', { path: `/single/new${at}`, data, kind: 'persistent' });
    return;
  }
  const path = `/single/n${at}`;
  const { stat } = (await asker.get(`/api/tree/node?path=${path}`)).json<NodeView>();
  const data = Buffer.from('after').toString('base64');
  await asker.post('/api/tree/set', { path, data, version: stat.version, czxid: stat.czxid });
}
