// @module-tag ci
import type { ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startDashboard } from '../../../src/main/start-dashboard.ts';
import { FolderLock, LOCK_FILE } from '../../../src/storage/state/folder-lock.ts';
import { startBuilt } from '../../dashboard-process.ts';

let dataDir: string;
const children: ChildProcess[] = [];

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'vivarium-lock-'));
});
afterEach(async () => {
  for (const child of children.splice(0)) await kill(child);
  await rm(dataDir, { recursive: true, force: true });
});

async function startExternal(...options: readonly string[]): Promise<[ChildProcess, string]> {
  const [child, url] = await startBuilt(dataDir, ...options);
  children.push(child);
  return [child, new URL(url).origin];
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = once(child, 'exit');
  child.kill('SIGKILL');
  await ended;
}

/**
 * Returns a hash of each file in `folder`. Skips the files that a running dashboard keeps changing: its log, its
 * history, events, findings and metrics, the end of its audit log and its members' data (`version-2`).
 */
async function filesIn(folder: string): Promise<Record<string, string>> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  const changing = /(vivarium\.log|events\.jsonl|\.ring)$|version-2|history|chain-end|findings\.json/;
  const steady = files.filter((file) => !changing.test(file)).sort();
  const hashes = steady.map(async (file) => [
    file,
    createHash('sha256')
      .update(await readFile(file))
      .digest('hex'),
  ]);
  return Object.fromEntries(await Promise.all(hashes));
}

describe('second dashboard on a data folder', () => {
  it('is refused with the process and address of the first, and changes no file', async () => {
    const [{ pid }, url] = await startExternal('--members', '1', '--no-demo');
    const before = await filesIn(dataDir);
    expect(Object.keys(before)).toContain(join(dataDir, 'ensemble.json'));
    const inUse = `${dataDir} is in use by process ${pid}, whose dashboard is at ${url}.`;
    for (const options of [{}, { connect: '127.0.0.1:1' }])
      await expect(startDashboard({ port: 0, dataDir, ...options })).rejects.toThrow(inUse);
    expect(await filesIn(dataDir)).toEqual(before);
  });

  it('is refused beside a dashboard for servers that run elsewhere', async () => {
    const options = { port: 0, dataDir, connect: '127.0.0.1:1', print: () => undefined };
    const first = await startDashboard(options);
    const before = await filesIn(dataDir);
    await expect(startDashboard({ port: 0, dataDir })).rejects.toThrow(`in use by process ${process.pid}`);
    expect(await filesIn(dataDir)).toEqual(before);
    await first.close();
    await (await startDashboard(options)).close();
    expect(await readdir(dataDir)).not.toContain(LOCK_FILE);
  });

  it('starts after the first one was killed', async () => {
    const [first] = await startExternal('--connect', '127.0.0.1:1');
    await kill(first);
    expect(await readdir(dataDir)).toContain(LOCK_FILE);
    const options = { port: 0, dataDir, connect: '127.0.0.1:1', print: () => undefined };
    await (await startDashboard(options)).close();
  });
});

describe('lock of a data folder', () => {
  const file = (): string => join(dataDir, LOCK_FILE);
  /** Time after which an untouched lock file counts as stale, ms. Short, because no process refreshes these files. */
  const SILENT_MS = 200;

  /** Writes a lock file that nobody holds. It describes this process, except for the fields in `change`. */
  async function leave(change: object): Promise<void> {
    const lock = await FolderLock.acquire(dataDir);
    const holder = JSON.parse(await readFile(file(), 'utf8'));
    await lock.release();
    await writeFile(file(), JSON.stringify({ ...holder, ...change }));
  }

  it.each([
    ['a process whose id another one has now', { start: '1' }],
    ['the machine before its restart', { space: 'an earlier start' }],
    ['a process in another container that has ended', { space: 'another container', pid: 1 }],
  ])('is replaced if it was left by %s', async (_case, change) => {
    await leave(change);
    await (await FolderLock.acquire(dataDir, SILENT_MS)).release();
  });

  it('is replaced if a crash cut its file off', async () => {
    await writeFile(file(), '{"version":1,"pi');
    await (await FolderLock.acquire(dataDir, SILENT_MS)).release();
  });

  it('is respected if its process is not visible, for example in another container', async () => {
    const lock = await FolderLock.acquire(dataDir);
    const holder = JSON.parse(await readFile(file(), 'utf8'));
    await writeFile(file(), JSON.stringify({ ...holder, space: 'another container' }));
    await expect(FolderLock.acquire(dataDir)).rejects.toThrow('in use by process');
    await lock.release();
  });

  it('is acquired by exactly one of several processes that find a dead lock', async () => {
    await leave({ start: '1' });
    const taken = await Promise.allSettled(Array.from({ length: 8 }, () => FolderLock.acquire(dataDir)));
    const locks = taken.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
    expect(locks).toHaveLength(1);
    await locks[0]?.release();
    expect(await readdir(dataDir)).toEqual([]);
  });
});
