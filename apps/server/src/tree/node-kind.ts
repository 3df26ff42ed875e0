import type { CreateKind } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { CATCH_UP_MS, type Replica, type ReplicaSource } from './replica.ts';

const CONTAINER_OWNER = 0x8000_0000_0000_0000n;
/** The top three bytes of a TTL node's owner. Sessions of the server with id 255 share only the first. */
const TTL_PREFIX = 0xff_0000n;

export interface NodeKind {
  readonly kind: Extract<CreateKind, 'persistent' | 'ephemeral' | 'container' | 'ttl'>;
  readonly ttlMs: number | null;
  /** False if a persistent node cannot be distinguished from a container or a TTL node. */
  readonly isKnown: boolean;
  /**
   * `ephemeralOwner` as the server stores it, with special values for containers and TTL nodes. If the stored value is
   * unknown, this is the value that clients see.
   */
  readonly owner: bigint;
}

/** Fields of a stat that determine the kind. */
export type KindStat = Pick<Stat, 'czxid' | 'ephemeralOwner'>;

/** Returns the kind of a znode, such as ephemeral or container. The znode is identified by its path and czxid. */
export type KindSource = (path: string, stat: KindStat) => Promise<NodeKind>;

/**
 * Derives a znode's kind from the `ephemeralOwner` that clients see. ZooKeeper shows containers and TTL nodes as
 * persistent. ClickHouse Keeper reveals its containers (`KeeperNodeStats::setResponseStat`).
 */
export function nodeKind(owner: bigint): NodeKind {
  const isOwned = owner !== 0n;
  if (isOwned && BigInt.asUintN(64, owner) === CONTAINER_OWNER)
    return { kind: 'container', ttlMs: null, isKnown: true, owner };
  return { kind: isOwned ? 'ephemeral' : 'persistent', ttlMs: null, isKnown: isOwned, owner };
}

/** Whether an `ephemeralOwner` is a session id, and not the special value of a container or TTL node. */
export function isSession(owner: bigint): boolean {
  const id = BigInt.asUintN(64, owner);
  return id !== 0n && id !== CONTAINER_OWNER && id >> 40n !== TTL_PREFIX;
}

/** Returns a znode's kind as the replica knows it, or else as its stat shows it. */
export function kindIn(replica: Replica, path: string, { czxid, ephemeralOwner }: KindStat): NodeKind {
  const kind = replica.kindOf(path, czxid);
  return kind === null ? nodeKind(ephemeralOwner) : { ...kind, isKnown: true };
}

/**
 * Returns a function that looks up a znode's kind in the local replica of the tree. If there is no replica, the
 * function derives the kind from the znode's stat.
 */
export function kindsOf(replica: ReplicaSource): KindSource {
  return async (path, stat) => {
    const shown = nodeKind(stat.ephemeralOwner);
    const source = replica();
    if (shown.isKnown || source === null) return shown;
    // The replica may not have received a new node yet.
    if (source.zxid < stat.czxid) await source.reaches(stat.czxid, CATCH_UP_MS);
    return kindIn(source, path, stat);
  };
}
