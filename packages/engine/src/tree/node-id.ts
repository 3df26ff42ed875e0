/** Slot of a znode in the tree's tables. Valid until the znode is deleted; the slot may then be reused. */
export type NodeId = number;
/** Result of `find` if there is no such znode. */
export const NO_NODE: NodeId = -1;
export const ROOT: NodeId = 0;
