import { decode } from './chain.ts';
import { utf8 } from './charsets.ts';
import { isText } from './detect.ts';
import { textWithControlsOf } from './formats.ts';
import { hexDump } from './hex.ts';
import { layOutJson } from './json/json-layout.ts';
import { type Bytes, isSame } from './layer.ts';
import type { Step } from './steps.ts';

/** Two values as the texts that show their difference best. */
export interface Comparison {
  readonly before: string;
  readonly after: string;
  readonly isHex: boolean;
  /** The steps that decoded each value. */
  readonly steps: readonly [readonly Step[], readonly Step[]];
  /** Set if only the encoding, or only the blanks of JSON differ. The texts then show that difference. */
  readonly same: 'content' | 'json' | null;
}

/** Unpacks and formats two values, unless that would hide their only difference. Binary data become hex dumps. */
export function compareValues(before: Bytes, after: Bytes): Comparison {
  const [a, b] = [unpacked(before), unpacked(after)];
  const steps = [a.steps, b.steps] as const;
  if (isSame(a.content, b.content)) {
    return { ...textsOf(before, after), steps, same: isSame(before, after) ? null : 'content' };
  }
  const texts = textsOf(a.content, b.content);
  const [x, y] = [texts.before, texts.after].map((text) => (text === '' ? '' : layOutJson(text)));
  if (texts.isHex || x == null || y == null) return { ...texts, steps, same: null };
  return x === y
    ? { ...texts, steps, same: 'json' }
    : { before: x, after: y, isHex: false, steps, same: null };
}

function unpacked(stored: Bytes): { readonly content: Bytes; readonly steps: readonly Step[] } {
  const { content, steps, refusal, unsure } = decode(stored);
  // A number can pass for a few letters of an unsure character set.
  const isNumber = unsure === 0 && (stored.length === 4 || stored.length === 8);
  return refusal === null && !isNumber ? { content, steps } : { content: stored, steps: [] };
}

function textsOf(a: Bytes, b: Bytes): Pick<Comparison, 'before' | 'after' | 'isHex'> {
  const isHex = [a, b].some((each) => !isText(each) && textWithControlsOf(each) === null);
  const textOf = (bytes: Bytes): string => (isHex ? hexDump(bytes) : (utf8.decode(bytes) ?? ''));
  return { before: textOf(a), after: textOf(b), isHex };
}
