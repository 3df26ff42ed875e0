import { type AuthId, allows, type DataTree, NO_NODE, type NodeId } from '@vivarium/engine';
import { Perms } from '@vivarium/jute';

const UNKNOWN = 0;
const SEEN = 1;
const UNSEEN = 2;

/** Whether a client with the auth ids `ids` may list a node's children and read its data. */
export function isReadable(tree: DataTree, node: NodeId, ids: readonly AuthId[]): boolean {
  return tree.aclIsOpen(node) || allows(tree.acl(node), Perms.read, ids);
}

/**
 * Determines which nodes of a subtree a client with the given auth ids could find by listing children from the root.
 * ACLs are not inherited, but a node's name is visible only if its parent may be read.
 */
export class AclVisibility {
  private readonly tree: DataTree;
  private readonly top: NodeId;
  private readonly ids: readonly AuthId[];
  private known = new Uint8Array(0);

  constructor(tree: DataTree, top: NodeId, ids: readonly AuthId[]) {
    this.tree = tree;
    this.top = top;
    this.ids = ids;
  }

  /** Whether the node is in the subtree of `top`, and a client with the auth ids `ids` may read all its ancestors. */
  sees(node: NodeId): boolean {
    if (node === NO_NODE) return false;
    if (node >= this.known.length) this.grow(node);
    const known = this.known[node];
    if (known !== UNKNOWN) return known === SEEN;
    const isSeen = node === this.top ? isOnOpenWay(this.tree, node, this.ids) : this.seesChild(node);
    this.known[node] = isSeen ? SEEN : UNSEEN;
    return isSeen;
  }

  /** Like `sees`, but bypasses the cache, because a deleted node's id may have been reused for another node. */
  confirms(node: NodeId): boolean {
    let at = node;
    while (at !== this.top && at !== NO_NODE) at = this.tree.parent(at);
    return at === this.top && isOnOpenWay(this.tree, node, this.ids);
  }

  isReadable(node: NodeId): boolean {
    return isReadable(this.tree, node, this.ids);
  }

  private seesChild(node: NodeId): boolean {
    const parent = this.tree.parent(node);
    return parent !== NO_NODE && this.sees(parent) && this.isReadable(parent);
  }

  private grow(node: NodeId): void {
    const larger = new Uint8Array(Math.max(this.tree.slotLimit, node + 1));
    larger.set(this.known);
    this.known = larger;
  }
}

/** Whether a client with the auth ids `ids` may list the children of every ancestor of the node. */
export function isOnOpenWay(tree: DataTree, node: NodeId, ids: readonly AuthId[]): boolean {
  for (let at = tree.parent(node); at !== NO_NODE; at = tree.parent(at)) {
    if (!isReadable(tree, at, ids)) return false;
  }
  return true;
}
