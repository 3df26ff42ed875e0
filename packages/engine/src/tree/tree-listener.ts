import type { NodeId } from './node-id.ts';

/**
 * Receives changes in the order in which Apache triggers watches: first the data watch on `path` (for a
 * delete also its child watch), then the child watch on `parentPath` ("/" for the root). During the call the
 * Stat and ACL of the nodes can be read, even those of a deleted node.
 */
export interface TreeListener {
  created(path: string, parentPath: string, node: NodeId, parent: NodeId): void;
  deleted(path: string, parentPath: string, node: NodeId, parent: NodeId): void;
  dataChanged(path: string, node: NodeId): void;
}

/** Ignores all changes. For replaying a log, and for tests. */
export const NO_LISTENER: TreeListener = { created() {}, deleted() {}, dataChanged() {} };

/** Callbacks for changes of the tree. A running snapshot uses them to save a node's state before it changes. */
export interface TreeHook {
  /** Called before a node is modified or deleted, while it is still in the tree. */
  beforeChange(node: NodeId): void;
  created(node: NodeId): void;
}
