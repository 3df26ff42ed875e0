import { replicaTree } from '../tree/replica-tree.ts';
import { ZnodeReader } from '../tree/znode-reader.ts';
import type { SnapshotSource } from './source.ts';

/** Creates the source for a tree that is held in memory and never changes, such as that of a past moment. */
export function snapshotSource(snapshot: SnapshotSource['snapshot']): SnapshotSource {
  const replica = () => snapshot.reader;
  const tree = replicaTree(replica, { showsAllStats: true });
  return { tree, znodes: new ZnodeReader({ tree, replica, wallMs: () => snapshot.timeMs ?? 0 }), snapshot };
}
