// @module-tag ci
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type {
  DeleteResult,
  Fault,
  GuardView,
  JobList,
  JobResult,
  NodeView,
  UploadResult,
} from '@vivarium/contract';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { type Dashboard, startDashboard } from '../../../src/main/start-dashboard.ts';
import { Asker, countOf } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const NODES = 1_000;
const REVIEWED = { guard: { reviewed: true } };

let a: TestDashboard;
let b: TestDashboard;
let inA: ZooKeeper;
let inB: ZooKeeper;
let dataDir: string;
let dashboard: Dashboard | null = null;

beforeAll(async () => {
  [a, b] = await Promise.all([startTestDashboard(), startTestDashboard()]);
  inA = new ZooKeeper(a.member);
  inB = new ZooKeeper(b.member);
  await Promise.all([inA.connect(), inB.connect()]);
  await inA.create('/of-a', 'a');
  await inB.create('/of-b', 'b');
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-two-'));
});
afterEach(async () => {
  await dashboard?.close();
  dashboard = null;
});
afterAll(async () => {
  await Promise.all([inA.close(), inB.close()]);
  await Promise.all([a.close(), b.close()]);
  await rm(dataDir, { recursive: true });
});

/** Returns the text of an export file with `nodes` znodes: `root` and its children. All have the same data. */
function importFile(root: string, nodes: number): string {
  const lines: object[] = [{ format: 'vivarium-znodes', version: 1, root, connection: 'x', atMs: 0 }];
  const zxids = { czxid: '0x1', mzxid: '0x1', pzxid: '0x1', ephemeralOwner: '0x0' };
  const stat = { ...zxids, ctimeMs: 0, mtimeMs: 0, version: 0, cversion: 0, aversion: 0, dataLength: 3 };
  for (let index = 0; index < nodes; index += 1) {
    const path = index === 0 ? root : `${root}/n${index}`;
    const acl = [{ scheme: 'world', id: 'anyone', perms: 31 }];
    const rest = { kind: 'persistent', ttlMs: null, ephemeralOwner: null, stat: { ...stat, numChildren: 0 } };
    lines.push({ path, data: 'AAAA', acl, ...rest });
  }
  return [...lines, { end: true }].map((line) => JSON.stringify(line)).join('\n');
}

/** Stops the previous dashboard, and starts a new one that connects to `member` as an external server. */
async function connect(member: TestDashboard, options: object = {}): Promise<Asker> {
  await dashboard?.close();
  dashboard = await startDashboard({
    port: 0,
    dataDir,
    connect: member.member,
    print: () => undefined,
    ...options,
  });
  const { newUrl, port } = dashboard;
  return Asker.enter({
    ...member,
    serving: { ...member.serving, newUrl },
    base: `http://127.0.0.1:${port}`,
  });
}

it('refuses to undo in one ensemble what was deleted in another', async () => {
  await inA.create('/secret', 'of A');
  const ofA = await connect(a);
  const { stat } = (await ofA.get('/api/tree/node?path=/secret')).json<NodeView>();
  const { version, czxid } = stat;
  const deleted = await ofA.post('/api/tree/delete', { path: '/secret', version, czxid, ...REVIEWED });
  const id = deleted.json<DeleteResult>().undo?.id;

  const ofB = await connect(b);
  const refused = await ofB.post('/api/undo', { id, ...REVIEWED });
  expect([refused.status, refused.json<Fault>().code]).toEqual([409, 'OTHER_ENSEMBLE']);
  expect(refused.json<Fault>().meaning).toContain(a.member);
  expect(await inB.exists('/secret')).toBeNull();

  const again = await connect(a);
  expect((await again.post('/api/undo', { id, ...REVIEWED })).status).toBe(200);
  expect(Buffer.from((await inA.getData('/secret')).data ?? []).toString()).toBe('of A');
});

it('resumes an interrupted import only in its own ensemble, by its id alone', async () => {
  const ofA = await connect(a);
  const text = importFile('/import', NODES);
  const { upload } = (await ofA.upload(text)).json<UploadResult>();
  const plan = await ofA.run('/api/transfer/import-plan', { upload });
  const { id } = await ofA.start('/api/transfer/import', { plan: plan.id, overwrite: false, ...REVIEWED });
  await ofA.until(id, (job) => countOf(job, 'created') > 0 || job.endedAtMs !== null);

  const ofB = await connect(b);
  expect((await ofB.get('/api/jobs')).json<JobList>().jobs).toEqual([]);
  const refused = await ofB.post('/api/jobs/resume', { id });
  expect([refused.status, refused.json<Fault>().code]).toEqual([409, 'OTHER_ENSEMBLE']);
  const planned = await ofB.post('/api/transfer/import-plan', { upload });
  expect(planned.json<Fault>().code).toBe('OTHER_ENSEMBLE');
  expect(await inB.exists('/import')).toBeNull();

  const again = await connect(a);
  expect((await again.job(id)).state).toBe('interrupted');
  expect((await again.post('/api/jobs/resume', { id })).json<JobResult>().job.id).toBe(id);
  const ended = await again.until(id);
  expect([ended.state, countOf(ended, 'created') + countOf(ended, 'same')]).toEqual(['done', NODES]);
});

it('finds the protections of an ensemble again when its hosts are listed differently', async () => {
  const first = await connect(a);
  await first.post('/api/guard', { action: 'protect', prefixes: ['/of-a'] });
  await first.post('/api/guard', { action: 'mode', mode: 'locked' });
  // The dashboard must recognize the same ensemble when the connect string gains an unreachable address.
  const port = a.member.split(':')[1];
  for (const servers of [`127.0.0.1:1,${a.member}`, `${a.member},127.0.0.1:1`, `localhost:${port}`]) {
    const asker = await connect(a, { connect: servers });
    const { mode, prefixes } = (await asker.get('/api/guard')).json<GuardView>();
    expect([servers, mode, prefixes]).toEqual([servers, 'locked', ['/zookeeper', '/of-a']]);
  }
  const ofB = await connect(b);
  expect((await ofB.get('/api/guard')).json<GuardView>().mode).toBe('review');
});
