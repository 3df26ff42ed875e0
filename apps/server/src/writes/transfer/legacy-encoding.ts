import { isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';
import type { UploadResult } from '@vivarium/contract';
import { type Bytes, decode } from '@vivarium/values';
import { badUpload, FaultError } from '../../base/faults.ts';

export type LegacyEncoding = NonNullable<UploadResult['encoding']>['name'];

/** GB 18030 is a superset of GBK. */
const LABELS: Readonly<Record<LegacyEncoding, string>> = { gbk: 'gb18030', latin1: 'windows-1252' };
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
    super(badUpload('ENCODING', { line, values: [likely] }).fault);
    this.likely = likely;
  }
}

/**
 * Converts text to UTF-8.
 * @throws BAD_UPLOAD of the kind NOT_GBK
 */
export async function* fromLegacy(
  chunks: AsyncIterable<Buffer>,
  name: LegacyEncoding,
): AsyncGenerator<Buffer> {
  const decoder = new TextDecoder(LABELS[name]);
  let line = 1;
  const checked = (text: string): Buffer => {
    const bad = text.indexOf('\ufffd');
    line += (bad < 0 ? text : text.slice(0, bad)).split('\n').length - 1;
    if (bad >= 0) throw badUpload('NOT_GBK', { line });
    return Buffer.from(text);
  };
  // Without `stream`, some versions of Node.js decode the bytes 0x80 to 0x9f of Windows-1252 as control codes.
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
