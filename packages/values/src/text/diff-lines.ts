import { diffArrays } from 'diff';

export interface DiffLine {
  readonly kind: 'same' | 'removed' | 'added';
  readonly text: string;
}

/** Most removed and added lines that the search tries. Its cost grows with the square of this number. */
const EDITS_MAX = 4_000;
/** Limit of edits times lines. If many lines are equal, the search compares all lines for each edit. */
const COMPARISONS_MAX = 50_000_000;

/**
 * Compares two texts line by line. If they differ too much, everything between their equal ends is returned as removed
 * and added.
 */
export function diffLines(before: string, after: string): DiffLine[] {
  return diffLineLists(before.split('\n'), after.split('\n'));
}

export function diffLineLists(a: readonly string[], b: readonly string[]): DiffLine[] {
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start += 1;
  let end = 0;
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  const middle = diffMiddle(a.slice(start, a.length - end), b.slice(start, b.length - end));
  return markLines('same', a.slice(0, start)).concat(middle, markLines('same', a.slice(a.length - end)));
}

function diffMiddle(a: string[], b: string[]): DiffLine[] {
  const maxEditLength = Math.min(EDITS_MAX, COMPARISONS_MAX / (a.length + b.length));
  const changes = diffArrays(a, b, { maxEditLength });
  if (changes === undefined) return markLines('removed', a).concat(markLines('added', b));
  return changes.flatMap(({ added, removed, value }) =>
    markLines(added ? 'added' : removed ? 'removed' : 'same', value),
  );
}

const markLines = (kind: DiffLine['kind'], texts: readonly string[]): DiffLine[] =>
  texts.map((text) => ({ kind, text }));
