import type { ActivityEntry, ActivityWrite } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { treeBefore } from '../../../src/pages/activity/tree-before.ts';

function deleteOf(facts: Partial<ActivityWrite>): ActivityEntry {
  const client = { alias: 's-1', session: 's-1', address: null, role: null, own: false };
  const write = { position: '9', zxid: '0x20', atMs: 900, op: 'delete', path: '/app/old', client } as const;
  const rest = { unasked: false, removed: 0, version: null, who: null, job: null };
  return { kind: 'write', write: { ...write, ...rest, ...facts }, reason: 'serious', more: 0, lastAtMs: 900 };
}

it('opens the tree before the delete of a znode', () => {
  expect(treeBefore(deleteOf({}))).toEqual({ atMs: 899, search: { at: '0x1f', path: '/app/old' } });
});

it('opens the tree before the first delete of a subtree', () => {
  const entry = deleteOf({ removed: 15, first: { zxid: '0x11', atMs: 500 } });
  expect(treeBefore(entry)).toEqual({ atMs: 499, search: { at: '0x10', path: '/app/old' } });
});
