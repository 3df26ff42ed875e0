import type { WatchList } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { exactPathCount } from '../../../src/pages/watches/path-count.ts';

const list: WatchList = {
  readAtMs: 0,
  totals: { watches: 2, paths: 2, sessions: 2 },
  byPath: [{ path: '/a', sessions: ['s-1', 's-2'] }],
  bySession: [],
  more: false,
  counts: { sessions: 2, paths: 1 },
  blind: [],
};

it('counts a path once if it is watched on two members', () => {
  expect(exactPathCount(list, false)).toBe(1);
});

const { counts: _, ...unlisted } = { ...list, byPath: [] };

it('has no exact count of watched paths if the list is filtered or not requested', () => {
  expect(exactPathCount(list, true)).toBeNull();
  expect(exactPathCount(unlisted, false)).toBeNull();
});

it('counts the paths that a truncated list leaves out', () => {
  expect(exactPathCount({ ...list, more: true, counts: { sessions: 2, paths: 20_000 } }, false)).toBe(20_000);
});

it('counts no paths if there are no watches', () => {
  expect(exactPathCount({ ...unlisted, totals: { watches: 0, paths: 0, sessions: 0 } }, false)).toBe(0);
});
