// The upload, the plan and the export of a large tree repeat the same fields in every line, and never change once they
// are complete. So `NAME.jsonl` is then replaced by `NAME.jsonl.zst`, and its readers take whichever exists.
import { createReadStream, existsSync } from 'node:fs';
import { open, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { constants, createZstdCompress, createZstdDecompress } from 'node:zlib';
import { nullIfSystemError, rename, syncDirectory } from '@vivarium/platform';
import { reportProblem } from './data-file.ts';
import { type LineChunk, readOn, wholeLinesOf } from './whole-lines.ts';

export const PACKED = '.zst';
const PACKED_FROM_BYTES = 4_194_304;
/** Longer lines consist mostly of values, which take long to compress and may not shrink. */
const AVERAGE_LINE_BYTES_MAX = 2_048;
const CHUNK = 262_144;
const PARAMS = { [constants.ZSTD_c_compressionLevel]: 1, [constants.ZSTD_c_checksumFlag]: 1 };

/** Returns the paths of a file's compressed form, and of the draft that a crash during compression leaves. */
export function packedPathsOf(path: string): [packed: string, draft: string] {
  return [path + PACKED, `${path}${PACKED}.draft`];
}

/**
 * Compresses a complete file if it is large and its lines are short. After a disk error, it stays uncompressed.
 * @param lines the approximate number of its lines
 */
export async function packIfLarge(path: string, lines: number): Promise<void> {
  const size = (await stat(path).catch(nullIfSystemError))?.size ?? 0;
  if (size < PACKED_FROM_BYTES || size > lines * AVERAGE_LINE_BYTES_MAX) return;
  const [packed, draft] = packedPathsOf(path);
  try {
    await compress(path, draft);
    await rename(draft, packed);
    await syncDirectory(dirname(path));
    await rm(path);
  } catch (error) {
    nullIfSystemError(error);
    for (const each of [draft, packed]) await rm(each, { force: true }).catch(nullIfSystemError);
  }
}

async function compress(from: string, to: string): Promise<void> {
  await using file = await open(to, 'w', 0o600);
  const plain = createReadStream(from, { highWaterMark: CHUNK });
  const packed = pipeline(plain, createZstdCompress({ chunkSize: CHUNK, params: PARAMS }), () => undefined);
  for await (const chunk of packed) await file.appendFile(chunk);
  await file.datasync();
}

/** Returns the path under which a file is stored: its own, unless only the compressed file exists. */
export function storedPathOf(path: string): string {
  return !existsSync(path) && existsSync(path + PACKED) ? path + PACKED : path;
}

/** Reads the content of the file at a path from `storedPathOf`. */
export function streamStored(path: string): Readable {
  const stored = createReadStream(path, { highWaterMark: CHUNK });
  if (!path.endsWith(PACKED)) return stored;
  return pipeline(stored, createZstdDecompress({ chunkSize: CHUNK }), () => undefined);
}

/** Like `readOn`, for a path from `storedPathOf`. @throws FILE_DAMAGED if it cannot be decompressed */
export function readStored(path: string): AsyncGenerator<LineChunk> {
  return path.endsWith(PACKED) ? readPacked(path) : readOn(path);
}

async function* readPacked(path: string): AsyncGenerator<LineChunk> {
  try {
    yield* wholeLinesOf(streamStored(path));
  } catch (error) {
    const isCorrupt = /^Z(STD)?_/.test((error as NodeJS.ErrnoException).code ?? '');
    throw isCorrupt ? reportProblem(path, 'damaged').refusal : error;
  }
}
