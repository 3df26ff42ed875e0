import { maskDigests } from '@vivarium/contract';
import type { Acl } from '@vivarium/jute';
import type { Replica, ReplicaNode, ReplicaSource } from './replica.ts';
import { bulkReader, namesOf, orNull, orRefusal, type Refusal, type TreeReader } from './tree-reader.ts';

/**
 * Reads a copy of the tree, present or past, without any request.
 * @param showsAllStats whether `stat` needs no read permission, as in ZooKeeper before 3.9.2
 */
export function replicaTree(replica: () => Replica, { showsAllStats = false } = {}): TreeReader {
  const read = <T>(path: string, wantsData: boolean, from: (node: ReplicaNode) => T): Promise<T | Refusal> =>
    orRefusal(() => {
      const node = replica().node(path, wantsData);
      return node.isReadable ? from(node) : 'NOAUTH';
    });
  return {
    stat: (path) =>
      showsAllStats
        ? orRefusal(() => replica().node(path, false).stat)
        : read(path, false, ({ stat }) => stat),
    data: (path) => read(path, true, ({ data = null, stat }) => ({ data, stat })),
    children: (path) => read(path, false, ({ stat }) => ({ children: replica().names(path), stat })),
    acl: (path) => read(path, false, ({ stat }) => ({ acl: shownAcl(replica(), path), stat })),
  };
}

/**
 * Reads from the replica while there is one, otherwise from the ensemble. What the replica refuses is read from the
 * ensemble too, which may have newer znodes, and checks logins that the replica cannot check.
 * @param options `trustsAbsence` does not ask the ensemble for a znode that the replica lacks
 */
export function preferReplica(
  source: ReplicaSource,
  ensemble: TreeReader,
  options: { trustsAbsence?: boolean } = {},
): TreeReader {
  const read = async <T extends object>(from: (tree: TreeReader) => Promise<T | Refusal>) => {
    const replica = source();
    const result = replica && (await from(replicaTree(() => replica)));
    if (result === 'NONODE' && options.trustsAbsence) return result;
    return (result && orNull(result)) ?? from(ensemble);
  };
  return {
    stat: (path) => read((tree) => tree.stat(path)),
    data: (path) => read((tree) => tree.data(path)),
    children: (path) => read((tree) => tree.children(path)),
    // Only the ensemble shows the hashes of digest ids to a session with the admin permission.
    acl: (path) => ensemble.acl(path),
    names: (path) => read((tree) => namesOf(tree, path)),
    bulk: (bulk) => preferReplica(source, bulkReader(ensemble, bulk), options),
  };
}

/** The admin permission shows the hashes of digest ids, as from ZooKeeper, so that an export can be imported again. */
function shownAcl(replica: Replica, path: string): Acl[] {
  const acl = replica.acl(path) ?? [];
  return replica.mayAdminister(path) ? [...acl] : maskDigests(acl);
}
