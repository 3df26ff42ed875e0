import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

const members = (names: readonly string[]) =>
  new RecordedTree(
    Object.fromEntries(names.map((name, at) => [`/search/members/${name}`, { session: `0x${at + 1}` }])),
  );

it('recognizes a group of clients that nothing else explains', async () => {
  expect(await applicationsIn(members(['anna', 'ben', 'cleo']))).toEqual([
    {
      root: '/search/members',
      certainty: 'certain',
      facts: { kind: 'group', members: 3 },
      clients: ['anna', 'ben', 'cleo'].map((name, at) => ({
        session: `s-${at + 1}`,
        role: 'member',
        name,
        path: `/search/members/${name}`,
      })),
    },
  ]);
});

it('recognizes no group in a lock, in two nodes, or in the nodes of one client', async () => {
  const numbered = ['lock-0000000001', 'lock-0000000002', 'lock-0000000003'];
  expect(await applicationsIn(members(numbered))).toEqual([]);
  expect(await applicationsIn(members(['anna', 'ben']))).toEqual([]);
  const own = { session: '0x1' };
  expect(await applicationsIn(new RecordedTree({ '/a/b': own, '/a/c': own, '/a/d': own }))).toEqual([]);
});
