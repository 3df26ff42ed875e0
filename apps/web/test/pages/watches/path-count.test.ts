import type { WatchList } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { exactPathCount } from '../../../src/pages/watches/path-count.ts';

const list: WatchList = {
  readAtMs: 0,
  totals: { watches: 2, paths: 2, sessions: 2 },
  byPath: [{ path: '/a', sessions: ['s-1', 's-2'] }],
  bySession: [],
  more: false,
  blind: [],
};

it('counts a path once if it is watched on two members', () => {
  expect(exactPathCount(list, false)).toBe(1);
});

it('has no exact count of watched paths if the list is filtered, cut or not requested', () => {
  expect(exactPathCount(list, true)).toBeNull();
  expect(exactPathCount({ ...list, more: true }, false)).toBeNull();
  expect(exactPathCount({ ...list, byPath: [] }, false)).toBeNull();
});

it('counts no paths if there are no watches', () => {
  expect(exactPathCount({ ...list, byPath: [], totals: { watches: 0, paths: 0, sessions: 0 } }, false)).toBe(
    0,
  );
});
