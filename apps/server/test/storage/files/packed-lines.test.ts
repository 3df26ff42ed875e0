import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { packIfLarge, readStored, storedPathOf } from '../../../src/storage/files/packed-lines.ts';

const LINES = 20_000;
// One line is longer than a chunk.
const TEXT = Array.from({ length: LINES }, (_, n) => `${'配置'.repeat(n === 7 ? 100_000 : 35)}${n}\n`).join(
  '',
);

let dir: string;
let path: string;

beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-packed-'));
  path = join(dir, 'steps.jsonl');
  await writeFile(path, TEXT);
});
afterEach(() => rm(dir, { recursive: true }));

const chunksOf = (): Promise<string[]> =>
  Array.fromAsync(readStored(storedPathOf(path)), ({ bytes }) => bytes.toString());

it('reads a compressed file in chunks of whole lines', async () => {
  await packIfLarge(path, LINES);
  expect(await readdir(dir)).toEqual(['steps.jsonl.zst']);
  const chunks = await chunksOf();
  expect([chunks.join('') === TEXT, chunks.every((chunk) => chunk.endsWith('\n'))]).toEqual([true, true]);
});

it('leaves a file of large values as it is', async () => {
  await packIfLarge(path, 10);
  expect(await readdir(dir)).toEqual(['steps.jsonl']);
});

it('keeps the file if its compressed form cannot be written', async () => {
  await mkdir(`${path}.zst.draft`);
  await packIfLarge(path, LINES);
  expect([storedPathOf(path), (await chunksOf()).join('') === TEXT]).toEqual([path, true]);
});

it('refuses a compressed file that was cut or changed', async () => {
  await packIfLarge(path, LINES);
  const packed = await readFile(`${path}.zst`);
  const middle = packed.length >> 1;
  for (const damaged of [
    packed.subarray(0, -1),
    packed.subarray(0, middle),
    packed.with(middle, ~(packed[middle] ?? 0)),
  ]) {
    await writeFile(`${path}.zst`, damaged);
    await expect(chunksOf()).rejects.toMatchObject({ fault: { code: 'FILE_DAMAGED' } });
  }
});
