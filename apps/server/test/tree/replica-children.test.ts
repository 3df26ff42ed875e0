import { DataTree } from '@vivarium/engine';
import { ZERO_ZXID } from '@vivarium/jute';
import { ReplicaReader, TreeReplica } from '@vivarium/observe';
import { expect, it } from 'vitest';
import { Entries } from '../../../../packages/observe/test/entries.ts';
import { replicaTree } from '../../src/tree/replica-tree.ts';
import { ZnodeReader } from '../../src/tree/znode-reader.ts';

const emptyTree = (): TreeReplica =>
  new TreeReplica({ tree: new DataTree(1), sessions: new Map(), lastZxid: ZERO_ZXID });

it('lists no child from the replica in an older state than the session has seen', async () => {
  const [ensemble, replica, entries] = [emptyTree(), emptyTree(), new Entries()];
  for (const { zxid, entry } of [entries.create('/a'), entries.create('/a/b')])
    for (const tree of [ensemble, replica]) tree.apply(zxid, entry);
  const late = entries.set('/a/b', 'new', 1);
  ensemble.apply(late.zxid, late.entry);
  const reader = new ZnodeReader({
    tree: replicaTree(() => new ReplicaReader(ensemble, () => [])),
    replica: () => new ReplicaReader(replica, () => []),
    seenZxid: () => ensemble.zxid,
    wallMs: Date.now,
  });
  setImmediate(() => replica.apply(late.zxid, late.entry));
  expect((await reader.children('/a', undefined)).rows).toMatchObject([{ name: 'b', stat: { version: 1 } }]);
});
