import { createHash } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import {
  findPoint,
  folderStorage,
  historyOf,
  ManagedStore,
  type StoredBackup,
  stateOf,
} from '@vivarium/backups';
import { parseBackupKeep } from '@vivarium/config';
import { adler32 } from '@vivarium/jute';
import { historyFilesAmong } from '@vivarium/observe';
import { DAY_MS, HOUR_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { amend, writeBackup } from '../../../../packages/backups/test/written-backup.ts';
import { backUpAndPrune } from '../../src/backups/cycle.ts';
import { takeBackup } from '../../src/backups/make/take-backup.ts';
import { listBackups } from '../../src/backups/once/backup-list.ts';
import { NO_ENSEMBLE, RUN } from './no-ensemble.ts';

const FULL = Object.assign(new Error('no space'), { code: 'ENOSPC', errno: -28 });

let to: string;
let store: ManagedStore;
beforeEach(async () => {
  to = await mkdtemp(join(tmpdir(), 'vivarium-checks-'));
  store = new ManagedStore(folderStorage(to), null);
});
afterEach(() => rm(to, { recursive: true }));

const aged = (ms: number) => writeBackup(to, { '/app': 'value' }, { atMs: Date.now() - ms });
const snapshotOf = (id: string) => join(to, id, 'version-2', 'snapshot.700000064');
const listed = async () => (await store.list()).map(({ manifest }) => manifest.id);
const found = async (id: string) => (await store.list()).find(({ manifest }) => manifest.id === id)!;
const cycle = (make: () => Promise<StoredBackup>, keep = '2d,7d,4w') =>
  backUpAndPrune({ store, keep: parseBackupKeep(keep), wallMs: Date.now, make });

/** Changes a stored snapshot. With `isSigned`, the manifest gets the new checksum. */
async function change(id: string, edit: (bytes: Buffer) => unknown, isSigned = false): Promise<Buffer> {
  const bytes = await readFile(snapshotOf(id));
  edit(bytes);
  await writeFile(snapshotOf(id), bytes);
  const { file } = (await found(id)).manifest;
  if (isSigned)
    amend(to, id, { file: { ...file, sha256: createHash('sha256').update(bytes).digest('hex') } });
  return bytes;
}
const flip = (bytes: Buffer) => bytes.fill(7, 30, 31);

describe('retention on the bad day', () => {
  it('keeps the intact backup if the newer one has changed, also on a disk too full for a marker', async () => {
    const [intact, changed] = [await aged(50 * DAY_MS), await aged(40 * DAY_MS)];
    await change(changed, flip);
    vi.spyOn(store.storage, 'mark').mockRejectedValue(FULL);
    const { damaged } = await cycle(() => Promise.reject(FULL));
    expect([damaged, await listed()]).toEqual([[changed], [intact]]);
  });

  it('deletes nothing on the word of a changed manifest, and names its backup as damaged', async () => {
    const [intact, changed] = [await aged(50 * DAY_MS), await aged(40 * DAY_MS)];
    const manifest = join(to, changed, 'manifest.json');
    await writeFile(manifest, (await readFile(manifest, 'utf8')).replace('"atMs": 1', '"atMs": 2'));
    const { deleted } = await cycle(() => Promise.reject(FULL));
    expect([deleted, await listed()]).toEqual([[], [intact]]);
    await expect(store.fetch(changed)).rejects.toThrow('BACKUP_DAMAGED');
  });

  it('keeps the intact backup after an incomplete one', async () => {
    const [intact, changed, lacking] = [await aged(50 * DAY_MS), await aged(40 * DAY_MS), await aged(0)];
    await change(changed, flip);
    amend(to, lacking, { unread: { count: 1, paths: [] } });
    await cycle(() => found(lacking));
    expect(await listed()).toEqual([lacking, intact]);
  });

  it('keeps another backup for a day whose first one has changed', async () => {
    const midnightMs = (Date.now() % DAY_MS) + 4 * DAY_MS;
    const [first, second] = [await aged(midnightMs - HOUR_MS), await aged(midnightMs - 2 * HOUR_MS)];
    await aged(midnightMs - 3 * HOUR_MS);
    await change(first, flip);
    await cycle(async () => found(await aged(0)), '1d,7d');
    expect((await listed()).slice(1)).toEqual([second]);
  });

  it('tries the backup again after it has freed space', async () => {
    const [old, last] = [await aged(50 * DAY_MS), await aged(40 * DAY_MS)];
    const { made, deleted } = await cycle(async () =>
      (await listed()).includes(old) ? Promise.reject(FULL) : found(await aged(0)),
    );
    expect([deleted, await store.list()]).toEqual([[old, last], [made]]);
  });
});

describe('a check of the stored backups', () => {
  const list = (more: object) => listBackups({ backups: { to }, ...more });

  it('finds a changed file and one that does not load, and later lists remember that', async () => {
    const [good, changed, unloadable] = [await aged(3 * DAY_MS), await aged(2 * DAY_MS), await aged(DAY_MS)];
    await change(changed, flip);
    await change(unloadable, flip, true);
    const startMs = Date.now();
    expect((await list({ verify: true })).faults.map((each) => each.split(':')[0])).toEqual([
      unloadable,
      changed,
    ]);
    const { backups } = await list({});
    expect(backups.map(({ problem }) => problem?.title.en)).toEqual([
      'Cannot be loaded',
      'Checksum mismatch',
      undefined,
    ]);
    expect([backups[2]?.id, backups[2]!.verifiedAtMs! >= startMs]).toEqual([good, true]);
  });

  it('reports a missing place, an empty one, an old backup and one from the future to a monitor', async () => {
    const faults = async (hours: number, place = to) =>
      (await listBackups({ backups: { to: place }, maxAgeMs: hours * HOUR_MS })).faults.join();
    for (const place of [join(to, 'none'), to])
      expect(await faults(1, place)).toBe(`${place} has no verified backup.`);
    const old = await aged(5.5 * HOUR_MS);
    await aged(-DAY_MS);
    expect([await faults(5), await faults(6)]).toEqual([`The last verified backup, ${old}, is 5 h old.`, '']);
  });
});

describe('a snapshot whose table of ACLs is missing the ACL for a znode', () => {
  /** Points /app to an ACL id that the table lacks, as Apache does if a client sets a new ACL during a snapshot. */
  function dangle(bytes: Buffer): void {
    bytes.writeBigInt64BE(99n, bytes.indexOf('value') + 'value'.length);
    // The znodes end with the path "/". Each section from there on ends with a checksum and another "/".
    const slash = Buffer.from([0, 0, 0, 1, 0x2f]);
    for (
      let index = bytes.indexOf(slash, bytes.indexOf(slash) + 1);
      index > 0;
      index = bytes.indexOf(slash, index + 1)
    )
      bytes.writeBigInt64BE(BigInt(adler32(bytes, 0, index - 8, 1)), index - 8);
  }

  it('is incomplete, with the paths, when it is made, checked or loaded', async () => {
    const old = await aged(DAY_MS);
    const bytes = await change(old, dangle, true);
    const capture = { zxid: 1, atMs: Date.now(), chunks: [bytes], isExact: () => false };
    const standing = () => ({ isUsable: true, note: null });
    const made = await takeBackup(
      { ...NO_ENSEMBLE, storage: store.storage },
      { ...RUN, sources: [{ name: 'admin', availability: standing, read: (_, write) => write(capture) }] },
    );
    expect(stateOf(made).problem?.text.en).toContain('is missing the ACL for 1 znode: /app.');
    await store.check(old, Date.now);
    expect((await store.list()).map((each) => stateOf(each).state)).toEqual(['incomplete', 'incomplete']);
    const files = historyFilesAmong(dirname(snapshotOf(old)), [basename(snapshotOf(old))]);
    expect((await historyOf(files).lastState())?.unknownAcls).toEqual(['/app']);
    const source = dirname(dirname(snapshotOf(old)));
    await expect(findPoint({ source, wanted: null, signal: RUN.signal })).rejects.toThrow(
      /is missing the ACL for 1 znode.*: \/app\..*--accept-loss/,
    );
  });
});
