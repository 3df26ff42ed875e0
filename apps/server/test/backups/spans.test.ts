// @module-tag ci
import { mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { archiveOf, findPoint, folderStorage, type RestoreSource, S3Storage } from '@vivarium/backups';
import { loadS3, parseBackupKeep } from '@vivarium/config';
import { HOUR_MS } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { seeds } from '../../../../e2e/harness/runs.ts';
import { backUpAndPrune } from '../../src/backups/cycle.ts';
import { type ListOptions, listBackups } from '../../src/backups/once/backup-list.ts';
import { restoreFolder } from '../../src/backups/restore/restore-folder.ts';
import { seeded } from '../seeded.ts';
import { fakeS3 } from './fake-s3.ts';
import { contentOf } from './model-ensemble.ts';
import { ModelSite } from './model-site.ts';
import { RUN } from './no-ensemble.ts';

const { signal } = RUN;

let dir: string;
let to: string;
let site: ModelSite;
/** Id of the first backup, which one piece follows. */
let id: string;

const list = (more: Partial<ListOptions> = {}) => listBackups({ backups: { to }, ...more });
const present = () => site.model.contentAt(Infinity);
const restored = async (more: Partial<RestoreSource> = {}) =>
  contentOf((await findPoint({ source: to, wanted: null, signal, ...more })).state.tree);

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-spans-'));
  to = join(dir, 'place');
  site = new ModelSite(dir, folderStorage(to), Date.now());
  vi.spyOn(Date, 'now').mockImplementation(() => site.nowMs);
  site.work();
  id = (await site.backUp('tap')).manifest.id;
  site.work();
  await site.copy();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(dir, { recursive: true });
});

describe('a place of backups', () => {
  it.each([0, 270_000])(
    'restores the transactions after a walk whose clock is %i ms ahead',
    async (skewMs) => {
      site.skewMs = skewMs;
      await site.backUp('walk');
      site.skewMs = 0;
      const timeMs = site.work();
      await site.copy();
      expect([await restored(), await restored({ wanted: { timeMs } })]).toEqual([present(), present()]);
    },
  );

  describe.each(['emptied', 'replaced'])('with a tree that was %s', (how) => {
    async function loseTree(skewMs: number): Promise<string> {
      site.model.lose(site.work());
      if (how === 'replaced') site.work();
      site.skewMs = skewMs;
      const { manifest } = await site.backUp('tap');
      await site.copy();
      return manifest.id;
    }

    it.each([1, 45 * 24])('needs consent, although the clock then went back by %i h', async (hours) => {
      await loseTree(-hours * HOUR_MS);
      const refusal = new RegExp(`${id}.*--accept-loss`);
      await expect(restored()).rejects.toThrow(refusal);
      await expect(restored({ wanted: { timeMs: site.nowMs - 60_000 } })).rejects.toThrow(refusal);
      site.skewMs = 0;
      await site.backUp('tap');
      await expect(restored()).rejects.toThrow(refusal);
      expect(await restored({ source: join(to, id) })).toContain('/app0');
      expect(await restored({ acceptsLoss: true })).toBe(present());
    });

    it('needs consent, although the good backups were made while the clock was ahead', async () => {
      await rm(to, { recursive: true });
      site.kill();
      site.skewMs = HOUR_MS;
      const good = (await site.backUp('walk')).manifest.id;
      await loseTree(0);
      site.nowMs += 2 * HOUR_MS;
      await site.copy();
      await expect(restored()).rejects.toThrow(new RegExp(`${good}.*--accept-loss`));
    });

    it('needs no consent once it was accepted, although the clock went back', async () => {
      await site.store.accept(await loseTree(-HOUR_MS));
      expect(await restored()).toBe(present());
    });
  });

  it('restores a tree that has grown from an empty first backup', async () => {
    await rm(to, { recursive: true });
    site.kill();
    site.model.lose(site.nowMs);
    await site.backUp('tap');
    for (const source of ['walk', 'tap'] as const) {
      site.work();
      await site.copy();
      expect(await restored()).toBe(present());
      await site.backUp(source);
    }
  });

  it('tells a quiet ensemble from a dead copier', async () => {
    for (let hours = 0; hours < 3; hours++) {
      site.nowMs += HOUR_MS;
      await site.copy();
    }
    const [completeMs, quiet, maxAgeMs] = [site.nowMs, present(), 7 * HOUR_MS];
    expect(await restored({ wanted: { timeMs: completeMs } })).toBe(quiet);
    expect((await list({ maxAgeMs })).faults).toEqual([]);
    const wanted = { timeMs: site.work() };
    site.nowMs += 180_000;
    await expect(restored({ wanted })).rejects.toThrow(/complete until .* --accept-loss/);
    expect(await restored({ wanted, acceptsLoss: true })).toBe(quiet);
    expect(await list({ maxAgeMs })).toMatchObject({
      faults: [expect.stringContaining('complete only until')],
      backups: [{ transactions: { completeUntilMs: completeMs } }],
    });
    expect((await list({ verify: true })).faults).toEqual([expect.stringContaining('complete only until')]);
    expect((await list({ maxAgeMs, verify: true, backups: { to, transactions: false } })).faults).toEqual([]);
  });

  it('gathers no records in a bucket that refuses deletes', async () => {
    const s3 = await fakeS3(dir);
    s3.refuse = (method) => (method === 'DELETE' ? [403, 'AccessDenied'] : undefined);
    const storage = new S3Storage(await loadS3(s3.s3File), dir);
    site = new ModelSite(dir, storage, site.nowMs);
    site.work();
    await site.backUp('tap');
    for (let rounds = 0; rounds < 4; rounds++) await site.copy();
    expect((await site.store.list())[0]?.records).toMatchObject([{ timeMs: site.nowMs }]);
  });

  it('does not believe a changed record, and still reads the markers of earlier releases', async () => {
    const file = join(to, id, 'complete');
    const wanted = { timeMs: site.nowMs + HOUR_MS };
    const changed = (await readFile(file, 'utf8')).replace(`${site.nowMs}`, `${wanted.timeMs}`);
    await writeFile(file, changed);
    expect((await list({ verify: true })).faults).toEqual([expect.stringContaining('corrupt or unreadable')]);
    await expect(restored({ wanted })).rejects.toThrow('--accept-loss');
    await writeFile(join(to, id, changed.split(' ')[0]!), '');
    expect(await restored({ wanted })).toBe(present());
  });

  it.each(['whole', 'lost'])(
    'does not take an older backup for the end of a damaged record (snapshot %s)',
    async (snapshot) => {
      const { manifest } = await site.backUp('tap');
      site.work();
      await site.copy();
      await writeFile(join(to, manifest.id, 'complete'), 'damaged');
      await rm(join(to, 'transactions', manifest.id), { recursive: true });
      if (snapshot === 'lost') await rm(join(to, manifest.id, manifest.file.path));
      await expect(restored()).rejects.toThrow(/corrupt or unreadable.*--accept-loss/);
    },
  );

  it.each(seeds(3))('refuses exactly the zxids that it has stored of two trees (seed %i)', async (seed) => {
    const draw = seeded(seed);
    const { states } = site.model;
    const first = Number((await site.store.list())[0]?.manifest.zxid);
    site.work(2 + draw(3));
    await site.copy();
    const stored = states.filter(({ zxid }) => zxid >= first);
    site.model.lose(site.work());
    site.work();
    site.work(1 + draw(2));
    await site.store.accept((await site.backUp('tap')).manifest.id);
    const second = states.length - 1;
    site.work(1 + draw(4));
    await site.copy();
    stored.push(...states.slice(second));
    for (const { zxid, content } of stored) {
      const result = restored({ wanted: { zxid } });
      if (stored.filter((each) => each.zxid === zxid).length > 1)
        await expect(result).rejects.toThrow('occurs in both');
      else expect(await result).toBe(content);
    }
  });

  it('advises a way to the last good tree, although a later tree has the same zxid', async () => {
    const [lastGood, timeMs] = [present(), site.work()];
    site.model.lose(timeMs);
    site.work();
    await site.store.accept((await site.backUp('tap')).manifest.id);
    site.work(5);
    await site.copy();
    const refusal = await restored({ wanted: { timeMs } }).catch((error: Error) => error.message);
    const [, named = ''] = /Backup (\S+) .* specify this backup as SOURCE/.exec(refusal) ?? [];
    const zxid = Number(/--at (0x\w+)/.exec(refusal)?.[1]);
    await expect(restored({ wanted: { zxid } })).rejects.toThrow(named);
    expect(await restored({ source: join(to, named), wanted: { zxid } })).toBe(lastGood);
  });

  it('notices that all pieces of a backup are gone', async () => {
    await rm(join(to, 'transactions'), { recursive: true });
    await expect(restored()).rejects.toThrow('a chunk is missing');
    for (const check of [{ verify: true }, { maxAgeMs: HOUR_MS }])
      expect((await list(check)).faults).toEqual([expect.stringContaining('a chunk is missing')]);
  });

  it('fails each check while the pieces cannot be listed', async () => {
    const folder = join(to, 'transactions');
    await rm(folder, { recursive: true });
    await symlink(folder, folder);
    for (const check of [{ verify: true }, { maxAgeMs: HOUR_MS }])
      expect((await list(check)).faults).toContainEqual(expect.stringContaining('cannot be listed'));
  });

  it.each(['tap', 'walk'] as const)(
    'keeps an old backup after one by %s, until its transactions are old too',
    async (source) => {
      const { store, wallMs } = site;
      const make = () => site.backUp(source);
      const cycle = () => backUpAndPrune({ store, keep: parseBackupKeep('2h'), wallMs, make });
      site.nowMs += 3 * HOUR_MS;
      const [timeMs, then] = [site.work(), present()];
      site.work();
      await site.copy();
      await cycle();
      expect(await restored({ wanted: { timeMs } })).toBe(then);
      site.nowMs += 2 * HOUR_MS;
      expect((await cycle()).deleted).toContain(id);
    },
  );

  it('remembers a damaged piece until a check finds it whole again', async () => {
    const file = join(to, 'transactions', id, (await readdir(join(to, 'transactions', id)))[0]!);
    const bytes = await readFile(file);
    await writeFile(file, 'other');
    await list({ verify: true });
    const { zxid, transactions } = (await list()).backups[0]!;
    expect([transactions?.untilZxid, transactions?.problem?.text.en]).toEqual([
      zxid,
      expect.stringContaining('checksum'),
    ]);
    await writeFile(file, bytes);
    expect(await restored()).toBe(present());
    await list({ verify: true });
    expect((await list()).backups[0]?.transactions?.problem).toBeNull();
  });

  it('restores the newest tree with only the newest key, and names that key to others', async () => {
    for (let changes = 0; changes < 2; changes++) {
      await site.changeKey();
      if (!(await site.copy())) await site.backUp('tap');
      site.work();
      await site.copy();
    }
    expect(await restored({ identityFiles: site.keyFiles.slice(1) })).toBe(present());
    await expect(restored({ identityFiles: site.keyFiles.slice(0, 1) })).rejects.toThrow(site.encryptTo[0]);
  });

  it('gives an encrypted download that restores without unpacking', async () => {
    await site.changeKey();
    const { manifest } = await site.backUp('tap');
    const source = join(dir, 'download.tar.gz');
    await writeFile(source, await archiveOf(await site.store.fetchStored(manifest.id)));
    expect(await restored({ source, identityFiles: site.keyFiles })).toBe(present());
    await expect(restored({ source })).rejects.toThrow(site.encryptTo[0]);
  });

  it('gives a second restore of the same minute a higher epoch', async () => {
    const first = await restoreFolder({ source: to, to: join(dir, 'a'), wanted: null, signal });
    const second = await restoreFolder({ source: join(to, id), to: join(dir, 'b'), wanted: null, signal });
    expect(second.epoch).toBe(first.epoch + 100);
  });
});
