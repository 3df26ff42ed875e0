import { describe, expect, it } from 'vitest';
import { findSuccessor, measureShift } from '../../../src/shared/ui/layout/row-shift.ts';
import type { Lines } from '../../../src/shared/ui/table/types.ts';

const numbered = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, nth) => prefix + nth);
const ROWS = numbered('n', 100);

function linesOf(keys: readonly string[]): Lines<string> {
  return {
    count: keys.length,
    at: (at) => (keys[at] === undefined ? undefined : { key: keys[at], row: keys[at] }),
    indexOf: (key) => keys.indexOf(key),
  };
}

/** Returns the shift of a view of ten of the `ROWS`. */
function shiftTo(keys: readonly string[], { top = 50, cursor = -1, isHovered = false, staysAtTop = false }) {
  const box = { scrollTop: top * 28, matches: () => isHovered };
  return measureShift({ lines: linesOf(ROWS), top, fit: 10, cursor }, linesOf(keys), box, staysAtTop);
}

describe('a long table scrolls', () => {
  const crowded = ROWS.toSpliced(53, 0, ...numbered('a', 30));
  it.each([
    ['down for earlier rows that are added', [...numbered('a', 30), ...ROWS], {}, 30],
    ['up for earlier rows that are removed', ROWS.slice(30), {}, -30],
    ['nowhere for later rows', ROWS.slice(0, 70), {}, 0],
    ['with the second row if the first is removed', ROWS.toSpliced(50, 1), {}, -1],
    ['to the next row if all visible rows are removed', ROWS.toSpliced(40, 30), {}, -10],
    [
      'with the other rows if the first sorts elsewhere',
      ['n50', ...ROWS.toSpliced(50, 1)],
      { cursor: 50 },
      0,
    ],
    ['nowhere for new rows inside the view', crowded, {}, 0],
    ['with the cursor if new rows would push it out', crowded, { cursor: 55 }, 30],
    ['nowhere under the pointer, even for the cursor', crowded, { cursor: 55, isHovered: true }, 0],
    ['nowhere at its top for a few new first rows', ['a', ...ROWS], { top: 0 }, 0],
    ['from its top if no visible row would remain', [...numbered('a', 30), ...ROWS], { top: 0 }, 30],
    ['nowhere at its top while it fills', [...numbered('a', 30), ...ROWS], { top: 0, staysAtTop: true }, 0],
  ])('%s', (_, keys, view, shift) => {
    expect(shiftTo(keys, view)).toBe(shift);
  });
});

it('a removed row is succeeded by the next remaining one, or by the end of the table', () => {
  const lines = linesOf(['a', 'b', ...ROWS.slice(0, 40), ...ROWS.slice(45, 90)]);
  expect([41, 95].map((at) => findSuccessor(linesOf(ROWS), lines, at))).toEqual([42, lines.count]);
});
