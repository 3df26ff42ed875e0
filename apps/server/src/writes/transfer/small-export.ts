import { readFile, stat } from 'node:fs/promises';
import type { UploadChoice } from './parsed-node.ts';
import { isVivariumLine } from './vivarium-lines.ts';

const BYTES_MAX = 8_388_608;
/** Parsed JSON can take many times the space of its text. */
const LINE_BYTES_MAX = 262_144;
/** Each slash of a path can imply a znode. */
const SLASHES_MAX = 100_000;
const START = '{"format":"vivarium-znodes"';
const NEWLINE = 0x0a;
const SLASH = 0x2f;

/** Whether a file is one of Vivarium's exports, and so small that reading it can neither fill the heap nor take long. */
export async function isSmallExport(path: string, { format, packed }: UploadChoice): Promise<boolean> {
  if (format !== undefined || packed !== undefined || (await stat(path)).size > BYTES_MAX) return false;
  const bytes = await readFile(path);
  if (bytes.toString('latin1', 0, START.length) !== START || bytes.includes('\r')) return false;
  for (let from = 0; from < bytes.length;) {
    const end = bytes.indexOf(NEWLINE, from);
    if (end < 0 || end - from > LINE_BYTES_MAX) return false;
    from = end + 1;
  }
  let slashes = 0;
  // JSON can also write a slash as an escape.
  for (const mark of [SLASH, '\\u002'])
    for (let at = bytes.indexOf(mark); at >= 0 && slashes <= SLASHES_MAX; at = bytes.indexOf(mark, at + 1))
      slashes += 1;
  return slashes <= SLASHES_MAX && isVivariumLine(bytes.toString('utf8', 0, bytes.indexOf(NEWLINE)));
}
