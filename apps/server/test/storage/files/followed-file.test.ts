import { appendFileSync, mkdtempSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { FollowedFile } from '../../../src/storage/files/followed-file.ts';

let folder: string;
let path: string;
let file: FollowedFile;
let text: string;
let faults: (string | null)[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'followed-'));
  path = join(folder, 'audit.log');
  text = '';
  faults = [];
});
afterEach(async () => {
  await file.close();
  rmSync(folder, { recursive: true });
});

function follow(tailBytes = 1_000): void {
  const onText = (lines: string): void => {
    text += lines;
  };
  const onFault = (cause: string | null): void => void faults.push(cause);
  file = new FollowedFile({ path, tailBytes, onText, onFault, pollMs: 5 });
}

const hasRead = (expected: string): Promise<void> => expect.poll(() => text).toBe(expected);

it('reads only the end of a large file, then each complete line that is appended', async () => {
  writeFileSync(path, `${'x'.repeat(5_000)}\nlast\n`);
  follow(16);
  const end = `${'x'.repeat(10)}\nlast\n`;
  await hasRead(end);
  appendFileSync(path, 'ne');
  appendFileSync(path, 'w\nunfinished');
  await hasRead(`${end}new\n`);
});

it('reads a rotated file to its end before the next one', async () => {
  writeFileSync(path, 'one\n');
  follow();
  await hasRead('one\n');
  appendFileSync(path, 'two\n');
  renameSync(path, `${path}.1`);
  appendFileSync(`${path}.1`, 'three\n');
  writeFileSync(path, 'four\n');
  await hasRead('one\ntwo\nthree\nfour\n');
});

it('starts again at the beginning of a file that was emptied', async () => {
  writeFileSync(path, 'one\ntwo\n');
  follow();
  await hasRead('one\ntwo\n');
  truncateSync(path);
  appendFileSync(path, 'new\n');
  await hasRead('one\ntwo\nnew\n');
});

it('reports a missing file once, and reads it as soon as it exists', async () => {
  follow();
  await expect.poll(() => faults).toHaveLength(1);
  writeFileSync(path, 'one\n');
  await hasRead('one\n');
  await expect.poll(() => faults).toEqual([expect.stringContaining('ENOENT'), null]);
});
