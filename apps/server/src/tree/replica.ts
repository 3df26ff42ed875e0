import type { Acl, Stat } from '@vivarium/jute';

/** Sort order of a znode's children. Names are compared by UTF-16 code units; equal times are sorted by name. */
export type ChildOrder = 'name' | 'ctime' | 'mtime';

export interface ChildrenWanted {
  /** Last name on the previous page; null for the first page. That child need not exist any more. */
  readonly after: string | null;
  /** Maximum number of children to return; must be at least 1. */
  readonly limit: number;
  readonly order: ChildOrder;
  readonly isDescending: boolean;
}

export interface ReplicaChild {
  readonly name: string;
  /** Null if the node's ACL denies reading to the dashboard's session. */
  readonly stat: Stat | null;
}

export interface ReplicaChildren {
  readonly stat: Stat;
  /** Total number of children, across all pages. */
  readonly total: number;
  readonly rows: readonly ReplicaChild[];
  readonly more: boolean;
}

/** Size of a subtree, including its root. Nodes that ACLs keep the dashboard from listing are not counted. */
export interface SubtreeSize {
  readonly nodes: number;
  readonly ephemerals: number;
  readonly dataBytes: number;
  /** Total size of the node names (the last component of each path), in UTF-8 bytes. */
  readonly nameBytes: number;
  /** Number of nodes whose ACL denies listing their children. Their descendants are not counted. */
  readonly closed: number;
  /** Whether the tree changed during the count. If so, the totals mix states from different zxids. */
  readonly isBlurred: boolean;
}

export interface SearchWanted {
  /** Text to search for; must not be empty. ASCII letters match in either case unless `isCaseSensitive`. */
  readonly text: string;
  readonly where: 'names' | 'data' | 'both';
  /** Search only this node and everything below. */
  readonly under: string;
  readonly isCaseSensitive: boolean;
  /** Maximum number of hits. A node whose name and data both match counts as two hits. */
  readonly limit: number;
}

export interface SearchHit {
  readonly path: string;
  readonly where: 'name' | 'data';
  /** Total size of the node's data. */
  readonly bytes: number;
  /** Byte offset of the first match in the data; 0 if the match is in the node's name. */
  readonly offset: number;
  /** Bytes of the data around the match; empty if the match is in the node's name. */
  readonly excerpt: Uint8Array;
  /** Offset of the match in `excerpt`. */
  readonly excerptOffset: number;
}

export interface SearchEnd {
  /** Number of searched nodes. */
  readonly searched: number;
  readonly hits: number;
  /** Whether the search stopped early, because it reached `limit` or was aborted. */
  readonly isCutShort: boolean;
  readonly zxid: number;
}

/** The kind of a znode as the server stores it. Clients cannot see that a znode is a container or a TTL node. */
export interface TrueKind {
  readonly kind: 'persistent' | 'ephemeral' | 'container' | 'ttl';
  readonly ttlMs: number | null;
  /** The stored `ephemeralOwner`: a session id, or the special value of a container or TTL node. */
  readonly owner: bigint;
}

export interface ReplicaNode {
  readonly path: string;
  readonly stat: Stat;
  /** Whether the node's ACL allows reading its data and listing its children. */
  readonly isReadable: boolean;
  /** The znode's data; undefined if not requested or not readable. */
  readonly data: Uint8Array | null | undefined;
}

/**
 * In-process copy of the ensemble's tree, so that reads put no load on the ensemble. The observer tap (the feed of the
 * leader's transactions) keeps it up to date.
 * All methods enforce ACLs as if the dashboard's own session were reading. They throw the ZooKeeperError that this
 * session would get: NONODE or NOAUTH.
 */
export interface Replica {
  /** Zxid of the newest applied transaction. */
  readonly zxid: number;
  /** Number of nodes, counted like `Node count` of `srvr`. */
  readonly nodeCount: number;
  children(path: string, wanted: ChildrenWanted): ReplicaChildren;
  subtreeSize(path: string, signal?: AbortSignal): Promise<SubtreeSize>;
  /**
   * Searches the tree. Calls `onHit` for each match, in no particular order, and `onProgress` about ten times a second
   * with the completed fraction (0 to 1). If the signal aborts the search, resolves with the result so far.
   */
  search(
    wanted: SearchWanted,
    onHit: (hit: SearchHit) => void,
    signal?: AbortSignal,
    onProgress?: (done: number) => void,
  ): Promise<SearchEnd>;
  /**
   * Returns the kind of the node with this creation zxid. Returns null if the node does not exist, or if ACLs keep the
   * dashboard from finding it by listing children. A node's kind never changes, so a lagging replica is good enough.
   */
  kindOf(path: string, czxid: number): TrueKind | null;
  /** Returns one node, including its data if the ACL allows reading it. @throws NONODE */
  node(path: string): ReplicaNode;
  /** Returns the ACL of a node; null if it does not exist or may not be read. */
  acl(path: string): readonly Acl[] | null;
  /**
   * Yields a subtree in chunks, level by level, with siblings sorted by name.
   * @throws NONODE; `signal.reason` if aborted
   */
  walk(path: string, wantsData: boolean, signal?: AbortSignal): AsyncIterable<readonly ReplicaNode[]>;
  /** Waits until the replica has this transaction; resolves to false if it takes longer than `withinMs`. */
  reaches(zxid: number, withinMs: number): Promise<boolean>;
  /** Returns the `most` nodes below `path` with the largest data, largest first. */
  biggest(
    path: string,
    most: number,
    signal?: AbortSignal,
  ): Promise<readonly { path: string; dataBytes: number }[]>;
}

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
