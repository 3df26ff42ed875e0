import { diff3Merge } from 'node-diff3';
import { layOutJson } from '../json/json-layout.ts';
import { patchJson } from '../json/json-patch.ts';
import { diffLines } from './diff-lines.ts';

/** The index of a line that is kept from the base, or the text of an added line. */
type Token = number | string;

export interface MergeResult {
  readonly text: string;
  /** Number of ranges that both sides changed differently. The merged text contains both versions, marked. */
  readonly overlaps: number;
}

/**
 * Three-way merge by line. A change that only one side made is applied. If the changes conflict, both are kept between
 * conflict markers.
 */
export function merge(base: string, mine: string, theirs: string): MergeResult {
  const lines = base.split('\n');
  const linesOf = (tokens: readonly Token[]): string[] =>
    tokens.map((token) => (typeof token === 'number' ? (lines[token] as string) : token));
  let overlaps = 0;
  const regions = diff3Merge<Token>(tokensOf(base, mine), [...lines.keys()], tokensOf(base, theirs));
  const merged = regions.flatMap(({ ok, conflict }) => {
    if (conflict === undefined) return linesOf(ok);
    const [a, b] = [linesOf(conflict.a), linesOf(conflict.b)];
    if (a.length === b.length && a.every((line, at) => line === b[at])) return a;
    overlaps += 1;
    return ['<<<<<<< mine', ...a, '=======', ...b, '>>>>>>> theirs'];
  });
  return { text: merged.join('\n'), overlaps };
}

/**
 * Aligns a text with the base. node-diff3's own comparison has no limit and is quadratic in the number of equal lines,
 * such as `},`. With tokens, each line matches at most one other, and the merge agrees with the diff on the page.
 */
function tokensOf(base: string, text: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  for (const line of diffLines(base, text)) {
    if (line.kind !== 'removed') tokens.push(line.kind === 'same' ? at : line.text);
    if (line.kind !== 'added') at += 1;
  }
  return tokens;
}

/** Returns three versions of a text as they are shown, and their merge as it is stored. `formats` is for JSON. */
export function mergeVersions(
  texts: readonly [base: string, mine: string, theirs: string],
  formats: boolean,
) {
  const laidOut = formats ? texts.flatMap((text) => layOutJson(text) ?? []) : [];
  const isFormatted = laidOut.length === texts.length;
  const [base = '', mine = '', theirs = ''] = isFormatted ? laidOut : texts;
  const { text, overlaps } = merge(base, mine, theirs);
  // Conflict markers need their own lines, so such a merge stays formatted.
  const merged: MergeResult = {
    text: isFormatted && overlaps === 0 ? patchJson(texts[2], text) : text,
    overlaps,
  };
  return { base, mine, theirs, merged };
}
