// @module-tag ci
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Prng } from '@vivarium/engine';
import { FILE_HEADER_BYTES, type Zxid } from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import type { StorageOptions } from '../../src/storage/open-storage.ts';
import { readSyncedNote, SYNCED_NOTE_NAME } from '../../src/storage/synced-note.ts';
import { contentOf, entryOf, folderOf, Session, temporaryDirectory } from './storage-fixture.ts';

const RECORDS = 200;
const SECTOR = 512;
const REFUSAL = /log\.1, offset \d+: a record is corrupt.*the server had already synced it$/;

const fileIn = (directory: string, name: string): string => path.join(folderOf(directory), name);
const notedZxid = async (directory: string) => (await readSyncedNote(folderOf(directory)))?.zxid;

/** Runs `work` on an open directory, and then leaves the note and the first log as a kill would. */
async function killedAfter(
  directory: string,
  work: (session: Session) => Promise<unknown>,
  options: Partial<StorageOptions> = {},
): Promise<void> {
  const session = await Session.open(directory, options);
  await work(session);
  const files = ['log.1', SYNCED_NOTE_NAME].map((name) => fileIn(directory, name));
  const contents = files.map((file) => (fs.existsSync(file) ? fs.readFileSync(file) : null));
  await session.storage.close();
  for (const [at, file] of files.entries()) {
    const content = contents[at];
    if (content) fs.writeFileSync(file, content);
    else fs.rmSync(file, { force: true });
  }
}

/** Returns the directory of a server that was killed after it had noted all its records, and their end in the log. */
async function killedDirectory(): Promise<{ directory: string; end: number }> {
  const directory = temporaryDirectory();
  await killedAfter(directory, async (session) => {
    for (let group = 0; group < 4; group++)
      await session
        .append(RECORDS / 4)
        .execute()
        .flushed();
    await expect.poll(() => notedZxid(directory)).toBe(RECORDS);
  });
  return { directory, end: (await readSyncedNote(folderOf(directory)))?.log?.bytes ?? expect.fail() };
}

function zero(directory: string, from: number, to?: number): void {
  const log = fileIn(directory, 'log.1');
  fs.writeFileSync(log, fs.readFileSync(log).fill(0, from, to));
}

function copyOf(directory: string): string {
  const copy = temporaryDirectory();
  fs.cpSync(directory, copy, { recursive: true });
  return copy;
}

async function start(directory: string): Promise<number> {
  const session = await Session.open(directory);
  await session.storage.close();
  return session.zxid;
}

describe('a standalone server that was killed', () => {
  test('refuses to start, and changes nothing, if any one sector of its synced records is zeroed', async () => {
    const { directory, end } = await killedDirectory();
    const log = fs.readFileSync(fileIn(directory, 'log.1'));
    for (let at = SECTOR; at < end; at += SECTOR) {
      fs.writeFileSync(fileIn(directory, 'log.1'), Buffer.from(log).fill(0, at, at + SECTOR));
      const before = contentOf(directory);
      await expect(start(directory), `sector at ${at}`).rejects.toThrow(REFUSAL);
      expect(contentOf(directory)).toEqual(before);
    }
  });

  test('refuses to start, and changes nothing, if its log is zeroed from any synced offset onward', async () => {
    const { directory, end } = await killedDirectory();
    const log = fs.readFileSync(fileIn(directory, 'log.1'));
    // The whole file, every byte of the first records, and the last record.
    const offsets = [0, ...Array.from({ length: 300 }, (_, at) => FILE_HEADER_BYTES + at), end - 1];
    for (const at of offsets) {
      const zeroed = Buffer.from(log.subarray(0, end + SECTOR)).fill(0, at);
      fs.writeFileSync(fileIn(directory, 'log.1'), zeroed);
      const before = contentOf(directory);
      await expect(start(directory), `zeros from ${at}`).rejects.toThrow(/log\.1, offset \d+: /);
      expect(contentOf(directory)).toEqual(before);
    }
  });

  test('refuses to start on a copy that has complete records behind synced damage', async () => {
    const { directory } = await killedDirectory();
    zero(directory, 4096, 4608);
    await expect(start(copyOf(directory))).rejects.toThrow(REFUSAL);
  });

  test('keeps its proof through a start that logs nothing', async () => {
    const { directory } = await killedDirectory();
    await killedAfter(directory, async () => undefined);
    zero(directory, 4096, 4608);
    await expect(start(directory)).rejects.toThrow(REFUSAL);
  });

  test('starts after a power cut has lost any sectors of a write that was not synced', async () => {
    const prng = new Prng(20_270_105);
    for (let round = 0; round < 20; round++) {
      const directory = temporaryDirectory();
      const session = await Session.open(directory);
      const synced = 1 + prng.below(30);
      await session.append(synced).execute().flushed();
      await expect.poll(() => notedZxid(directory)).toBe(synced);
      const note = fs.readFileSync(fileIn(directory, SYNCED_NOTE_NAME));
      const end = (await readSyncedNote(folderOf(directory)))?.log?.bytes ?? expect.fail();
      await session.append(60).execute().flushed();
      await session.storage.close();
      fs.writeFileSync(fileIn(directory, SYNCED_NOTE_NAME), note);
      const { size } = fs.statSync(fileIn(directory, 'log.1'));
      for (let at = end - (end % SECTOR); at < size; at += SECTOR)
        if (prng.below(3) === 0) zero(directory, Math.max(at, end), Math.min(at + SECTOR, size));
      expect(await start(directory)).toBeGreaterThanOrEqual(synced);
    }
  });

  test.each([{ hasEpochs: true }, { forceSync: false }])('notes nothing with %j', async (options) => {
    const directory = temporaryDirectory();
    await killedAfter(directory, (session) => session.append(2000).execute().flushed(), options);
    zero(directory, 4096, 4608);
    expect(await start(directory)).toBeLessThan(2000);
  });
});

describe('a note that no longer fits the files', () => {
  test('does not refuse a copy that was made while a record was being written', async () => {
    const { directory } = await killedDirectory();
    const copy = copyOf(directory);
    zero(copy, 4096);
    expect(await start(copy)).toBeLessThan(RECORDS);
  });

  test.each([0, FILE_HEADER_BYTES, 4096])(
    'does not refuse a log that was truncated to %i bytes',
    async (size) => {
      const { directory } = await killedDirectory();
      fs.truncateSync(fileIn(directory, 'log.1'), size);
      expect(await start(directory)).toBeLessThan(RECORDS);
    },
  );

  test.each([0, FILE_HEADER_BYTES, 4096])(
    'does not refuse an older log of %i bytes and padding, which may get the inode of the deleted one',
    async (size) => {
      const { directory } = await killedDirectory();
      const log = fileIn(directory, 'log.1');
      const older = fs.readFileSync(log).fill(0, size);
      // File times advance only with the kernel's tick.
      await setTimeout(20);
      fs.rmSync(log);
      fs.writeFileSync(log, older);
      expect(await start(directory)).toBeLessThan(RECORDS);
    },
  );

  test('does not refuse an interrupted write in another log of the same name', async () => {
    const { directory } = await killedDirectory();
    const other = temporaryDirectory();
    const session = await Session.open(other);
    await session.append(RECORDS, 20).execute().flushed();
    await session.storage.close();
    fs.writeFileSync(fileIn(directory, 'log.1'), fs.readFileSync(fileIn(other, 'log.1')));
    zero(directory, 4096, 4608);
    expect(await start(directory)).toBeLessThan(RECORDS);
  });

  test('does not refuse a directory on which another server has gone on without the damaged records', async () => {
    const { directory } = await killedDirectory();
    zero(directory, 4096, 4608);
    const other = copyOf(directory);
    fs.rmSync(fileIn(other, SYNCED_NOTE_NAME));
    const session = await Session.open(other);
    const next = session.zxid + 1;
    session.outbox.append(next as Zxid, entryOf(next));
    await session.execute().reports.flushed(next);
    await session.storage.close();
    const name = `log.${next.toString(16)}`;
    fs.copyFileSync(fileIn(other, name), fileIn(directory, name));
    expect(await start(directory)).toBe(next);
  });

  test('is ignored if it is damaged itself', async () => {
    const { directory } = await killedDirectory();
    const note = fileIn(directory, SYNCED_NOTE_NAME);
    fs.writeFileSync(note, fs.readFileSync(note, 'latin1').replace(/^c8/, 'f8'));
    expect(await notedZxid(directory)).toBeUndefined();
    expect(await start(directory)).toBe(RECORDS);
  });
});

test('honors the note that an earlier release left when it stopped, and then deletes it', async () => {
  const { directory } = await killedDirectory();
  fs.rmSync(fileIn(directory, SYNCED_NOTE_NAME));
  fs.writeFileSync(fileIn(directory, 'vivarium-stopped'), 'c8\n');
  const damaged = copyOf(directory);
  zero(damaged, 4096, 4608);
  await expect(start(damaged)).rejects.toThrow(REFUSAL);
  expect(await start(directory)).toBe(RECORDS);
  expect(fs.existsSync(fileIn(directory, 'vivarium-stopped'))).toBe(false);
});
