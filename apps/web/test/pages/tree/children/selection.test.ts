import type { ListingRow, ListingRows } from '@vivarium/contract';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  ALL,
  bodyOf,
  isSelected,
  NOTHING,
  sizeOf,
  withRows,
} from '../../../../src/pages/tree/children/selection.ts';

const ROWS = [
  { name: 'a', facts: { owner: null, bytes: 1 } },
  { name: 'b', facts: { owner: null, bytes: 2 } },
  { name: 'ephemeral', facts: { owner: '0x1', bytes: 4 } },
  { name: 'unreadable', facts: null },
] as ListingRow[];
const PERSISTENT = ['a', 'b'];
const TOTALS = { matches: 4, ephemeral: 1, unreadable: 1, bytes: 3 } as ListingRows;

it('ticks, counts and sends the same children after any clicks', () => {
  const clicks = fc.array(fc.tuple(fc.subarray(ROWS), fc.boolean()));
  fc.assert(
    fc.property(fc.boolean(), clicks, (isAll, steps) => {
      const isTicked = new Map(PERSISTENT.map((name) => [name, isAll]));
      let selection = isAll ? ALL : NOTHING;
      for (const [rows, isOn] of steps) {
        selection = withRows(selection, rows, isOn);
        for (const { name, facts } of rows) isTicked.set(name, isOn && facts !== null);
      }
      const wanted = ROWS.filter(({ name }) => isTicked.get(name));
      expect(ROWS.filter((row) => isSelected(selection, row))).toEqual(wanted);

      const bytes = wanted.reduce((sum, { facts }) => sum + (facts?.bytes ?? 0), 0);
      expect(sizeOf(selection, TOTALS)).toEqual({ n: wanted.length, bytes });

      const { names, all, except = [] } = bodyOf(selection, 'listing', {});
      const implied = all === undefined ? [] : PERSISTENT.filter((name) => !except.includes(name));
      expect([...implied, ...names].sort()).toEqual(wanted.map(({ name }) => name));
    }),
  );
});
