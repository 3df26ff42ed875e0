import { DataTree } from '@vivarium/engine';
import { ZERO_ZXID } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { childNames, comparedNode, TreeDifference, TreeReplica } from '../../src/index.ts';
import { CLOSED, Entries } from '../entries.ts';

/** Builds two trees to compare. The transactions in `first` are applied to both trees, those in `later` to one. */
function trees(
  first: (entries: Entries) => ReturnType<Entries['create']>[],
  later: (entries: Entries) => ReturnType<Entries['create']>[],
) {
  const entries = new Entries();
  const [then, now] = [0, 1].map(
    () => new TreeReplica({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID }),
  ) as [TreeReplica, TreeReplica];
  for (const { zxid, entry } of first(entries)) for (const tree of [then, now]) tree.apply(zxid, entry);
  for (const { zxid, entry } of later(entries)) now.apply(zxid, entry);
  return {
    before: then.tree,
    after: now.tree,
    difference: new TreeDifference(then.tree, then.zxid, now.tree, []),
  };
}

describe('the difference between a past tree and the present', () => {
  it('has changed znodes, and the tops of removed and added subtrees', () => {
    const { difference, before, after } = trees(
      (e) =>
        ['/app', '/app/old', '/app/old/x', '/app/old/y', '/app/kept', '/else'].map((p) => e.create(p, 'a')),
      (e) => [
        e.delete('/app/old/x'),
        e.delete('/app/old/y'),
        e.delete('/app/old'),
        e.set('/app/kept', 'b', 1),
        e.create('/app/new'),
        e.create('/app/new/z'),
      ],
    );
    expect(difference.list.toSorted((a, b) => (a.path < b.path ? -1 : 1))).toEqual([
      { path: '/app/kept', what: 'changed', nodes: 1 },
      { path: '/app/new', what: 'added', nodes: 2 },
      { path: '/app/old', what: 'removed', nodes: 3 },
    ]);
    expect(difference.countsAt('/')).toEqual({ removed: 3, changed: 1, added: 2 });
    expect(difference.countsAt('/else')).toEqual({ removed: 0, changed: 0, added: 0 });
    const names = childNames(before, after, '/app', []);
    const compared = names.map((name) => [name, comparedNode(before, after, `/app/${name}`, []).what]);
    expect(compared).toEqual([
      ['kept', 'changed'],
      ['new', 'added'],
      ['old', 'removed'],
    ]);
  });

  it('leaves out a znode that was deleted and created again with the same content', () => {
    const { difference } = trees(
      (e) => [e.create('/a', 'x'), e.create('/a/b', 'y')],
      (e) => [e.delete('/a/b'), e.delete('/a'), e.create('/a', 'x'), e.create('/a/b', 'y')],
    );
    expect(difference.list).toEqual([]);
  });

  it('finds a changed ACL, and counts nothing below nodes that may not be listed', () => {
    const { difference } = trees(
      (e) => [e.create('/open'), e.create('/shut', null, CLOSED), e.create('/shut/x')],
      (e) => [e.setAcl('/open', CLOSED), e.delete('/shut/x'), e.create('/shut/y')],
    );
    expect(difference.list).toEqual([{ path: '/open', what: 'changed', nodes: 1 }]);
  });
});
