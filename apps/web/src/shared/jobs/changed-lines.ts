import type { PlanRow, PlanValue } from '@vivarium/contract';
import {
  contentOf,
  type DiffRow,
  diffSections,
  isText,
  latin1,
  textWithControlsOf,
  utf8,
} from '@vivarium/values';
import { bytesOfBase64 } from '../http/bytes.ts';

/** Unchanged characters that a shortened line keeps on each side of a change. */
const AROUND = 40;

/** Returns the old and the new value of a row as texts, whole if the plan has them; null unless both are texts. */
export function textsOf({
  whole,
  data,
  replacements,
}: PlanRow): { readonly before: string; readonly after: string } | null {
  const decoded = (base64: string): string | null => {
    const bytes = bytesOfBase64(base64);
    const content = isText(bytes) ? bytes : (contentOf(bytes) ?? bytes);
    if (isText(content)) return utf8.decode(content);
    // A replace changes only texts, although it may not know their character set.
    return replacements === undefined ? textWithControlsOf(content) : latin1.decode(bytes);
  };
  const [before, after] = whole
    ? [whole.before, whole.after].map(decoded)
    : [data?.before, data?.after].map(excerptOf);
  return before == null || after == null || before === after ? null : { before, after };
}

/** Returns the part of a text that a plan shows, with `…` where it is cut. */
export function excerptOf(value: PlanValue | null | undefined): string | null {
  return value?.text == null
    ? null
    : `${value.isCutBefore ? '…' : ''}${value.text}${value.isCutAfter ? '…' : ''}`;
}

/** Returns the removed and added lines. Long lines keep only what stands around their changes. */
export function changedLines(before: string, after: string): DiffRow[] {
  return diffSections(before, after)
    .flatMap(({ rows }) => rows.filter(({ kind }) => kind !== 'same'))
    .map((row) => ({ ...row, pieces: (row.pieces ?? [row.text]).map(shortened) }));
}

function shortened(piece: string, at: number, { length }: readonly string[]): string {
  const chars = [...piece];
  if (chars.length <= (at % 2 === 1 || length === 1 ? 5 : 2) * AROUND) return piece;
  const head = at === 0 && length > 1 ? [] : chars.slice(0, AROUND);
  const tail = at === length - 1 && at % 2 === 0 && at > 0 ? [] : chars.slice(-AROUND);
  return [...head, '…', ...tail].join('');
}
