import { type FileHandle, open } from 'node:fs/promises';
import { nullIfSystemError } from '@vivarium/platform';

const CHUNK = 262_144;
/**
 * Maximum line length, bytes. No record or znode needs a longer line. A longer line means that the file is damaged, for
 * example by the zeros that a power loss can leave.
 */
const LINE_BYTES_MAX = 134_217_728;
const NEWLINE = 0x0a;

/** Complete lines of a file. */
export interface LineChunk {
  readonly from: number;
  readonly bytes: Buffer;
}

/**
 * Reads a file from an offset to its end in chunks of complete lines. The last line may lack its line feed.
 */
export function readOn(path: string, from = 0): AsyncGenerator<LineChunk> {
  return wholeLinesOf(chunksOf(path, from), from);
}

async function* chunksOf(path: string, from: number): AsyncGenerator<Buffer> {
  await using file = await open(path, 'r');
  for (let at = from; ;) {
    const chunk = await readAt(file, at, CHUNK);
    if (chunk.length === 0) return;
    yield chunk;
    at += chunk.length;
  }
}

/** Regroups bytes into chunks of complete lines. `from` is the offset of the first byte. */
export async function* wholeLinesOf(chunks: AsyncIterable<Buffer>, from = 0): AsyncGenerator<LineChunk> {
  let rest: Buffer[] = [];
  let restBytes = 0;
  let at = from;
  for await (const chunk of chunks) {
    const end = chunk.lastIndexOf(NEWLINE) + 1;
    if (end === 0) {
      restBytes += chunk.length;
      if (restBytes <= LINE_BYTES_MAX) rest.push(chunk);
    } else {
      yield { from: at - restBytes, bytes: Buffer.concat([...rest, chunk.subarray(0, end)]) };
      rest = [chunk.subarray(end)];
      restBytes = chunk.length - end;
    }
    at += chunk.length;
  }
  if (restBytes > 0) yield { from: at - restBytes, bytes: Buffer.concat(rest) };
}

/** Reads a file backwards from an offset, or from its end, in chunks of complete lines. */
export async function* readBack(path: string, end?: number): AsyncGenerator<LineChunk> {
  await using file = await open(path, 'r');
  let at = end ?? (await file.stat()).size;
  let rest: Buffer[] = [];
  let restBytes = 0;
  while (at > 0) {
    const from = Math.max(0, at - CHUNK);
    const chunk = await readAt(file, from, at - from);
    at = from;
    // The bytes before the chunk's first line feed belong to a line that starts in an earlier chunk.
    const start = from === 0 ? 0 : chunk.indexOf(NEWLINE) + 1;
    if (from > 0 && start === 0) {
      restBytes += chunk.length;
      if (restBytes <= LINE_BYTES_MAX) rest.unshift(chunk);
      continue;
    }
    yield { from: from + start, bytes: Buffer.concat([chunk.subarray(start), ...rest]) };
    rest = [chunk.subarray(0, start)];
    restBytes = start;
  }
}

/** Whether a file is empty or ends inside a line. False if it cannot be opened: its reader reports that. */
export async function endsEarly(path: string): Promise<boolean> {
  await using file = await open(path, 'r').catch(nullIfSystemError);
  if (file === null) return false;
  const stats = await file.stat();
  return stats.isFile() && (stats.size === 0 || (await readAt(file, stats.size - 1, 1))[0] !== NEWLINE);
}

async function readAt(file: FileHandle, from: number, length: number): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe(length);
  const { bytesRead } = await file.read(buffer, 0, length, from);
  return buffer.subarray(0, bytesRead);
}
