import { isUtf8 } from 'node:buffer';
import { open } from 'node:fs/promises';
import { pipeline } from 'node:stream';
import { TextDecoder } from 'node:util';
import { createGunzip } from 'node:zlib';
import { UPLOAD_BYTES_MAX } from '@vivarium/contract';
import { hasCode } from '@vivarium/platform';
import { apiError, tooLarge } from '../../base/faults.ts';
import { fromLegacy, type LegacyEncoding, NotUtf8 } from './legacy-encoding.ts';

const GZIP = Buffer.from([0x1f, 0x8b]);
const CR = 0x0d;
const LF = 0x0a;
const CHUNK = 262_144;
/** Largest size of an incomplete UTF-8 character at the end of a chunk, bytes. */
const CUT_BYTES_MAX = 3;

/**
 * Reads an uploaded file and yields its text: unpacked, as UTF-8 without a byte-order mark, with `\n` at line ends.
 *
 * @param encoding null for UTF-8 and UTF-16
 * @throws TOO_LARGE if the unpacked text is too large
 * @throws NotUtf8; BAD_UPLOAD with `about` set to `BINARY` or `GZIP` (cannot be unpacked)
 */
export async function* cleanText(path: string, encoding: LegacyEncoding | null): AsyncGenerator<Buffer> {
  const file = await open(path, 'r');
  try {
    const start = Buffer.alloc(4);
    await file.read(start, 0, 4, 0);
    const raw = file.createReadStream({ start: 0, highWaterMark: CHUNK, autoClose: false });
    const isPacked = start.subarray(0, 2).equals(GZIP);
    const bytes = isPacked ? unpacked(pipeline(raw, createGunzip(), () => undefined)) : raw;
    yield* unixLines(encoding === null ? utf8(bytes) : fromLegacy(bytes, encoding));
  } finally {
    await file.close();
  }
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
    throw apiError('BAD_UPLOAD', { about: 'GZIP' });
  }
  if (bytes > UPLOAD_BYTES_MAX) throw tooLarge('UPLOAD');
}

async function* utf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let rest: Buffer = Buffer.alloc(0);
  let line = 1;
  let wide: TextDecoder | null | undefined;
  for await (const chunk of chunks) {
    let bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    rest = Buffer.alloc(0);
    if (wide === undefined) {
      if (bytes.length < 4) {
        rest = bytes;
        continue;
      }
      if (isTar(bytes)) throw apiError('BAD_UPLOAD', { about: 'TAR' });
      wide = wideDecoder(bytes);
      if (wide === null && bytes.readUIntBE(0, 3) === 0xefbbbf) bytes = bytes.subarray(3);
    }
    if (wide !== null) {
      yield Buffer.from(wide.decode(bytes, { stream: true }));
      continue;
    }
    const end = wholeCharacters(bytes);
    rest = Buffer.from(bytes.subarray(end));
    const whole = bytes.subarray(0, end);
    if (!isUtf8(whole))
      throw whole.includes(0)
        ? apiError('BAD_UPLOAD', { about: 'BINARY' })
        : new NotUtf8(line + badLine(whole), bytes);
    line += count(whole, LF);
    yield whole;
  }
  if (wide) yield Buffer.from(wide.decode());
  else if (!isUtf8(rest)) throw new NotUtf8(line, rest);
  else if (rest.length > 0) yield rest;
}

/** The first header of a tar archive pads its name with zero bytes, and has `ustar` at offset 257. */
function isTar(start: Buffer): boolean {
  return start.toString('latin1', 257, 262) === 'ustar' && start.subarray(0, 257).includes(0);
}

/**
 * Returns a decoder if the bytes begin UTF-16 text; otherwise null. UTF-16 is recognized by its byte-order mark, or by
 * a zero byte in each of the first two characters.
 */
function wideDecoder([a, b, c, d]: Buffer): TextDecoder | null {
  if ((a === 0xff && b === 0xfe) || (a !== 0 && b === 0 && c !== 0 && d === 0))
    return new TextDecoder('utf-16le');
  if ((a === 0xfe && b === 0xff) || (a === 0 && b !== 0 && c === 0 && d !== 0))
    return new TextDecoder('utf-16be');
  return null;
}

/** Returns the length of a chunk in bytes, excluding an incomplete UTF-8 character at its end. */
function wholeCharacters(bytes: Buffer): number {
  for (let back = 1; back <= Math.min(CUT_BYTES_MAX, bytes.length); back += 1) {
    const byte = bytes[bytes.length - back] as number;
    if ((byte & 0xc0) === 0x80) continue;
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : byte >= 0xc0 ? 2 : 1;
    return length > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}

/** Returns the first line that is not UTF-8, counted from 0. */
function badLine(bytes: Buffer): number {
  let line = 0;
  for (let from = 0; from < bytes.length; line += 1) {
    const end = bytes.indexOf(LF, from);
    const to = end === -1 ? bytes.length : end + 1;
    if (!isUtf8(bytes.subarray(from, to))) return line;
    from = to;
  }
  return line;
}

function count(bytes: Buffer, wanted: number): number {
  let n = 0;
  for (let index = bytes.indexOf(wanted); index !== -1; index = bytes.indexOf(wanted, index + 1)) n += 1;
  return n;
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
