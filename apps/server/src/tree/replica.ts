import type { ReplicaReader } from '@vivarium/observe';

export type { ChildrenAsked, TextHit, WalkedNode as ReplicaNode } from '@vivarium/observe';

/**
 * In-process copy of the ensemble's tree, which the observer tap keeps up to date. It enforces ACLs as if the
 * dashboard's own session were reading. Beyond a `TreeReader`, it sorts, searches and knows the kind of each znode.
 */
export type Replica = ReplicaReader;

/** Longest time for which a request waits until the replica has a known transaction, ms. */
export const CATCH_UP_MS = 1_000;

/** Returns the replica; null if there is none, and then reads use the client connection. */
export type ReplicaSource = () => Replica | null;

/** A replica that may be behind the ensemble. */
export interface AgedReplica {
  readonly replica: Replica;
  /** When the replica was last in sync with the ensemble, ms by the wall clock. */
  readonly inSyncAtMs: number;
}

/**
 * Returns the last known copy of the tree, which is shown when no member answers. Returns null if there has been no
 * copy since startup.
 */
export type LastKnownSource = () => AgedReplica | null;
