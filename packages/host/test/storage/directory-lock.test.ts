// @module-tag needs-posix
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { DirectoryLock, LOCK_NAME } from '../../src/storage/directory-lock.ts';
import { temporaryDirectory } from './storage-fixture.ts';

/**
 * Returns a script that acquires the directory lock and then runs the code in `announce`. The script is plain
 * JavaScript, so that another process or thread can run it.
 */
function holder(directory: string, announce: string): string {
  const file = JSON.stringify(path.join(directory, LOCK_NAME));
  return `require('node:net').createServer(() => {}).listen(${file}, () => { ${announce} })`;
}

test('a second process learns who has locked the directory, until the lock is released', async () => {
  const directory = temporaryDirectory();
  const first = await DirectoryLock.acquire(directory);
  await expect(DirectoryLock.acquire(directory)).rejects.toThrow(
    `${directory} is in use by another running server`,
  );
  await first.release();
  expect(fs.readdirSync(directory)).toEqual([]);
  const second = await DirectoryLock.acquire(directory);
  await second.release();
});

test('ignores the lock of a killed process, but not that of a paused one', async () => {
  const directory = temporaryDirectory();
  const child = spawn(process.execPath, ['-e', holder(directory, 'console.log(1)')], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(child.stdout, 'data');
  child.kill('SIGSTOP');
  await expect(DirectoryLock.acquire(directory)).rejects.toThrow(/in use/);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(fs.readdirSync(directory)).toEqual([LOCK_NAME]);
  const lock = await DirectoryLock.acquire(directory);
  await lock.release();
});

test('ignores the lock of a terminated thread', async () => {
  const directory = temporaryDirectory();
  const announce = `require('node:worker_threads').parentPort.postMessage(1)`;
  const worker = new Worker(holder(directory, announce), { eval: true });
  await once(worker, 'message');
  await expect(DirectoryLock.acquire(directory)).rejects.toThrow(/in use/);
  await worker.terminate();
  const lock = await DirectoryLock.acquire(directory);
  await lock.release();
});

test('lets exactly one of many processes take over a stale lock', async () => {
  const directory = temporaryDirectory();
  const child = spawn(process.execPath, ['-e', holder(directory, 'process.kill(process.pid, 9)')]);
  await once(child, 'exit');
  const results = await Promise.allSettled(
    Array.from({ length: 12 }, () => DirectoryLock.acquire(directory)),
  );
  const won = results.filter((result) => result.status === 'fulfilled');
  expect(won).toHaveLength(1);
  for (const result of results)
    if (result.status === 'rejected') expect(result.reason.message).toMatch(/in use/);
  await won[0]?.value.release();
  expect(fs.readdirSync(directory)).toEqual([]);
});

test('locks a directory whose path is longer than a socket address may be', async () => {
  const directory = path.join(temporaryDirectory(), 'd'.repeat(120), 'e'.repeat(120));
  fs.mkdirSync(directory, { recursive: true });
  const lock = await DirectoryLock.acquire(directory);
  await expect(DirectoryLock.acquire(directory)).rejects.toThrow(/in use/);
  await lock.release();
});
