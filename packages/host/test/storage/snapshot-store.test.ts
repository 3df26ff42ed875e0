// @module-tag needs-linux
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { Zxid } from '@vivarium/jute';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { DiskResult } from '../../src/storage/log-store.ts';
import { SnapshotStore } from '../../src/storage/snapshot-store.ts';
import { temporaryDirectory } from './storage-fixture.ts';

const CHUNK_BYTES = 64 * 1024;
const { O_DIRECT } = fs.constants;

/** Queues chunks of these sizes at once, all from one buffer. Returns what was sent, stored and reported last. */
async function store(sizes: readonly number[]) {
  const directory = temporaryDirectory();
  const reports: DiskResult[] = [];
  const snapshots = new SnapshotStore(directory, (report) => reports.push(report));
  const chunks = sizes.map((size) => randomBytes(size));
  const reused = new Uint8Array(CHUNK_BYTES);
  for (const [i, chunk] of chunks.entries()) {
    reused.set(chunk);
    const place = { first: i === 0, last: i === chunks.length - 1 };
    snapshots.execute({
      type: 'snapshotChunk',
      zxid: 7 as Zxid,
      bytes: reused.subarray(0, chunk.length),
      ...place,
    });
  }
  await snapshots.close();
  const files = fs.readdirSync(directory).map((name) => fs.readFileSync(path.join(directory, name), 'hex'));
  return { sent: Buffer.concat(chunks).toString('hex'), files, report: reports.at(-1) };
}

/** Lets `open` with O_DIRECT, or the writes to such a file, fail. Returns a function that counts the failures. */
function failDirect(call: 'open' | 'write', code: string): () => number {
  const { open } = fs.promises;
  const fail = vi.fn(() => Promise.reject(Object.assign(new Error(code), { code })));
  const spy = vi.spyOn(fs.promises, 'open').mockImplementation(async (file, flags, mode) => {
    if (typeof flags !== 'number' || (flags & O_DIRECT) === 0) return open(file, flags, mode);
    return call === 'open' ? fail() : Object.assign(await open(file, flags & ~O_DIRECT), { write: fail });
  });
  onTestFinished(() => spy.mockRestore());
  return () => fail.mock.calls.length;
}

describe('a stored snapshot', () => {
  test.each([
    ['whole blocks and a rest', [CHUNK_BYTES, CHUNK_BYTES, 100]],
    ['whole blocks and an empty last chunk', [CHUNK_BYTES, 4096, 0]],
    ['whole blocks that begin inside a block', [100, CHUNK_BYTES, 3996, CHUNK_BYTES]],
  ])('has all bytes of %s, although their buffer was reused', async (_, sizes) => {
    const { sent, files, report } = await store(sizes);
    expect(files).toEqual([sent]);
    expect(report).toEqual({ type: 'snapshotStored', zxid: 7, bytes: sent.length / 2 });
  });

  test.each(['open', 'write'] as const)(
    'goes through the page cache if %s refuses direct I/O',
    async (call) => {
      const failures = failDirect(call, 'EINVAL');
      const { sent, files } = await store([CHUNK_BYTES, CHUNK_BYTES, 100]);
      expect(files).toEqual([sent]);
      expect(failures()).toBe(1);
    },
  );

  test('fails and leaves no file if a direct write finds the disk full', async () => {
    failDirect('write', 'ENOSPC');
    const { files, report } = await store([CHUNK_BYTES, 100]);
    expect(files).toEqual([]);
    expect(report).toMatchObject({ type: 'snapshotFailed', isFull: true });
  });
});
