import fs from 'node:fs';
import path from 'node:path';
import { DataTree, SnapshotWriter, tailFiles } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import { storageFolders } from '../../src/storage/data-directory.ts';
import { printLog } from '../../src/storage/print-files.ts';
import { purgeDirectory } from '../../src/storage/purge-directory.ts';
import { SYNCED_NOTE_NAME } from '../../src/storage/synced-note.ts';
import { crashPoints } from './crash-points.ts';
import { folderOf, Session, temporaryDirectory } from './storage-fixture.ts';

const RECORDS = 30;

type Damage = (log: Buffer) => Buffer;
const losesSector: Damage = (log) => log.fill(0, 512, 1024);
const losesEnd: Damage = (log) => log.subarray(0, -5);

/** Starts, writes a log, and leaves it as a power cut would. Returns the last zxid that it wrote. */
async function cutPower(directory: string, damage: Damage): Promise<number> {
  const session = await Session.open(directory);
  const log = path.join(folderOf(directory), `log.${(session.zxid + 1).toString(16)}`);
  await session.append(RECORDS).execute().flushed();
  await session.storage.close();
  fs.rmSync(path.join(folderOf(directory), SYNCED_NOTE_NAME));
  fs.writeFileSync(log, damage(fs.readFileSync(log)));
  return session.zxid;
}

async function restart(directory: string): Promise<number> {
  const session = await Session.open(directory);
  await session.storage.close();
  return session.zxid;
}

const tailsIn = (directory: string): string[] =>
  tailFiles(fs.readdirSync(folderOf(directory))).map(({ name }) => name);

describe('the tail of a log', () => {
  test('is copied once, wherever a second power cut interrupts the start', async () => {
    const directory = temporaryDirectory();
    await cutPower(directory, losesSector);
    const copies = await crashPoints(directory, () => restart(directory));
    const [name = ''] = tailsIn(directory);
    const saved = fs.readFileSync(path.join(folderOf(directory), name));
    expect(copies.length).toBeGreaterThan(3);
    for (const copy of copies) {
      await restart(copy);
      expect(tailsIn(copy)).toEqual([name]);
      expect(fs.readFileSync(path.join(folderOf(copy), name))).toEqual(saved);
    }
  });

  test('is reported as a loss if the server had stopped in order behind it', async () => {
    const directory = temporaryDirectory();
    const first = await Session.open(directory);
    await first.append(RECORDS).execute().flushed();
    await first.storage.close();
    fs.truncateSync(path.join(folderOf(directory), 'log.1'), 200);
    const { storage } = await Session.open(directory);
    await storage.close();
    expect(storage.recovered.notes.at(-1)).toMatch(
      /^the server had synced zxid 0x1e, but its files reach only 0x1:/,
    );
  });

  test('is not copied if it holds only zeros', async () => {
    const directory = temporaryDirectory();
    await cutPower(directory, (log) => Buffer.concat([log, Buffer.alloc(4096)]));
    expect(await restart(directory)).toBe(RECORDS);
    expect(tailsIn(directory)).toEqual([]);
  });

  test('prints the same records behind the damage before and after it is set aside', async () => {
    const directory = temporaryDirectory();
    await cutPower(directory, losesSector);
    const printed = async (name: string): Promise<string[]> => {
      const lines: string[] = [];
      await printLog(path.join(folderOf(directory), name), (line) => lines.push(line));
      return lines.filter((line) => line.includes(' create '));
    };
    const before = await printed('log.1');
    await restart(directory);
    expect(before.at(-1)).toContain(`"/n${RECORDS}"`);
    expect([...(await printed('log.1')), ...(await printed(tailsIn(directory)[0] ?? ''))]).toEqual(before);
  });

  test('is purged with its log, unless it is one of the ten newest with complete records', async () => {
    const directory = temporaryDirectory();
    const withRecords: string[] = [];
    for (let round = 0; round < 30; round++) {
      await cutPower(directory, round % 2 === 0 ? losesSector : losesEnd);
      const zxid = await restart(directory);
      if (round % 2 === 0) withRecords.push(tailsIn(directory).at(-1) ?? '');
      const { bytes } = new SnapshotWriter(new DataTree(), [], zxid as Zxid).next(1 << 20);
      fs.writeFileSync(path.join(folderOf(directory), `snapshot.${zxid.toString(16)}`), bytes);
    }
    const all = tailsIn(directory);
    await purgeDirectory(storageFolders(directory, directory), 3);
    const recent = all.slice(-4);
    const older = withRecords.filter((name) => !recent.includes(name));
    expect(all).toHaveLength(30);
    expect(tailsIn(directory)).toEqual([...older.slice(-10), ...recent]);
  });
});
