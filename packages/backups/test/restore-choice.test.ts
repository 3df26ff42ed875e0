import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '@vivarium/timeline';
import { afterAll, describe, expect, it } from 'vitest';
import { findPoint, type RestoreSource } from '../src/choose/find-point.ts';
import { LOG, writeMember } from './folders.ts';
import { amend, writeBackup } from './written-backup.ts';

const TREE = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`/n${at}`, '']));

const root = mkdtempSync(join(tmpdir(), 'vivarium-choice-'));
let serial = 0;
const fresh = (): string => join(root, String(++serial));
const daysAgo = (days: number): number => Date.now() - days * DAY_MS;

async function choose(source: string, more: Partial<RestoreSource> = {}) {
  const { state, ...point } = await findPoint({
    source,
    wanted: null,
    signal: new AbortController().signal,
    ...more,
  });
  return { ...point, znodes: state.tree.nodeCount - 1 };
}

afterAll(() => rmSync(root, { recursive: true }));

describe('a restore from a place of backups', () => {
  it('refuses the backup of a lost tree, and names the last good one', async () => {
    const place = fresh();
    const good = await writeBackup(place, TREE, { atMs: daysAgo(2), epoch: 9 });
    amend(place, good, { lineage: ['a'] });
    const empty = await writeBackup(place, {}, { atMs: daysAgo(1), epoch: 1 });
    amend(place, empty, { lineage: [] });
    await expect(choose(place)).rejects.toThrow(good);
    await expect(choose(place, { wanted: { timeMs: Date.now() } })).rejects.toThrow(good);
    for (const wanted of [
      { zxid: 9 * 2 ** 32 + 500 },
      { before: 9 * 2 ** 32 + 500 },
      { timeMs: daysAgo(1.5) },
    ])
      expect((await choose(place, { wanted, acceptsLoss: true })).from).toContain(good);
    expect(await choose(join(place, good))).toMatchObject({
      why: 'you specified it',
      losses: [],
      znodes: 44,
    });
    expect((await choose(join(place, empty))).warnings.join()).toContain(good);
    expect((await choose(place, { acceptsLoss: true })).losses.join()).toContain(good);
  });

  it('says why it takes a backup', async () => {
    const place = fresh();
    for (const days of [3, 2, 1]) await writeBackup(place, TREE, { atMs: daysAgo(days) });
    expect((await choose(place)).why).toBe('it is the newest of 3 backups');
    const { why } = await choose(place, { wanted: { timeMs: daysAgo(1.5) }, acceptsLoss: true });
    expect(why).toBe('it is the last of 3 backups before that point');
  });

  it('needs the flag for a backup that lacks znodes, and for passing over it', async () => {
    const place = fresh();
    const whole = await writeBackup(place, TREE, { atMs: daysAgo(2), epoch: 1 });
    const lacking = await writeBackup(place, TREE, { atMs: daysAgo(1), epoch: 2 });
    amend(place, lacking, { unread: { count: 2, paths: ['/secret'] } });
    await expect(choose(place)).rejects.toThrow(`${lacking} was skipped: it is missing znodes`);
    expect((await choose(place, { acceptsLoss: true })).from).toContain(whole);
    await expect(choose(join(place, lacking))).rejects.toThrow('2 znodes, such as /secret');
  });

  it('needs the flag if a newer manifest is damaged, and only names an older one', async () => {
    const place = fresh();
    const ids = [];
    for (const days of [3, 2, 1]) ids.push(await writeBackup(place, TREE, { atMs: daysAgo(days) }));
    writeFileSync(join(place, `${ids[0]}/manifest.json`), '{');
    expect(await choose(place)).toMatchObject({
      losses: [],
      warnings: [expect.stringContaining(`${ids[0]}`)],
    });
    writeFileSync(join(place, `${ids[2]}/manifest.json`), '{');
    await expect(choose(place)).rejects.toThrow(`${ids[2]} was skipped`);
    expect((await choose(place, { wanted: { zxid: 0x700000064 } })).losses).toEqual([]);
  });

  it('needs the flag for a time after a backup that has no transactions', async () => {
    const place = fresh();
    const id = await writeBackup(place, TREE, { atMs: daysAgo(2) });
    for (const source of [place, join(place, id)])
      await expect(choose(source, { wanted: { timeMs: daysAgo(1) } })).rejects.toThrow(
        `${id} is complete until`,
      );
  });
});

describe("a restore from a member's folder", () => {
  it('refuses a hole in a log as open does, and counts what follows it', async () => {
    const member = fresh();
    const offsets = writeMember(member);
    writeFileSync(join(member, LOG), readFileSync(join(member, LOG)).fill(0, offsets[3], offsets[5]));
    await expect(choose(member)).rejects.toThrow(
      /zeros in place of a record\. 7 transactions or more .* --at 0x100000003\. Run "vivarium repair"/,
    );
    expect(await choose(member, { wanted: { zxid: 0x100000003 } })).toMatchObject({ znodes: 7, losses: [] });
    expect(await choose(member, { acceptsLoss: true })).toMatchObject({
      znodes: 7,
      losses: [expect.any(String)],
    });
  });

  it('refuses a log whose header is damaged', async () => {
    const member = fresh();
    writeMember(member);
    writeFileSync(join(member, LOG), readFileSync(join(member, LOG)).fill(1, 0, 4));
    await expect(choose(member)).rejects.toThrow('--accept-loss');
  });

  it('leaves out an incomplete last record without the flag, and says so', async () => {
    const member = fresh();
    writeMember(member);
    truncateSync(join(member, LOG), readFileSync(join(member, LOG)).length - 5);
    expect(await choose(member)).toMatchObject({
      znodes: 13,
      losses: [],
      warnings: [expect.stringContaining('incomplete')],
    });
  });

  it('refuses a dataDir whose logs are in a folder that was not named', async () => {
    const member = fresh();
    writeMember(member);
    rmSync(join(member, LOG));
    await expect(choose(member)).rejects.toThrow('specify both directories: DATA,LOGS');
  });
});
