import type { NodeId } from './node-id.ts';

/** ephemeralOwner value that marks a container: only the top bit is set. Source: Apache's EphemeralType. */
export const CONTAINER_OWNER = -(2n ** 63n);
export const NO_OWNER = 0n;
/** Longest lifetime of a TTL node, ms (40 bits). */
export const TTL_MS_MAX = 2 ** 40 - 1;
/** ephemeralOwner pattern of TTL nodes: top byte 0xff, two reserved zero bytes, five bytes for the TTL in ms. */
const TTL_MARK = -(2n ** 56n);
const TTL_OWNER_MAX = ttlOwner(TTL_MS_MAX);

/** Returns the ephemeralOwner value that encodes a TTL. */
export function ttlOwner(ttlMs: number): bigint {
  return TTL_MARK | BigInt(ttlMs);
}

export type OwnerKind = 'none' | 'session' | 'container' | 'ttl';

export function ownerKind(owner: bigint): OwnerKind {
  if (owner === NO_OWNER) return 'none';
  if (owner === CONTAINER_OWNER) return 'container';
  // Compare instead of shifting, which would allocate a bigint.
  return owner <= TTL_OWNER_MAX && owner >= TTL_MARK ? 'ttl' : 'session';
}

/** Returns the TTL in ms that a TTL node's ephemeralOwner value encodes. */
export function ttlMsOf(owner: bigint): number {
  return Number(owner & BigInt(TTL_MS_MAX));
}

/** Index of the ephemerals of each session, and of all container and TTL nodes (for `ContainerSweep`). */
export class OwnerIndex {
  /** An empty set stays until its session closes: a client that takes a lock again and again would recreate it. */
  readonly sessions = new Map<bigint, Set<NodeId>>();
  readonly containers = new Set<NodeId>();
  readonly ttls = new Set<NodeId>();
  ephemeralsCount = 0;

  add(node: NodeId, owner: bigint): void {
    if (owner === NO_OWNER) return;
    const kind = ownerKind(owner);
    if (kind === 'container') this.containers.add(node);
    else if (kind === 'ttl') this.ttls.add(node);
    else {
      let nodes = this.sessions.get(owner);
      if (nodes === undefined) {
        nodes = new Set();
        this.sessions.set(owner, nodes);
      }
      nodes.add(node);
      this.ephemeralsCount++;
    }
  }

  remove(node: NodeId, owner: bigint): void {
    if (owner === NO_OWNER) return;
    const kind = ownerKind(owner);
    if (kind === 'container') this.containers.delete(node);
    else if (kind === 'ttl') this.ttls.delete(node);
    else if (this.sessions.get(owner)?.delete(node) === true) this.ephemeralsCount--;
  }
}
