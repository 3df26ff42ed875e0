import { type Decoded, decode } from './chain.ts';
import { utf8 } from './charsets.ts';
import { isZlib } from './deflate.ts';
import { FORMATS, type Format, guessFormat } from './formats.ts';
import { bytesOfHex, hexOf } from './hex.ts';
import { type Bytes, isSame } from './layer.ts';
import { lackedCharacter, STEPS, type Step } from './steps.ts';
import type { Problem } from './text/problem.ts';

/** Decoding steps and a format, with commas between them, such as `base64,gzip,json`. */
export type View = string;

/** A value as the page shows it. */
export interface Opened extends Decoded {
  readonly format: Format;
  /** The steps and the format, none of them left to detection. */
  readonly view: View;
  /** Whether the format was detected. JSON is then known to be valid. */
  readonly isDetected: boolean;
}

export const viewOf = (steps: readonly Step[], format?: Format): View =>
  [...steps, ...(format ? [format] : [])].join();

export function stepsOf(view: View): Step[] {
  return view.split(',').flatMap((name) => STEPS.filter((step) => step === name));
}

/** Decodes a value. If `view` names no format, the steps behind its own and the format are detected. */
export function openValue(stored: Bytes, view: View = ''): Opened {
  const chosen = FORMATS.find((each) => view.split(',').includes(each));
  // In saved links, `gzip` alone also stands for zlib.
  const steps = stepsOf(view === 'gzip' && isZlib(stored) ? 'zlib' : view);
  const decoded = decode(stored, steps, chosen === undefined);
  const isMessage = decoded.steps.at(-1) === 'hbase' && decoded.content.length === 0;
  const format = chosen ?? (isMessage ? 'protobuf' : guessFormat(decoded.content));
  return { ...decoded, format, view: viewOf(decoded.steps, format), isDetected: chosen === undefined };
}

/** Returns the text in which a value is edited, which is hex digits for bytes; null if the view has no such text. */
export function editableText({ refusal, format, content }: Opened): string | null {
  if (refusal !== null || format === 'java' || format === 'protobuf') return null;
  return format === 'hex' ? hexOf(content) : utf8.decode(content);
}

/** Returns the bytes to store for an edited text, or the place that cannot be stored. Nothing is ever replaced. */
export function encodeText({ format, steps, encode }: Opened, text: string): Bytes | Problem {
  const content = format === 'hex' ? bytesOfHex(text) : (utf8.encode(text) ?? lackedCharacter('text', text));
  if ('cause' in content) return content;
  const bytes = encode(content);
  if (typeof bytes !== 'string') return bytes;
  // Only the innermost step encodes the text itself, so only its complaint has a place in the text.
  const isInnermost = format !== 'hex' && bytes === steps.at(-1);
  return isInnermost ? lackedCharacter(bytes, text) : { cause: 'unwritable', step: bytes, at: 0, detail: '' };
}

/** Returns whether a text that was typed in one view means the same bytes in the other. */
export function editsAlike(a: View, b: View): boolean {
  return stepsOf(a).join() === stepsOf(b).join() && a.endsWith('hex') === b.endsWith('hex');
}

/** Returns a view and its two texts for an edit that replaces `stored` by exactly the bytes `next`. */
export function replacement(stored: Bytes, next: Bytes): { view: View; baseText: string; text: string } {
  const [a, b] = [openValue(stored), openValue(next)];
  const format = a.format === 'text' || a.steps.length > 0 ? b.format : a.format;
  const opened = openValue(stored, viewOf(a.steps, format));
  const [baseText, text] = [editableText(opened), editableText({ ...b, format })];
  const isText = format !== 'hex' && b.format !== 'hex' && a.unsure === null && b.unsure === null;
  if (isText && baseText !== null && text !== null && opened.irreversible() === undefined) {
    const bytes = encodeText(opened, text);
    if (!('cause' in bytes) && isSame(next, bytes)) return { view: opened.view, baseText, text };
  }
  return { view: 'hex', baseText: hexOf(stored), text: hexOf(next) };
}

const EXTENSIONS: Readonly<Record<string, string>> = {
  text: 'txt',
  gzip: 'gz',
  java: 'ser',
  protobuf: 'pb',
  hex: 'bin',
};

/** Returns a file name for the stored bytes of a znode, valid on Linux, macOS and Windows. */
export function fileNameOf(znodeName: string, stored: Bytes): string {
  const { steps, format } = openValue(stored);
  const safe = [...znodeName.replace(/[\p{C}<>:"/\\|?*]/gu, '_')].slice(0, 60).join('');
  const name =
    safe.replace(/^[. ]+|[. ]+$/g, '').replace(/^(con|prn|aux|nul|com\d|lpt\d)\b/i, '_$1') || 'znode';
  const kind = steps[0] === undefined || /^(gbk|latin1|utf16)/.test(steps[0]) ? format : steps[0];
  const extension =
    EXTENSIONS[kind] ?? (/^(base64|url)$/.test(kind) ? 'txt' : kind === 'hbase' ? 'bin' : kind);
  return kind !== 'gzip' && /\.[a-z][a-z\d]{0,9}$/i.test(name)
    ? name
    : `${name.replace(/\.gz$/, '')}.${extension}`;
}
