import type { ListingRow, ListingRows } from '@vivarium/contract';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  byPaths,
  bytesOf,
  countOf,
  hasPath,
  hasRow,
  NOTHING,
  scopeOfSelection,
  withAll,
  withPaths,
  withRows,
} from '../../../src/pages/tree/selection/selection.ts';

const ROWS = [
  { name: 'a', facts: { owner: null, bytes: 1 } },
  { name: 'b', facts: { owner: null, bytes: 2 } },
  { name: 'ephemeral', facts: { owner: '0x1', bytes: 4 } },
  { name: 'unreadable', facts: null },
] as ListingRow[];
const PERSISTENT = ['a', 'b'];
const TOTALS = { matches: 4, ephemeral: 1, unreadable: 1, bytes: 3, rows: ROWS } as ListingRows;
const LISTED = { path: '/f', listing: 'listing', filter: {}, first: TOTALS };

it('ticks, counts and sends the same children after any clicks', () => {
  const clicks = fc.array(fc.tuple(fc.subarray(ROWS), fc.boolean()));
  fc.assert(
    fc.property(fc.boolean(), clicks, (isAll, steps) => {
      const isTicked = new Map(PERSISTENT.map((name) => [name, isAll]));
      let selection = isAll ? withAll(NOTHING, LISTED) : NOTHING;
      for (const [rows, isOn] of steps) {
        selection = withRows(selection, '/f', rows, isOn);
        for (const { name, facts } of rows) isTicked.set(name, isOn && facts !== null);
      }
      const wanted = ROWS.filter(({ name }) => isTicked.get(name));
      expect(ROWS.filter((row) => hasRow(selection, '/f', row))).toEqual(wanted);
      expect(ROWS.filter(({ name }) => hasPath(selection, `/f/${name}`))).toEqual(wanted);

      const bytes = wanted.reduce((sum, { facts }) => sum + (facts?.bytes ?? 0), 0);
      expect([countOf(selection), bytesOf(selection)]).toEqual([wanted.length, bytes]);
      if (wanted.length === 0) return;

      const { path, paths = [path], selection: body } = scopeOfSelection(selection);
      const names = body && [...PERSISTENT.filter((name) => !body.except?.includes(name)), ...body.names];
      const own = wanted.map(({ name }) => `/f/${name}`);
      expect((names?.map((name) => `/f/${name}`) ?? paths).toSorted()).toEqual(own);

      const across = withPaths(selection, [{ path: '/g/x', bytes: 0 }], true);
      expect(scopeOfSelection(across).paths?.toSorted()).toEqual([...own, '/g/x']);
      expect(hasPath(withAll(across, LISTED), '/g/x')).toBe(true);
    }),
  );
});

it('keeps no part of "all matches" without their table if some names are unknown', () => {
  const selection = withAll(NOTHING, { ...LISTED, first: { ...TOTALS, matches: 500 } });
  expect([countOf(selection), countOf(byPaths(selection))]).toEqual([498, 0]);
});
