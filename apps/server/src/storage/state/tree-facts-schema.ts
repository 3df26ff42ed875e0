import Type, { type Static } from 'typebox';

/**
 * Fingerprint by which a znode tree is recognized later, because ZooKeeper ensembles have no id. Two trees share a
 * znode with the same path, creation zxid and creation time only if one is a copy of the other.
 */
export const treeFacts = Type.Object({
  /** Chroot through which the tree was read. The paths in `nodes` include it. */
  root: Type.String(),
  /** Latest known zxid at the time `nodes` was read. */
  zxid: Type.String(),
  /** The children of `root`. Also includes `root` itself, unless it is `/`. */
  nodes: Type.Array(Type.Object({ path: Type.String(), czxid: Type.String(), ctimeMs: Type.Number() })),
  /** Whether `nodes` includes all children of `root`. */
  isComplete: Type.Boolean(),
  /** `server.N` lines of the configuration; empty for a standalone server and before ZooKeeper 3.5. */
  servers: Type.Array(Type.String()),
});
export type TreeFingerprint = Static<typeof treeFacts>;
