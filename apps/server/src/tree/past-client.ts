import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { ErrorCode } from '@vivarium/jute';
import type { ReplicaReader } from '@vivarium/observe';

/** The read methods of the ZooKeeper client. */
type Reads = Pick<ZooKeeper, 'exists' | 'getData' | 'getChildren' | 'getACL'>;

/**
 * Returns a read-only stand-in for a ZooKeeper client that is backed by a past tree, so that code written for the live
 * ensemble can read the past. Only the methods in `Reads` exist.
 */
export function pastClient(tree: ReplicaReader): ZooKeeper {
  const readable = (path: string) => {
    const node = tree.node(path);
    if (!node.isReadable) throw new ZooKeeperError(ErrorCode.noAuth, path);
    return node;
  };
  const reads: Reads = {
    async exists(path) {
      try {
        return tree.node(path).stat;
      } catch (error) {
        if (error instanceof ZooKeeperError && error.codeName === 'NONODE') return null;
        throw error;
      }
    },
    async getData(path) {
      const { data = null, stat } = readable(path);
      return { data, stat };
    },
    async getChildren(path) {
      const { stat } = readable(path);
      return { children: tree.names(path), stat };
    },
    async getACL(path) {
      const { stat } = readable(path);
      const acl = (tree.acl(path) ?? []).map(({ perms, scheme, id }) => ({
        perms,
        scheme,
        // Replace the digest's hash with `x`, as ZooKeeper does.
        id: scheme === 'digest' ? id.replace(/:.*$/, ':x') : id,
      }));
      return { acl, stat };
    },
  };
  return reads as ZooKeeper;
}
