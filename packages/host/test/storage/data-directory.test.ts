import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { openDataDirectory } from '../../src/storage/data-directory.ts';
import { DiskError } from '../../src/storage/storage-error.ts';
import { contentOf, temporaryDirectory } from './storage-fixture.ts';

function put(directory: string, name: string, text = 'x'): void {
  const file = path.join(directory, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, text);
}

describe('a data directory that is accepted', () => {
  test('may be missing or empty, and is locked', async () => {
    const base = temporaryDirectory();
    const [data, logs] = [path.join(base, 'a/data'), path.join(base, 'logs')];
    fs.mkdirSync(logs);
    const directory = await openDataDirectory(data, logs);
    expect(directory.snapshotDirectory).toBe(path.join(data, 'version-2'));
    expect(directory.logDirectory).toBe(path.join(logs, 'version-2'));
    await expect(openDataDirectory(path.join(base, 'b'), logs)).rejects.toThrow(/in use/);
    await directory.release();
    await (await openDataDirectory(data, logs)).release();
  });

  test('is created for its owner only, and keeps the mode of what exists', {
    tags: ['needs-posix'],
  }, async () => {
    const base = temporaryDirectory();
    fs.chmodSync(base, 0o755);
    await (await openDataDirectory(path.join(base, 'data'), base)).release();
    const modes = ['.', 'version-2', 'data', 'data/version-2'].map(
      (name) => fs.statSync(path.join(base, name)).mode & 0o777,
    );
    expect(modes).toEqual([0o755, 0o700, 0o700, 0o700]);
  });

  test.each(['myid', 'zoo.cfg', 'notes.txt', 'txlog/a', 'lost+found', 'version-2/old/log.1'])(
    'may contain %s and nothing else',
    async (name) => {
      const data = temporaryDirectory();
      put(data, name);
      await (await openDataDirectory(data, data)).release();
    },
  );

  test('may contain dataLogDir, or lie inside it', async () => {
    for (const [data, logs] of [
      ['.', 'txlog'],
      ['snapshots', '.'],
    ] as const) {
      const base = temporaryDirectory();
      for (const name of [data, logs]) fs.mkdirSync(path.join(base, name), { recursive: true });
      await (await openDataDirectory(path.join(base, data), path.join(base, logs))).release();
      expect(fs.readdirSync(path.join(base, logs))).toContain('version-2');
    }
  });

  test("may contain Apache's files", async () => {
    const data = temporaryDirectory();
    for (const name of ['version-2/log.1', 'version-2/snapshot.0', 'version-2/currentEpoch', 'other'])
      put(data, name);
    await (await openDataDirectory(data, data)).release();
  });
});

describe('a data directory that is refused without being changed', () => {
  async function expectRefusal(base: string, data: string, logs: string, message: RegExp): Promise<void> {
    const before = contentOf(base);
    await expect(openDataDirectory(data, logs)).rejects.toThrow(message);
    expect(contentOf(base)).toEqual(before);
  }

  test('is a file', async () => {
    const base = temporaryDirectory();
    put(base, 'file');
    const file = path.join(base, 'file');
    await expectRefusal(base, file, file, /file is a file, not a directory: specify another directory/);
  });

  test('contains logs where only snapshots belong, or the reverse', async () => {
    const base = temporaryDirectory();
    const [data, logs] = [path.join(base, 'data'), path.join(base, 'logs')];
    put(logs, 'version-2/snapshot.0');
    await expectRefusal(base, data, logs, /contains snapshots \(snapshot.0\): check dataDir and dataLogDir/);
    fs.rmSync(logs, { recursive: true });
    put(data, 'version-2/log.1');
    await expectRefusal(base, data, logs, /contains transaction logs \(log.1\): move them to/);
  });

  test('cannot be written to', { tags: ['needs-linux'] }, async () => {
    await expect(openDataDirectory('/proc/vivarium', '/proc/vivarium')).rejects.toThrow(
      /^cannot (make|write to) the directory \/proc.*/,
    );
  });
});

test('reports a full disk as such, with advice', { tags: ['needs-linux'] }, () => {
  // Writes to /dev/full always fail with ENOSPC.
  const error = ((): unknown => {
    try {
      fs.writeFileSync('/dev/full', 'x');
      return null;
    } catch (failure) {
      return failure;
    }
  })();
  expect(new DiskError('writeLog', '/data/log.1', error).message).toBe(
    'cannot write the transaction log /data/log.1: no space is left on the device: free some space (ENOSPC)',
  );
});
