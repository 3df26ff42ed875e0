import { expect, it } from 'vitest';
import { group } from '../../src/index.ts';
import { modelOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf } from './findings-of.ts';

const members = (names: readonly string[], session?: string) =>
  new RecordedTree(
    Object.fromEntries(names.map((name, at) => [`/members/${name}`, { session: session ?? `${at + 1}` }])),
  );

it('recognises a group of clients that nothing else explains', async () => {
  const names = ['anna', 'ben', 'cleo'];
  expect(await certaintyOf(group, members(names), '/members')).toBe('certain');
  expect(await modelOf(group, members(names), '/members')).toMatchObject({
    facts: { kind: 'group', members: 3 },
    processes: names.map((name, at) => ({
      name,
      role: 'member',
      path: `/members/${name}`,
      sessions: [BigInt(at + 1)],
    })),
  });
});

it('recognises no group in a lock, in two znodes, or in the znodes of one client', async () => {
  const lock = members(['lock-0000000001', 'lock-0000000002', 'lock-0000000003']);
  for (const tree of [lock, members(['anna', 'ben']), members(['a', 'b', 'c'], '1')])
    expect(await certaintyOf(group, tree, '/members')).toBeNull();
});
