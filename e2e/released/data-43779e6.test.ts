// @module-tag ci
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type {
  AccessView,
  AuditCheck,
  AuditPage,
  ConnectionView,
  GuardView,
  JobResult,
  NodeHistory,
  NodeView,
  QuotaView,
  UndoResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readRecording } from '../../apps/web/src/pages/failover/recording-file.ts';
import { DashboardClient } from '../harness/dashboard-client.ts';
import { Vivarium } from '../harness/vivarium-up.ts';
import { fileNotices, unpack } from './archive.ts';

const LAUNCHER = fileURLToPath(new URL('../../apps/cli/bin/vivarium.js', import.meta.url));

interface Facts {
  readonly sequential: string;
  readonly ttlSequential: string;
  readonly undoSet: string;
  readonly gone: string;
  readonly export: string;
  readonly interrupted: string;
  readonly importNodes: number;
}

let folder: string;
let facts: Facts;
let vivarium: Vivarium;
let api: DashboardClient;

beforeAll(async () => {
  ({ folder, facts } = unpack<Facts>('43779e6'));
  vivarium = await Vivarium.on(0, join(folder, 'data'), ['--no-demo']);
  api = await DashboardClient.enter(vivarium);
  await api.until('a connection to the ensemble', ({ client }) => client.state === 'connected');
  // Wait until the dashboard replicates the tree as an observer. Only then can it identify containers and TTL nodes.
  const isTapped = async () =>
    (await api.get<ConnectionView>('/api/connections')).replica?.streaming === true;
  await vi.waitUntil(isTapped, { timeout: 60_000 });
});
afterAll(async () => {
  await vivarium?.stop();
  rmSync(join(folder, '..'), { recursive: true, force: true });
});

const node = (path: string): Promise<NodeView> => api.get('/api/tree/node', { path });
const text = ({ data }: NodeView): string => Buffer.from(data, 'base64').toString();

it('keeps every kind of znode', async () => {
  const kinds = await node('/kinds');
  expect([text(kinds), kinds.stat.version]).toEqual(['three', 3]);
  expect(text(await node('/kinds/empty'))).toBe('');
  expect(text(await node('/kinds/grüße-漢字'))).toBe('Zürich 東京');
  expect(text(await node(facts.sequential))).toBe('s');
  expect((await node('/kinds/binary')).data).toBe('AP+ACg==');
  const owners = ['/kinds/container', '/kinds/ttl', facts.ttlSequential].map(async (path) => {
    const { kindKnown, stat } = await node(path);
    return [kindKnown, stat.ephemeralOwner];
  });
  expect(await Promise.all(owners)).toEqual([
    [true, '0x8000000000000000'],
    [true, '0xff0000e8d4a51000'],
    [true, '0xff0000e8d4a51000'],
  ]);
  await expect(node('/kinds/ephemeral')).rejects.toThrow('404');
});

it('keeps ACLs and quotas', async () => {
  expect((await node('/acl/two')).acl).toMatchObject([
    { scheme: 'world', id: 'anyone', perms: 1 },
    { scheme: 'digest', id: expect.stringMatching(/^ann:/) },
  ]);
  expect((await api.get<AccessView>('/api/tree/access', { path: '/acl/ip' })).acl).toMatchObject([
    { scheme: 'ip', id: '127.0.0.1/8' },
  ]);
  expect(await api.get<QuotaView>('/api/quota', { path: '/quota' })).toMatchObject({
    limits: { nodesSoft: 10, bytesSoft: 1_000, bytesHard: 5_000 },
  });
});

it('keeps the safe mode, the audit log and the history', async () => {
  expect(await api.get<GuardView>('/api/guard')).toMatchObject({
    mode: 'review',
    prefixes: expect.arrayContaining(['/protected']),
  });
  const { firstBrokenLine, lines } = await api.get<AuditCheck>('/api/audit/check');
  expect(firstBrokenLine).toBeNull();
  expect(lines).toBeGreaterThan(1_000);
  const { records } = await api.get<AuditPage>('/api/audit', { path: '/protected' });
  expect(records).toContainEqual(expect.objectContaining({ reason: 'the data folder', ticket: 'T-1' }));
  expect((await api.get<NodeHistory>('/api/history', { path: '/kinds' })).versions).toHaveLength(4);
});

it('keeps jobs with their files, and resumes the one that was interrupted', async () => {
  const job = (id: string): Promise<JobResult> => api.get('/api/jobs/one', { id });
  expect((await job(facts.export)).job.state).toBe('done');
  expect(await api.text(`/api/jobs/file?id=${facts.export}`)).toContain('"vivarium-znodes"');
  expect((await job(facts.interrupted)).job).toMatchObject({ state: 'interrupted', canResume: true });
  await api.post('/api/jobs/resume', { id: facts.interrupted });
  const counts = new Map((await api.untilDone(facts.interrupted)).counts);
  expect((counts.get('created') ?? 0) + (counts.get('same') ?? 0)).toBe(facts.importNodes);
});

it('undoes what was done before', async () => {
  const undo = (id: string): Promise<UndoResult> => api.post('/api/undo', { id, guard: { reviewed: true } });
  await undo(facts.undoSet);
  expect(text(await node('/kinds'))).toBe('two');
  const { job } = await undo(facts.gone);
  if (job !== null) await api.untilDone(job);
  expect((await node('/gone')).stat.numChildren).toBe(5);
});

it("prints a member's log and snapshot", () => {
  const files = join(folder, 'data/member-1/version-2');
  for (const [kind, start] of [
    ['log', 'log.'],
    ['snapshot', 'snapshot.'],
  ] as const) {
    const name = readdirSync(files).find((file) => file.startsWith(start)) as string;
    expect(execFileSync(process.execPath, [LAUNCHER, kind, 'print', join(files, name)])).not.toHaveLength(0);
  }
});

it('opens the recording of a failover', () => {
  const name = readdirSync(folder).find((file) => file.startsWith('failover-')) as string;
  const file = readFileSync(join(folder, name), 'utf8');
  const { marks } = readRecording(file);
  expect(marks).toHaveLength(JSON.parse(file).record.marks.length);
  expect(marks).toContainEqual(
    expect.objectContaining({ reason: { code: 'leaderLinkClosed', why: { code: 'closedByOther' } } }),
  );
});

it('finds no problem in any stored file', () => {
  expect(fileNotices(join(folder, 'data'))).toEqual([]);
});
