import { isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';
import type { UploadResult } from '@vivarium/contract';
import { type Bytes, decode } from '@vivarium/values';
import { apiError, FaultError } from '../../base/faults.ts';

export type LegacyEncoding = NonNullable<UploadResult['encoding']>['name'];

/** The characters of Windows-1252 for the bytes 0x80 to 0x9f. Some versions of Node.js decode them as control codes. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';
/** Number of characters that a sample has on each side of the first one that is not ASCII. */
const SAMPLE_SIDE = 40;

/** Refusal of a file that is neither UTF-8 nor UTF-16. Its `about` is `ENCODING`, the line and the likely encoding. */
export class NotUtf8 extends FaultError {
  readonly likely: LegacyEncoding;

  /** @param bytes a part of the file with the first invalid line */
  constructor(line: number, bytes: Buffer) {
    // The part may end inside a character.
    const lines = bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
    const likely =
      decode(Uint8Array.from(isUtf8(lines) ? bytes : lines) as Bytes).steps[0] === 'gbk' ? 'gbk' : 'latin1';
    super(apiError('BAD_UPLOAD', { about: `ENCODING ${line} ${likely}` }).fault);
    this.likely = likely;
  }
}

/**
 * Converts text to UTF-8.
 * @throws BAD_UPLOAD with `about` set to `NOT_GBK <line>`
 */
export async function* fromLegacy(
  chunks: AsyncIterable<Buffer>,
  name: LegacyEncoding,
): AsyncGenerator<Buffer> {
  if (name === 'latin1') {
    const mapped = (code: string): string => WINDOWS_1252.charAt(code.charCodeAt(0) - 0x80);
    for await (const chunk of chunks)
      yield Buffer.from(chunk.toString('latin1').replace(/[\x80-\x9f]/g, mapped));
    return;
  }
  // GB 18030 is a superset of GBK.
  const decoder = new TextDecoder('gb18030');
  let line = 1;
  const checked = (text: string): Buffer => {
    const bad = text.indexOf('\ufffd');
    line += (bad < 0 ? text : text.slice(0, bad)).split('\n').length - 1;
    if (bad >= 0) throw apiError('BAD_UPLOAD', { about: `NOT_GBK ${line}` });
    return Buffer.from(text);
  };
  for await (const chunk of chunks) yield checked(decoder.decode(chunk, { stream: true }));
  yield checked(decoder.decode());
}

/** Returns the part of a line around the first character that is not ASCII; null if there is none. */
export function sampleOf(text: string): string | null {
  const at = text.search(/\P{ASCII}/u);
  if (at < 0) return null;
  const before = text
    .slice(Math.max(0, at - SAMPLE_SIDE), at)
    .split('\n')
    .at(-1);
  return `${before}${text.slice(at, at + SAMPLE_SIDE).split('\n', 1)[0]}`.trim();
}
