import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { AuditPage, BackupsView, Fault, HealthView, TicketResult } from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { until } from '../../../../e2e/harness/until.ts';
import { writeBackup } from '../../../../packages/backups/test/written-backup.ts';
import { type ServedFile, serveFile } from '../main/team/team-server.ts';

const fileWith = (keys: string) => `
ensembles: [{ name: pay, connect: "MEMBER", watch: { adminPort: 0 }, ${keys} }]
access:
  - { role: admin, to: token:admin, on: pay }
  - { role: admin, to: token:owner, on: pay, backups: true }
  - { role: operator, to: token:keeper, on: pay, backups: true }
`;
const SCHEDULE = 'backups: { every: 5000w, to: kept }';

let served: ServedFile;
let id: string;
const view = async (who = 'owner') => (await served.as(who).get('/api/backups')).json<BackupsView>();
const idleView = (isSo: (now: BackupsView) => boolean) =>
  until(`the backups satisfy ${isSo}`, async () => {
    const now = await view();
    return now.running === null && isSo(now) && now;
  });

async function download(who: string): Promise<Response> {
  const asker = served.as(who);
  const { ticket } = (await asker.post('/api/ticket', {})).json<TicketResult>();
  return fetch(`${asker.base}/api/backups/file?id=${id}&ticket=${ticket}`, { headers: asker.headers });
}

beforeAll(async () => {
  served = await serveFile(fileWith(SCHEDULE), ['admin', 'owner', 'keeper']);
  id = (await idleView(({ backups }) => backups.length > 0)).backups[0]!.id;
});
afterAll(() => served.close());

describe('backups of a team’s server', () => {
  it('are made up at the start only if a run was missed', async () => {
    await served.restart();
    const { backups, schedule } = await idleView(() => true);
    expect(backups).toMatchObject([{ id, trigger: 'scheduled', state: 'verified', keptUntilMs: null }]);
    expect(schedule?.nextAtMs).toBeGreaterThan(Date.now());
  });

  it('give Prometheus the time of the last verified one', async () => {
    const { text } = await served.as('admin').get('/metrics');
    const seconds = /^vivarium_backup_last_verified_timestamp_seconds\S* (.+)$/m.exec(text)?.[1];
    expect(Number(seconds)).toBe((await view()).backups[0]!.atMs / 1_000);
  });

  it('need their own right, which not even the role admin includes', async () => {
    const refused = await served.as('admin').get('/api/backups');
    expect([refused.status, refused.json<Fault>().about]).toEqual([403, 'backup']);
    expect((await download('admin')).status).toBe(403);
  });

  it('are downloaded as an archive, but with masks only by those who may reveal', async () => {
    const archive = gunzipSync(await (await download('keeper')).arrayBuffer()).toString('latin1');
    expect(archive).toMatch(new RegExp(`${id}/manifest.json.*${id}/version-2/snapshot.*ZKSN`, 's'));
    await served.reload(fileWith(`${SCHEDULE}, mask: /secret`));
    expect([(await view('keeper')).mayDownload, (await download('keeper')).status]).toEqual([false, 403]);
    expect([(await view()).mayDownload, (await download('owner')).status]).toEqual([true, 200]);
  });

  it('are pinned and deleted, with each action in the audit log', async () => {
    const keeper = served.as('keeper');
    await keeper.post('/api/backups/start', {});
    await idleView(({ backups }) => backups.length === 2);
    await keeper.post('/api/backups/pin', { id, isPinned: true });
    expect((await keeper.post('/api/backups/delete', { id })).json<Fault>().code).toBe('BACKUP_PINNED');
    await keeper.post('/api/backups/pin', { id, isPinned: false });
    const { backups } = (await keeper.post('/api/backups/delete', { id })).json<BackupsView>();
    expect(backups).toMatchObject([{ trigger: 'manual' }]);
    expect(await readdir(join(served.dataDir, '..', 'kept'))).toEqual([backups[0]?.id]);
    const { records } = (await served.as('admin').get('/api/audit?kind=control')).json<AuditPage>();
    expect(records.map(({ op, who, outcome }) => `${op} ${who} ${outcome}`).reverse()).toEqual([
      ...[
        'backup download token:keeper ok',
        'backup download token:owner ok',
        'backup start token:keeper ok',
      ],
      ...['backup pin token:keeper ok', 'backup delete token:keeper BACKUP_PINNED'],
      ...['backup unpin token:keeper ok', 'backup delete token:keeper ok'],
    ]);
  });

  it('are checked again on the schedule once the last check is a day old', async () => {
    const folder = join(served.dataDir, '..', 'kept');
    const old = await writeBackup(
      folder,
      { '/app': 'value' },
      { name: 'pay', atMs: Date.now() - 36 * 3_600_000 },
    );
    const snapshot = join(folder, old, 'version-2', 'snapshot.700000064');
    await writeFile(snapshot, (await readFile(snapshot)).fill(7, 30, 31));
    await served.restart();
    await idleView(({ backups }) => backups.some((each) => each.id === old && each.state === 'damaged'));
    await served.as('owner').post('/api/backups/delete', { id: old });
  });

  it('are named on the page and in a finding if their manifest has changed', async () => {
    const folder = join(served.dataDir, '..', 'kept');
    const id = await writeBackup(folder, { '/app': 'value' }, { name: 'pay' });
    const manifest = join(folder, id, 'manifest.json');
    await writeFile(manifest, (await readFile(manifest, 'utf8')).replace('"pay"', '"pax"'));
    expect((await view()).leftOut).toMatchObject([
      { ids: [id], problem: { title: { en: 'Corrupt manifest' } } },
    ]);
    await expect
      .poll(async () => (await served.as('admin').get('/api/health')).text)
      .toContain(`corrupt manifest: ${id}`);
    await rm(join(folder, id), { recursive: true });
  });

  it('become a finding when their folder fails', async () => {
    const folder = join(served.dataDir, '..', 'kept');
    await rm(folder, { recursive: true });
    await writeFile(folder, '');
    expect((await view()).storeProblem?.text.en).toContain('ENOTDIR');
    const admin = served.as('admin');
    const isFound = async () =>
      (await admin.get('/api/health')).json<HealthView>().findings.find(({ rule }) => rule === 'backup');
    await expect.poll(async () => (await isFound())?.evidence.en).toContain(folder);
  });
});
