import { decode } from './chain.ts';
import { type Charset, gbk, latin1, utf8, utf16be, utf16le } from './charsets.ts';
import { type Bytes, joined } from './layer.ts';
import { readProtobuf } from './protobuf/fields.ts';
import type { Step } from './steps.ts';
import { findMatches, type TextMatch, type TextReplacement } from './text/find-matches.ts';

export interface ReplacedText {
  readonly bytes: Bytes;
  /** The old value as text, and where each match begins and ends in it. */
  readonly text: string;
  readonly matches: readonly (readonly [from: number, to: number])[];
  readonly newText: string;
  /** Number of matches inside a longer number or name. With `wholeWords`, they are not among `matches`. */
  readonly insideWords: number;
}

/**
 * Why a value is left as it is.
 * - ENCODED: it is packed or encoded, so bytes outside the matches would change.
 * - BINARY: it is not text, and may contain lengths or checksums.
 * - CHARSET: its character set is uncertain, or lacks a character of the replacement.
 */
export type ReplaceObstacle = 'ENCODED' | 'BINARY' | 'CHARSET';

const CHARSETS: Readonly<Partial<Record<Step, Charset>>> = { gbk, latin1, utf16le, utf16be };
// biome-ignore lint/suspicious/noControlCharactersInRegex: these characters show that a value is not text.
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f]/;
const NOT_ASCII = /\P{ASCII}/u;

/** Replaces each match in a value, in the value's own character set. Every byte outside the matches stays. */
export function replaceText(stored: Bytes, wanted: TextReplacement): ReplacedText | ReplaceObstacle {
  const { steps, unsure } = decode(stored);
  const [step] = steps;
  const isUtf8 = step === undefined && utf8.decode(stored) !== null;
  // Latin-1 keeps each byte of a value whose character set is unknown.
  const charset = step === undefined ? (isUtf8 ? utf8 : latin1) : CHARSETS[step];
  if (charset === undefined || steps.length > 1) return 'ENCODED';
  const text = charset.decode(stored);
  if (text === null || CONTROL.test(text) || isProtobuf(stored)) return 'BINARY';
  const isSure = step === undefined ? isUtf8 : unsure === null;
  const inserted = charset.encode(wanted.replacement);
  if (inserted === null || (!isSure && NOT_ASCII.test(wanted.replacement))) return 'CHARSET';

  const { matches, insideWords } = findMatches(text, wanted);
  if (charset === latin1 && matches.some((match) => maySplitPair(stored, match))) return 'CHARSET';
  const pieces: Uint8Array[] = [];
  let [read, offset] = [0, 0];
  /** Returns the stored bytes of the text up to `end`. */
  const bytesUpTo = (end: number): Uint8Array => {
    const [part, start] = [text.slice(read, end), offset];
    read = end;
    offset = charset === gbk ? gbkEnd(stored, start, part) : start + (charset.encode(part)?.length ?? 0);
    return stored.subarray(start, offset);
  };
  for (const { from, to, replacement } of matches) {
    pieces.push(
      bytesUpTo(from),
      replacement === wanted.replacement ? inserted : (charset.encode(replacement) ?? inserted),
    );
    bytesUpTo(to);
  }
  const bytes = joined([...pieces, stored.subarray(offset)]);
  const parts = matches.map(
    ({ from, replacement }, at) => text.slice(matches[at - 1]?.to, from) + replacement,
  );
  const newText = parts.join('') + text.slice(read);
  if (charset.decode(bytes) !== newText) return 'CHARSET';
  return { bytes, text, newText, insideWords, matches: matches.map(({ from, to }) => [from, to]) };
}

/** Whether a match may begin or end inside a character. In Big5 and Shift JIS, a second byte can look like ASCII. */
function maySplitPair(stored: Bytes, { from, to }: TextMatch): boolean {
  return [from, to].some((at) => (stored[at - 1] ?? 0) > 0x80 && (stored[at] ?? 0) >= 0x40);
}

/** A message that begins with a string in field 1 can consist of a line feed and printable bytes. */
function isProtobuf(stored: Bytes): boolean {
  return stored[0] === 0x0a && readProtobuf(stored) !== null;
}

/** Returns where `text`, which begins at `start`, ends. Encoding it would not tell: some characters have two codes. */
function gbkEnd(stored: Bytes, start: number, text: string): number {
  let at = start;
  for (const _character of text) {
    const [lead = 0, trail = 0] = [stored[at], stored[at + 1]];
    at += lead <= 0x80 || lead === 0xff ? 1 : trail < 0x40 ? 4 : 2;
  }
  return at;
}
