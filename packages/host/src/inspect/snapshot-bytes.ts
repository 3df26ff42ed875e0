import { createReadStream } from 'node:fs';
import { constants, crc32, createInflateRaw } from 'node:zlib';
import { i32At, SnappyUnpacker, SnapshotError, type SnapshotPacking } from '@vivarium/engine';
import { FileWindow } from './file-window.ts';
import type { ScannedFile, ScanOptions } from './scan-types.ts';

const CHUNK_BYTES = 1024 * 1024;
const GZIP_MAGIC = [0x1f, 0x8b];
const SNAPPY_MAGIC = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00];
/** snappy-java throws an Error, which no fallback catches, for a longer block. */
const SNAPPY_BLOCK_MAX = 512 * 1024 * 1024;
const PLAIN_END = [0, 0, 0, 1, 0x2f];
const PLAIN_BYTES_MIN = 10;

/** Thrown where Java's decompression throws anything but an EOFException. */
export class PackingError extends Error {
  readonly isFatal: boolean;

  constructor(isFatal = false) {
    super('the compressed stream is corrupt');
    this.isFatal = isFatal;
  }
}

function packingOf({ name }: ScannedFile): SnapshotPacking {
  if (/\.gz$/i.test(name)) return 'gzip';
  return /\.snappy$/i.test(name) ? 'snappy' : 'plain';
}

function bytesAt(file: string, offset: number): Promise<Buffer> {
  return FileWindow.over(file, async (window) => {
    await window.load(offset, 0);
    return Buffer.from(window.bytes.buffer, 0, window.bytes.length);
  });
}

/** Whether Apache tries to load this snapshot. Source: its SnapStream.isValidSnapshot. */
export async function isCandidate(file: ScannedFile): Promise<boolean> {
  const packing = packingOf(file);
  if (packing === 'plain' && file.bytes < PLAIN_BYTES_MIN) return false;
  const expected = { plain: PLAIN_END, gzip: GZIP_MAGIC, snappy: SNAPPY_MAGIC }[packing];
  const found = await bytesAt(file.path, packing === 'plain' ? file.bytes - PLAIN_END.length : 0);
  return expected.every((byte, at) => found[at] === byte);
}

/**
 * Yields the unpacked content up to the first damage, and throws only if more is asked for. Java's streams do the same,
 * so Apache loads a snapshot whose damage lies behind the last byte that it needs.
 */
export function unpackedChunks(file: ScannedFile, onRead: ScanOptions['onRead']): AsyncGenerator<Uint8Array> {
  return { plain, gzip, snappy }[packingOf(file)](file.path, onRead);
}

async function* plain(file: string, onRead: ScanOptions['onRead']): AsyncGenerator<Uint8Array> {
  for await (const chunk of createReadStream(file, { highWaterMark: CHUNK_BYTES })) {
    onRead((chunk as Buffer).length);
    yield chunk as Buffer;
  }
}

/** Returns the size of a gzip header. Java ignores the reserved flags, which zlib refuses. */
function gzipHeaderBytes(head: Buffer): number {
  const flags = head[3] ?? 0;
  if (head.length < 10 || head[2] !== 8) throw new PackingError();
  let at = 10;
  if (flags & 4) at += 2 + (head[at] ?? 0) + 256 * (head[at + 1] ?? 0);
  for (const text of [8, 16]) if (flags & text) at = head.indexOf(0, at) + 1 || head.length;
  if (!(flags & 2)) return at;
  if (at + 2 > head.length || head.readUInt16LE(at) !== (crc32(head.subarray(0, at)) & 0xffff))
    throw new PackingError();
  return at + 2;
}

async function* gzip(file: string, onRead: ScanOptions['onRead']): AsyncGenerator<Uint8Array> {
  const start = gzipHeaderBytes(await bytesAt(file, 0));
  const source = createReadStream(file, { start });
  const inflater = createInflateRaw({ chunkSize: CHUNK_BYTES / 4, finishFlush: constants.Z_SYNC_FLUSH });
  source.once('error', (error) => inflater.destroy(error));
  let [sum, size, reported] = [0, 0, 0];
  try {
    for await (const chunk of source.pipe(inflater)) {
      onRead(inflater.bytesWritten - reported);
      [sum, size, reported] = [crc32(chunk, sum), size + chunk.length, inflater.bytesWritten];
      yield chunk as Buffer;
    }
  } catch (error) {
    throw String((error as NodeJS.ErrnoException).code).startsWith('Z_') ? new PackingError() : error;
  } finally {
    source.destroy();
  }
  const trailer = await bytesAt(file, start + inflater.bytesWritten);
  const differs = (at: number, value: number): boolean =>
    trailer.length >= at + 4 && trailer.readUInt32LE(at) !== value % 2 ** 32;
  if (differs(0, sum) || differs(4, size)) throw new PackingError();
}

async function* snappy(file: string, onRead: ScanOptions['onRead']): AsyncGenerator<Uint8Array> {
  const version = (await bytesAt(file, SNAPPY_MAGIC.length)).subarray(0, 4);
  if (i32At(version, 0) < 1) throw new PackingError();
  const blocks: Uint8Array[] = [];
  const unpacker = new SnappyUnpacker((block) => blocks.push(block));
  try {
    for await (const chunk of plain(file, onRead)) {
      unpacker.push(chunk);
      yield* blocks.splice(0);
    }
    unpacker.finish();
  } catch (error) {
    if (!(error instanceof SnapshotError)) throw error;
    yield* blocks;
    const rest = await bytesAt(file, error.offset);
    if (rest.length < 4) return;
    const length = i32At(rest, 0);
    throw new PackingError(error.offset > 0 && (length < 0 || length > SNAPPY_BLOCK_MAX));
  }
}
