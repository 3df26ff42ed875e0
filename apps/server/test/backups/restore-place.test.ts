import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '@vivarium/timeline';
import { afterAll, describe, expect, it } from 'vitest';
import { amend, writeBackup } from '../../../../packages/backups/test/written-backup.ts';
import { restoreFolder } from '../../src/backups/restore/restore-folder.ts';

const root = mkdtempSync(join(tmpdir(), 'vivarium-place-'));
let serial = 0;
const fresh = (): string => join(root, String(++serial));
const daysAgo = (days: number): number => Date.now() - days * DAY_MS;
const restore = (source: string) =>
  restoreFolder({ source, to: fresh(), wanted: null, signal: new AbortController().signal });

afterAll(() => rmSync(root, { recursive: true }));

describe('a restore from a place of backups', () => {
  it.each([2, 60])('gives a newer backup no lower epoch than one of %i days before it', async (days) => {
    const place = fresh();
    const older = await writeBackup(place, { '/n': '' }, { atMs: daysAgo(days) });
    await writeBackup(place, { '/n': '' }, { atMs: daysAgo(1) });
    const first = await restore(join(place, older));
    expect((await restore(place)).epoch).toBeGreaterThanOrEqual(first.epoch);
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
