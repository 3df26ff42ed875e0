import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { UPLOAD_BYTES_MAX } from '@vivarium/contract';
import { hasCode, TextFileDecoder } from '@vivarium/platform';
import { badUpload, tooLarge } from '../../base/faults.ts';
import { fromLegacy, type LegacyEncoding, NotUtf8 } from './legacy-encoding.ts';

const GZIP = Buffer.from([0x1f, 0x8b]);
const CR = 0x0d;
const LF = 0x0a;
const CHUNK = 262_144;

/**
 * Reads an uploaded file and yields its text: unpacked, as UTF-8 without a byte-order mark, with `\n` at line ends.
 *
 * @param encoding null for UTF-8 and UTF-16
 * @throws TOO_LARGE if the unpacked text is too large
 * @throws NotUtf8; BAD_UPLOAD of the kind BINARY, TAR, NOT_UTF16 or GZIP (cannot be unpacked)
 */
export async function* cleanText(path: string, encoding: LegacyEncoding | null): AsyncGenerator<Buffer> {
  await using file = await open(path, 'r');
  const start = Buffer.alloc(4);
  await file.read(start, 0, 4, 0);
  const raw = file.createReadStream({ start: 0, highWaterMark: CHUNK, autoClose: false });
  const isPacked = start.subarray(0, 2).equals(GZIP);
  const bytes = isPacked ? unpacked(pipeline(raw, createGunzip(), () => undefined)) : raw;
  yield* unixLines(encoding === null ? utf8(bytes) : fromLegacy(bytes, encoding));
}

async function* unpacked(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = 0;
  try {
    for await (const chunk of chunks) {
      bytes += chunk.length;
      if (bytes > UPLOAD_BYTES_MAX) break;
      yield chunk;
    }
  } catch (error) {
    if (!hasCode(error, 'Z_DATA_ERROR', 'Z_BUF_ERROR')) throw error;
    throw badUpload('GZIP');
  }
  if (bytes > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
}

async function* utf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let chunk: Buffer = Buffer.alloc(0);
  const decoder = new TextFileDecoder(({ problem, line }) => {
    if (problem === 'utf-8') throw new NotUtf8(line, chunk);
    if (problem === 'utf-16') throw badUpload('NOT_UTF16', { line });
    throw badUpload(isTar(chunk) ? 'TAR' : 'BINARY');
  });
  for await (chunk of chunks) yield decoder.write(chunk);
  yield decoder.end();
}

/** The first header of a tar archive pads its name with zero bytes, and has `ustar` at offset 257. */
function isTar(start: Buffer): boolean {
  return start.toString('latin1', 257, 262) === 'ustar' && start.subarray(0, 257).includes(0);
}

/** Converts the line ends of Windows and old Macs to `\n`. */
async function* unixLines(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let endsInCr = false;
  for await (const chunk of chunks) {
    if (chunk.length === 0) continue;
    const hadCr = endsInCr;
    endsInCr = chunk.at(-1) === CR;
    if (!hadCr && !chunk.includes(CR)) {
      yield chunk;
      continue;
    }
    const clean = Buffer.allocUnsafe(chunk.length);
    let length = 0;
    for (let index = 0; index < chunk.length; index += 1) {
      const byte = chunk[index] as number;
      const before = index === 0 ? hadCr : chunk[index - 1] === CR;
      if (byte === LF && before) continue;
      clean[length] = byte === CR ? LF : byte;
      length += 1;
    }
    yield clean.subarray(0, length);
  }
}
