import { mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '@vivarium/timeline';
import { afterAll, describe, expect, it } from 'vitest';
import { type RestoreOptions, restoreFolder } from '../../src/backups/restore/restore-folder.ts';
import { writeBackup } from '../history/past/written-backup.ts';
import { LOG, writeMember } from './folders.ts';

const TREE = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`/n${at}`, '']));

const root = mkdtempSync(join(tmpdir(), 'vivarium-choice-'));
let serial = 0;
const fresh = (): string => join(root, String(++serial));
const daysAgo = (days: number): number => Date.now() - days * DAY_MS;
const restore = (source: string, more: Partial<RestoreOptions> = {}) =>
  restoreFolder({ source, to: fresh(), wanted: null, signal: new AbortController().signal, ...more });

afterAll(() => rmSync(root, { recursive: true }));

function amend(folder: string, id: string, fields: object): void {
  const file = join(folder, id, 'manifest.json');
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...fields }));
}

describe('a restore from a place of backups', () => {
  it('refuses the backup of a lost tree, and names the last good one', async () => {
    const place = fresh();
    const good = await writeBackup(place, TREE, { atMs: daysAgo(2), epoch: 9 });
    amend(place, good, { lineage: ['a'] });
    const empty = await writeBackup(place, {}, { atMs: daysAgo(1), epoch: 1 });
    amend(place, empty, { lineage: [] });
    await expect(restore(place)).rejects.toThrow(good);
    await expect(restore(place, { wanted: { timeMs: Date.now() } })).rejects.toThrow(good);
    for (const wanted of [
      { zxid: 9 * 2 ** 32 + 500 },
      { before: 9 * 2 ** 32 + 500 },
      { timeMs: daysAgo(1.5) },
    ])
      expect((await restore(place, { wanted, acceptsLoss: true })).from).toContain(good);
    expect(await restore(join(place, good))).toMatchObject({ why: 'you named it', losses: [], znodes: 44 });
    expect((await restore(join(place, empty))).warnings.join()).toContain(good);
    expect((await restore(place, { acceptsLoss: true })).losses.join()).toContain(good);
  });

  it('says why it takes a backup', async () => {
    const place = fresh();
    for (const days of [3, 2, 1]) await writeBackup(place, TREE, { atMs: daysAgo(days) });
    expect((await restore(place)).why).toBe('it is the newest of 3 backups');
    const { why } = await restore(place, { wanted: { timeMs: daysAgo(1.5) }, acceptsLoss: true });
    expect(why).toBe('it is the last of 3 backups before that moment');
  });

  it.each([2, 60])('gives a newer backup no lower epoch than one of %i days before it', async (days) => {
    const place = fresh();
    const older = await writeBackup(place, TREE, { atMs: daysAgo(days) });
    await writeBackup(place, TREE, { atMs: daysAgo(1) });
    const first = await restore(join(place, older));
    expect((await restore(place)).epoch).toBeGreaterThanOrEqual(first.epoch);
  });

  it('needs the flag for a backup that lacks znodes, and for passing over it', async () => {
    const place = fresh();
    const whole = await writeBackup(place, TREE, { atMs: daysAgo(2), epoch: 1 });
    const lacking = await writeBackup(place, TREE, { atMs: daysAgo(1), epoch: 2 });
    amend(place, lacking, { unread: { count: 2, paths: ['/secret'] } });
    await expect(restore(place)).rejects.toThrow(`${lacking} is skipped: it lacks znodes`);
    expect((await restore(place, { acceptsLoss: true })).from).toContain(whole);
    await expect(restore(join(place, lacking))).rejects.toThrow('2 znodes, such as /secret');
  });

  it('needs the flag if a newer manifest is damaged, and only names an older one', async () => {
    const place = fresh();
    const ids = [];
    for (const days of [3, 2, 1]) ids.push(await writeBackup(place, TREE, { atMs: daysAgo(days) }));
    writeFileSync(join(place, `${ids[0]}/manifest.json`), '{');
    expect(await restore(place)).toMatchObject({
      losses: [],
      warnings: [expect.stringContaining(`${ids[0]}`)],
    });
    writeFileSync(join(place, `${ids[2]}/manifest.json`), '{');
    await expect(restore(place)).rejects.toThrow(`${ids[2]} is skipped`);
    expect((await restore(place, { wanted: { zxid: 0x700000064 } })).losses).toEqual([]);
  });

  it('needs the flag for a time after a backup that has no transactions', async () => {
    const place = fresh();
    const id = await writeBackup(place, TREE, { atMs: daysAgo(2) });
    for (const source of [place, join(place, id)])
      await expect(restore(source, { wanted: { timeMs: daysAgo(1) } })).rejects.toThrow(
        `${id} is complete until`,
      );
  });

  it("leaves no container in a tree for Keeper's converter", async () => {
    const place = fresh();
    const id = await writeBackup(place, { '/c': { data: '', owner: -(2n ** 63n) } });
    amend(place, id, { server: { kind: 'keeper', version: null } });
    const { folder, isKeeper, containers } = await restore(place);
    expect([isKeeper, containers]).toEqual([true, 1]);
    const files = join(folder, 'version-2');
    const snapshot = readdirSync(files).find((name) => /^snapshot\.[0-9a-f]+$/.test(name)) ?? '';
    expect((await restore(join(files, snapshot))).containers).toBe(0);
  });
});

describe("a restore from a member's folder", () => {
  it('refuses a hole in a log as open does, and counts what follows it', async () => {
    const member = fresh();
    const offsets = writeMember(member);
    writeFileSync(join(member, LOG), readFileSync(join(member, LOG)).fill(0, offsets[3], offsets[5]));
    await expect(restore(member)).rejects.toThrow(
      /zeros in place of a record\. 7 transactions or more .* --at 0x100000003; "vivarium repair"/,
    );
    expect(await restore(member, { wanted: { zxid: 0x100000003 } })).toMatchObject({ znodes: 7, losses: [] });
    expect(await restore(member, { acceptsLoss: true })).toMatchObject({
      znodes: 7,
      losses: [expect.any(String)],
    });
  });

  it('refuses a log whose header is damaged', async () => {
    const member = fresh();
    writeMember(member);
    writeFileSync(join(member, LOG), readFileSync(join(member, LOG)).fill(1, 0, 4));
    await expect(restore(member)).rejects.toThrow('--accept-loss');
  });

  it('leaves out an incomplete last record without the flag, and says so', async () => {
    const member = fresh();
    writeMember(member);
    truncateSync(join(member, LOG), readFileSync(join(member, LOG)).length - 5);
    expect(await restore(member)).toMatchObject({
      znodes: 13,
      losses: [],
      warnings: [expect.stringContaining('incomplete')],
    });
  });

  it('refuses a dataDir whose logs are in a folder that was not named', async () => {
    const member = fresh();
    writeMember(member);
    rmSync(join(member, LOG));
    await expect(restore(member)).rejects.toThrow('name both folders: DATA,LOGS');
  });
});
