import { expect, it } from 'vitest';
import { describePlace, findPlace } from '../../../src/shared/ui/layout/row-shift.ts';
import type { Lines } from '../../../src/shared/ui/table/types.ts';

const [TOP, FIT] = [50, 20];
const KEYS = Array.from({ length: 100 }, (_, nth) => `n${nth}`);

const linesOf = (keys: readonly string[]): Lines<string> => ({
  count: keys.length,
  at: (index) => (keys[index] === undefined ? undefined : { row: keys[index], key: keys[index] }),
  indexOf: (key) => keys.indexOf(key),
});

function withAdded(at: number, count: number): Lines<string> {
  return linesOf(KEYS.toSpliced(at, 0, ...Array.from({ length: count }, (_, nth) => `new${nth}`)));
}

it.each([
  ['follows the open znode if new rows have pushed it out of view', 65, withAdded(62, 200), TOP + 200],
  ['keeps the first rows if the open znode is still in view', 65, withAdded(62, 4), TOP],
  ['keeps the first rows if the open znode was out of view', 80, withAdded(62, 200), TOP],
  ['keeps the first rows if the open znode is gone', 65, linesOf(KEYS.toSpliced(65, 1)), TOP],
])('a return %s', (_title, openAt, lines, expected) => {
  expect(findPlace(describePlace(linesOf(KEYS), TOP, FIT, openAt), lines)).toBe(expected);
});
