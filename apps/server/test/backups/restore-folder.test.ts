import { appendFile, cp, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeper } from '@vivarium/client';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { isWindows } from '@vivarium/platform';
import { HOUR_MS } from '@vivarium/timeline';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeBackup } from '../../../../packages/backups/test/written-backup.ts';
import { newEpoch } from '../../src/backups/restore/new-epoch.ts';
import { type RestoreOptions, restoreFolder } from '../../src/backups/restore/restore-folder.ts';

let dir: string;
let serial = 0;
/** A member's folder in which /gone was created, and deleted by the transaction `deleted`. */
let member: string;
let deleted: { zxid: number; timeMs: number };

const fresh = (): string => join(dir, String(++serial));
const restore = (source: string, more: Partial<RestoreOptions> = {}) =>
  restoreFolder({ source, to: fresh(), wanted: null, signal: new AbortController().signal, ...more });

async function served<T>(dataDir: string, use: (client: ZooKeeper) => Promise<T>): Promise<T> {
  const config = { dataDir, clientPortAddress: '127.0.0.1', clientPort: '0', extendedTypesEnabled: 'true' };
  const server = await startServer(zooConfigFrom(config), { logger: lineLogger(() => undefined) });
  const client = new ZooKeeper(`127.0.0.1:${server.clientPort}`);
  try {
    await client.connect();
    return await use(client);
  } finally {
    await client.close();
    await server.stop();
  }
}

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-restore-'));
  member = fresh();
  deleted = await served(member, async (client) => {
    await client.create('/gone', '');
    await delay(5);
    await client.multi().delete('/gone').setData('/', 'x').commit();
    const { mzxid, mtime } = (await client.getData('/')).stat;
    return { zxid: mzxid, timeMs: mtime };
  });
});
afterAll(() => rm(dir, { recursive: true }));

describe('restoreFolder', () => {
  it('drops ephemerals and the old members, keeps counters and quotas, and raises the epoch', async () => {
    const backups = fresh();
    const id = await writeBackup(backups, {
      '/locks': { data: '', created: 9 },
      '/locks/lock-0000000008': { data: 'held', owner: 0x77n },
      '/zookeeper/quota/locks': '',
      '/zookeeper/quota/locks/zookeeper_limits': 'count=5,bytes=-1',
      '/zookeeper/quota/locks/zookeeper_stats': 'count=0,bytes=0',
      '/brokers': '',
      '/brokers/ids': '',
    });
    const { folder, epoch, ephemerals, applications } = await restore(join(backups, id));
    expect([epoch, ephemerals, applications.map(({ kind }) => kind)]).toEqual([1_007, 1, ['kafka']]);
    const files = join(folder, 'version-2');
    expect(await readFile(join(files, 'acceptedEpoch'), 'utf8')).toBe('1007');
    for (const path of isWindows() ? [] : [folder, files, join(files, 'snapshot.3ef00000000')])
      expect((await stat(path)).mode & 0o077).toBe(0);
    await served(folder, async (client) => {
      const textAt = async (path: string) => Buffer.from((await client.getData(path)).data ?? []).toString();
      expect(await textAt('/zookeeper/quota/locks/zookeeper_stats')).toMatch(/^count=1,bytes=0/);
      expect(await textAt('/zookeeper/config')).toBe('');
      const { path, stat } = await client.create('/locks/lock-', '', { mode: 'persistentSequential' });
      expect([path, Math.floor(stat.czxid / 2 ** 32)]).toEqual(['/locks/lock-0000000009', 1_007]);
    });
  });

  it('takes the newest sound backup before the moment, and the epoch of the later ones', async () => {
    const backups = fresh();
    const write = (hours: number, epoch: number) =>
      writeBackup(backups, { '/a': '' }, { atMs: Date.now() - hours * HOUR_MS, epoch });
    const [oldest, damaged] = [await write(3, 1), await write(2, 2), await write(0, 5_000)];
    await appendFile(join(backups, damaged, 'version-2', 'snapshot.200000064'), 'x');
    const wanted = { timeMs: Date.now() - HOUR_MS };
    await expect(restore(backups, { wanted })).rejects.toThrow(/was skipped: it is corrupt.*--accept-loss/);
    const restored = await restore(backups, { wanted, acceptsLoss: true });
    expect([restored.from.endsWith(oldest), restored.lastEpoch]).toEqual([true, 5_000]);
    expect(restored.losses[0]).toContain(`${damaged} was skipped`);
    await expect(restore(join(backups, damaged))).rejects.toThrow('is corrupt');
    await expect(restore(backups, { wanted: { timeMs: 0 } })).rejects.toThrow('no backup from before');
    await writeBackup(backups, {}, { name: 'other' });
    await expect(restore(backups)).rejects.toThrow('--ensemble');
    expect((await restore(backups, { ensemble: 'other' })).lastEpoch).toBe(7);
  });

  it('ends just before a transaction, by its zxid or its time', async () => {
    for (const wanted of [{ before: deleted.zxid }, { timeMs: deleted.timeMs - 1 }])
      expect(await restore(member, { wanted })).toMatchObject({ znodes: 5, next: deleted });
    expect(await restore(member, { wanted: { zxid: deleted.zxid } })).toMatchObject({ znodes: 4 });
    await expect(restore(member, { wanted: { zxid: 0x999 } })).rejects.toThrow('not recorded');
  });

  it('finds a moment in a history that was set aside, and says that there is one', async () => {
    const history = join(fresh(), 'ensembles', 'shop', 'history');
    await served(history, async () => {});
    await cp(member, join(history, 'earlier', '2026-12-26T10-00-00Z-x'), { recursive: true });
    const dataDir = join(history, '..', '..', '..');
    expect((await restore(dataDir, { wanted: { timeMs: deleted.timeMs - 1 } })).znodes).toBe(5);
    await expect(restore(dataDir)).rejects.toThrow('To restore the earlier tree');
    expect((await restore(dataDir, { acceptsLoss: true })).losses.join()).toContain('lost or replaced');
    await expect(restore(dataDir, { wanted: { zxid: 1 } })).rejects.toThrow('multiple histories');
  });

  it('refuses to restore past damage in a log', async () => {
    const copy = fresh();
    await cp(member, copy, { recursive: true });
    const log = join(copy, 'version-2', 'log.1');
    const bytes = await readFile(log);
    bytes.write('/GONE', bytes.indexOf('/gone'));
    await writeFile(log, bytes);
    for (const wanted of [null, { timeMs: deleted.timeMs }])
      await expect(restore(copy, { wanted })).rejects.toThrow('To restore the last good tree, use --at 0x1.');
  });

  it('fills an empty folder, never overwrites one, and leaves nothing when it is stopped', async () => {
    const to = join(fresh(), 'data');
    await mkdir(to, { recursive: true });
    await expect(restore(member, { to, signal: AbortSignal.abort() })).rejects.toThrow();
    await restore(member, { to });
    await expect(restore(member, { to })).rejects.toThrow('never overwrites');
    expect([await readdir(to), await readdir(join(to, '..'))]).toEqual([['version-2'], ['data']]);
  });
});

describe('newEpoch', () => {
  it('grows with the age of the tree, and stays below the limit of our members', () => {
    expect([0, HOUR_MS, 1e12].map((ageMs) => newEpoch(7, ageMs, undefined))).toEqual([
      1_007, 1_067, 1_048_079,
    ]);
    expect(newEpoch(2_096_000, 0, undefined)).toBe(2_096_075);
    expect(newEpoch(7, 0, 8)).toBe(8);
    for (const chosen of [7, 2 ** 21]) expect(() => newEpoch(7, 0, chosen)).toThrow('must be from 8 to');
  });
});
