import type { PlanValue } from '@vivarium/contract';
import { dataField } from '../transfer/node-line.ts';
import { finalLineBreakOf } from './line-break.ts';
import { base64, bytesOf, type OldValue } from './step.ts';

const EXCERPT_BYTES = 400;
/** Bytes that an excerpt shows before the first difference. */
const LEAD_BYTES = 60;
const EMPTY = new Uint8Array();
const BYTE_ORDER_MARKS = [
  [0xef, 0xbb, 0xbf],
  [0xff, 0xfe],
  [0xfe, 0xff],
];

/** Returns the part of a value around its first difference from the one that replaces it. */
export function oldValueOf(old: Uint8Array | null, next: Uint8Array | null): OldValue {
  const [before, after] = [old ?? EMPTY, next ?? EMPTY];
  let same = 0;
  if (Math.max(before.length, after.length) > EXCERPT_BYTES)
    while (same < before.length && before[same] === after[same]) same += 1;
  const at = characterStart(before, Math.max(0, same - LEAD_BYTES));
  const excerpt = excerptOf(before, at);
  const whole = excerpt.length < before.length ? base64(before) : null;
  return {
    bytes: before.length,
    at,
    excerpt: base64(excerpt),
    ...(whole !== null && { whole }),
    ...(old === null && { isNull: true }),
  };
}

/** Returns an old value as base64; null if it was masked, or if the plan of an earlier release has only a part. */
export function wholeOld({ bytes, excerpt, whole }: OldValue): string | null {
  return whole ?? (bytesOf(excerpt)?.length === bytes ? excerpt : null);
}

export function showOld({ bytes, at, excerpt, isNull }: OldValue, isMasked: boolean): PlanValue {
  return { ...show(bytes, at, isMasked ? null : bytesOf(excerpt)), ...(isNull && !isMasked && { isNull }) };
}

/**
 * Shows a new value, which is stored as base64, from the offset `at`.
 * @param isFromFile shows a byte order mark and a final line break even if the value is masked, because an editor may
 * have added them
 */
export function showNew(stored: string | null, at: number, isMasked: boolean, isFromFile = false): PlanValue {
  const data = bytesOf(stored) ?? EMPTY;
  const value = show(data.length, at, isMasked ? null : excerptOf(data, at));
  if (isMasked && !isFromFile) return value;
  const lineBreak = finalLineBreakOf(data);
  const isMarked = BYTE_ORDER_MARKS.some((mark) => mark.every((byte, index) => data[index] === byte));
  if (isMarked) value.hasByteOrderMark = true;
  if (lineBreak !== undefined) value.lineBreak = lineBreak;
  if (stored === null && !isMasked) value.isNull = true;
  return value;
}

function show(bytes: number, at: number, excerpt: Uint8Array | null): PlanValue {
  // The place of the first difference would help to guess a masked value.
  if (excerpt === null) return { bytes, text: null, isCutBefore: false, isCutAfter: false, isMasked: true };
  const text = dataField(excerpt).text ?? null;
  return { bytes, text, isCutBefore: at > 0, isCutAfter: at + excerpt.length < bytes, isMasked: false };
}

function excerptOf(data: Uint8Array, at: number): Uint8Array {
  if (at === 0 && data.length <= EXCERPT_BYTES) return data;
  return data.subarray(at, characterStart(data, at + EXCERPT_BYTES));
}

/** Moves an offset back to the start of its UTF-8 character, which has up to three continuation bytes. */
function characterStart(data: Uint8Array, offset: number): number {
  let index = offset;
  while (index > Math.max(0, offset - 3) && ((data[index] ?? 0) & 0xc0) === 0x80) index -= 1;
  return index;
}
