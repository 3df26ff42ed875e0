import { readdir, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type {
  ChildrenPage,
  Fault,
  JobView,
  MomentView,
  NodeView,
  PastChanges,
  RestoreWarning,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeBackup } from '../../../../../packages/backups/test/written-backup.ts';
import { Asker, countOf } from '../../asker.ts';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';

const CLOSED = [{ scheme: 'digest', id: 'ada:hash', perms: 31 }];

let dashboard: TestDashboard;
let asker: Asker;
let live: ZooKeeper;
let at: string;
let folder: string;

// The backup is of another lineage: its zxids are above all live ones. The dashboard has no tap.
beforeAll(async () => {
  dashboard = await startTestDashboard();
  asker = await Asker.enter(dashboard);
  live = new ZooKeeper(dashboard.member);
  await live.connect();
  for (const path of ['/app', '/app/same', '/app/new', '/shut']) await live.create(path, 'x');
  await live.create('/app/config', 'new');
  await live.setACL('/shut', CLOSED);
  folder = join(dashboard.dataDir, 'ensembles', 'test', 'backups');
  const id = await writeBackup(folder, {
    '/app': 'x',
    '/app/same': 'x',
    '/app/config': 'old',
    '/app/queue': { data: '', created: 7 },
    '/app/queue/job-0000000006': 'needle',
    '/app/owner': { data: 'me', owner: 0x1234n },
    '/shut': 'x',
    '/secret': { data: 'needle', acl: CLOSED },
    '/kafka': '',
    '/kafka/brokers': '',
    '/kafka/brokers/ids': '',
  });
  at = `backup:${id}`;
});
afterAll(async () => {
  await live.close();
  await dashboard.close();
});

const get = async <T>(path: string): Promise<T> => (await asker.get(path)).json<T>();
const changes = async (path: string): Promise<string[]> =>
  (await get<PastChanges>(`/api/past/changes?path=${path}&at=${at}`)).list
    .map(({ what, path: each }) => `${what} ${each}`)
    .sort();
const textAt = async (path: string): Promise<string> =>
  Buffer.from((await live.getData(path)).data ?? []).toString();
const SLOW = { timeout: 60_000 };

async function restore(path: string): Promise<JobView> {
  const { digest } = await asker.run('/api/past/restore-plan', { path, at, below: true });
  return asker.run('/api/past/restore', { path, at, below: true, digest });
}

describe('an export of a backup', () => {
  it.each([
    [31, 'digest:ada:hash', 0],
    [1, 'digest:ada:x', 1],
  ])('has the hash of a digest only if the permissions %i include admin', async (perms, id, hashless) => {
    const acl = [...CLOSED, { scheme: 'world', id: 'anyone', perms }];
    const backup = await writeBackup(folder, { '/shared': { data: 'x', acl } });
    const job = await asker.run('/api/transfer/export', { path: '/shared', at: `backup:${backup}` });
    expect((await asker.get(`/api/jobs/file?id=${job.id}`)).text).toContain(id);
    expect(countOf(job, 'hashless')).toBe(hashless);
  });
});

describe('a backup as a moment, without a tap', () => {
  it('compares by content, whatever the zxids say', async () => {
    await expect
      .poll(() => get<MomentView>(`/api/past/moment?at=${at}`), SLOW)
      .toMatchObject({ state: 'kept', backup: { isExact: true } });
    expect(await changes('/app')).toEqual([
      'added /app/new',
      'changed /app/config',
      'removed /app/owner',
      'removed /app/queue',
    ]);
    const { rows } = await get<ChildrenPage>(`/api/past/children?path=/app&at=${at}`);
    expect(rows.find(({ name }) => name === 'same')?.since).toEqual({ what: 'same', below: 0 });
  });

  it('hides what the ACL in the backup or the live one denies', async () => {
    for (const path of ['/secret', '/shut']) {
      const sent = await asker.get(`/api/tree/node?path=${path}&at=${at}`);
      expect(sent.text).toContain('NOAUTH');
      expect(sent.json<Partial<NodeView>>().data ?? '').toBe('');
    }
  });

  it('searches and exports the backup', async () => {
    const body = { under: '/', query: 'needle', in: ['data'], as: 'text', matchCase: true, at };
    const found = await asker.items((await asker.run('/api/bulk/search', body)).id);
    expect(found.map(({ path }) => path)).toEqual(['/app/queue/job-0000000006']);
    const { id } = await asker.run('/api/transfer/export', { path: '/app/config', at });
    expect((await asker.get(`/api/jobs/file?id=${id}`)).text).toContain('"old"');
  });

  it('warns only of the applications that a restore reaches', async () => {
    const kindsAt = async (path: string) =>
      (await get<{ warnings: RestoreWarning[] }>(`/api/past/warnings?path=${path}&at=${at}`)).warnings.map(
        ({ kind }) => kind,
      );
    expect(await Promise.all(['/', '/kafka/brokers', '/app'].map(kindsAt))).toEqual([
      ['kafka'],
      ['kafka'],
      [],
    ]);
  });

  it('needs the right for backups on every route that takes a moment, and for the results of a job', async () => {
    const cookie = await enter(dashboard, new Set(['view', 'edit', 'audit']));
    const editor = Asker.of(dashboard.base, { cookie, origin: dashboard.base });
    const job = await asker.run('/api/bulk/sizes', { under: '/', at });
    const answers = await Promise.all([
      ...['tree/node', 'past/children', 'past/warnings'].map((route) =>
        editor.get(`/api/${route}?path=/app&at=${at}`),
      ),
      editor.get(`/api/applications?at=${at}`),
      editor.get(`/api/past/changes?path=/&at=0x1&with=${at}`),
      editor.get(`/api/jobs/items?id=${job.id}`),
      editor.post('/api/tree/matches', {
        under: '/',
        query: 'a',
        in: ['data'],
        as: 'text',
        matchCase: false,
        paths: ['/app'],
        at,
      }),
      editor.post('/api/transfer/export', { path: '/app', at }),
      editor.post('/api/past/restore-plan', { path: '/app', at, below: true }),
      editor.post('/api/past/restore', { path: '/app', at, below: true, digest: '0'.repeat(64) }),
    ]);
    for (const sent of answers)
      expect(sent.json<Fault>()).toMatchObject({ code: 'NO_RIGHT', about: 'backup' });
  });

  it('leaves the znodes of the servers out of a restore of the root', async () => {
    const plan = await asker.run('/api/past/restore-plan', { path: '/', at, below: true });
    expect(Object.fromEntries(plan.counts)).toMatchObject({
      create: 5,
      change: 1,
      same: 3,
      skipped: 1,
      hidden: 2,
    });
  });

  it('restores a subtree without ephemerals, continues its sequence, and undoes that', async () => {
    const job = await restore('/app');
    expect(['created', 'changed', 'skipped', 'failed'].map((name) => countOf(job, name))).toEqual([
      2, 1, 1, 0,
    ]);
    expect(await textAt('/app/config')).toBe('old');
    await expect.poll(() => changes('/app'), SLOW).toEqual(['added /app/new', 'removed /app/owner']);
    const { path: next } = await live.create('/app/queue/job-', '', { mode: 'persistentSequential' });
    expect(next).toBe('/app/queue/job-0000000007');
    await live.delete(next);
    const undone = (await asker.post('/api/undo', { id: job.undo?.id })).json<{ job: string }>();
    await asker.until(undone.job);
    expect([await textAt('/app/config'), await live.exists('/app/queue')]).toEqual(['new', null]);
  });

  it('shows only what is below the chroot of the connection', async () => {
    const id = await writeBackup(folder, { '/a': '', '/a/in': 'inside', '/out': '' }, { chroot: '/a' });
    const { rows } = await get<ChildrenPage>(`/api/tree/children?path=/&at=backup:${id}`);
    expect(rows.map(({ name }) => name)).toEqual(['in']);
  });

  it('refuses a backup that is missing or cut off', async () => {
    const id = await writeBackup(folder, { '/a': '' });
    const [name = ''] = await readdir(join(folder, id, 'version-2'));
    await truncate(join(folder, id, 'version-2', name), 40);
    expect((await get<Fault>(`/api/past/moment?at=backup:${id}`)).code).toBe('BACKUP_DAMAGED');
    const deleted = await writeBackup(folder, {});
    await asker.get(`/api/past/moment?at=backup:${deleted}`);
    await asker.post('/api/backups/delete', { id: deleted });
    expect((await get<Fault>(`/api/past/moment?at=backup:${deleted}`)).code).toBe('NOT_FOUND');
  });

  it('opens a backup while the ensemble is down, and says that it is not compared', async () => {
    const id = await writeBackup(folder, { '/a': '' });
    await dashboard.stopMember();
    const { rows } = await get<ChildrenPage>(`/api/past/children?path=/&at=backup:${id}`);
    expect(rows.map(({ name, since }) => [name, since])).toEqual([
      ['a', undefined],
      ['zookeeper', undefined],
    ]);
    expect((await get<Fault>(`/api/past/changes?path=/&at=backup:${id}`)).code).toBe('CONNECTIONLOSS');
  });
});
