import type { Acl } from '@vivarium/jute';
import { OPEN_ACL } from '../tree/acl.ts';
import { type DataTree, NO_NODE, type NodeId } from '../tree/data-tree.ts';
import { NO_OWNER } from '../tree/owner-index.ts';

export const DATA_AS_IN_TREE = -1;
const NOT_PENDING = 0;

/**
 * State of a path once all transactions proposed so far are applied. Call `PendingChanges.edit` before changing it. The
 * fields after `exists` mean nothing while it is false.
 */
export class PathState {
  readonly path: string;
  /** The tree's hash of the path. */
  readonly hash: number;
  /** The last transaction that changes this path; 0 if the state is a copy of the tree's. */
  zxid = NOT_PENDING;
  /** The znode in the tree; NO_NODE if there is none, or if a pending transaction deletes or creates it. */
  node: NodeId = NO_NODE;
  exists = false;
  version = 0;
  aversion = 0;
  /** The stored cversion, which counts only creates. The cversion in Stat also counts deletes. */
  cversion = 0;
  childCount = 0;
  /** The stored ephemeralOwner: a session id, or the special value that marks a container or TTL node. */
  owner: bigint = NO_OWNER;
  acl: readonly Acl[] = OPEN_ACL;
  /** Length of the znode's data in bytes; `DATA_AS_IN_TREE` while no pending transaction changes the data. */
  dataLength = DATA_AS_IN_TREE;

  constructor(path: string, hash: number) {
    this.path = path;
    this.hash = hash;
  }

  /** True if this state comes from a transaction that is not applied yet. */
  get isPending(): boolean {
    return this.zxid !== NOT_PENDING;
  }

  /** Copies the state of a znode from the tree, or of a missing one for NO_NODE. */
  load(tree: DataTree, node: NodeId): void {
    this.zxid = NOT_PENDING;
    this.node = node;
    this.exists = node !== NO_NODE;
    if (node === NO_NODE) return;
    this.version = tree.version(node);
    this.aversion = tree.aversion(node);
    this.cversion = tree.storedCversion(node);
    this.childCount = tree.numChildren(node);
    this.owner = tree.ephemeralOwner(node);
    this.acl = tree.acl(node);
    this.dataLength = DATA_AS_IN_TREE;
  }

  /** Copies everything but the path. */
  assign(from: PathState): void {
    this.zxid = from.zxid;
    this.node = from.node;
    this.exists = from.exists;
    this.version = from.version;
    this.aversion = from.aversion;
    this.cversion = from.cversion;
    this.childCount = from.childCount;
    this.owner = from.owner;
    this.acl = from.acl;
    this.dataLength = from.dataLength;
  }
}
