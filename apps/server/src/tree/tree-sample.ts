import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { Stat } from '@vivarium/jute';
import { isSession } from './node-kind.ts';
import type { Replica, ReplicaSource } from './replica.ts';

/** Maximum number of child names to read. If a node has more children, only their count is available. */
export const NAMES_MAX = 1_000;

export interface SampledNode {
  /** Null if the data may not be read. */
  readonly data: Uint8Array | null;
  /** Session that owns the node; null if the node is not ephemeral. */
  readonly session: bigint | null;
  readonly childCount: number;
}

/** Why a read has no result. `unknown`: no permission, too many children, or the read budget is used up. */
export type Unread = 'absent' | 'unknown';

/** Read access to a part of the tree, for example to recognise which software (such as Kafka) uses a subtree. */
export interface TreeSample {
  node(path: string): Promise<SampledNode | Unread>;
  /** Returns the names of the children, sorted. */
  names(path: string): Promise<readonly string[] | Unread>;
}

/**
 * Reads from the local copy of the tree if there is one, otherwise from the ensemble, and caches each result. After
 * `readsMax` reads, further ones return 'unknown'.
 */
export class LimitedSample implements TreeSample {
  readonly #client: () => ZooKeeper;
  readonly #replica: ReplicaSource;
  readonly #nodes = new Map<string, Promise<SampledNode | Unread>>();
  readonly #names = new Map<string, Promise<readonly string[] | Unread>>();
  #left: number;

  constructor(client: () => ZooKeeper, replica: ReplicaSource, readsMax: number) {
    this.#client = client;
    this.#replica = replica;
    this.#left = readsMax;
  }

  /** Whether a read was refused because `readsMax` was used up. Results may then be incomplete. */
  get isSpent(): boolean {
    return this.#left < 0;
  }

  node(path: string): Promise<SampledNode | Unread> {
    return once(this.#nodes, path, () => this.#readNode(path));
  }

  names(path: string): Promise<readonly string[] | Unread> {
    return once(this.#names, path, () => this.#readNames(path));
  }

  async #readNode(path: string): Promise<SampledNode | Unread> {
    if (!this.#spend()) return 'unknown';
    const copy = this.#fromReplica((replica) => replica.node(path));
    if (copy?.isReadable === true && copy.data !== undefined) return sampled(copy.stat, copy.data);
    return unlessRefused(async () => {
      const client = this.#client();
      try {
        const { data, stat } = await client.getData(path);
        return sampled(stat, data ?? new Uint8Array());
      } catch (error) {
        if (!isRefusal(error, 'NOAUTH')) throw error;
        // Without the permission to read the data, ZooKeeper still returns the stat.
        const stat = await client.exists(path);
        return stat === null ? 'absent' : sampled(stat, null);
      }
    });
  }

  async #readNames(path: string): Promise<readonly string[] | Unread> {
    if (!this.#spend()) return 'unknown';
    const wanted = { after: null, limit: NAMES_MAX, order: 'name', isDescending: false } as const;
    const copy = this.#fromReplica((replica) => replica.children(path, wanted));
    if (copy !== null) return copy.more ? 'unknown' : copy.rows.map(({ name }) => name);
    return unlessRefused(async () => {
      const client = this.#client();
      const stat = await client.exists(path);
      if (stat === null) return 'absent';
      if (stat.numChildren > NAMES_MAX) return 'unknown';
      return stat.numChildren === 0 ? [] : (await client.getChildren(path)).children.sort();
    });
  }

  #spend(): boolean {
    this.#left -= 1;
    return this.#left >= 0;
  }

  /**
   * Tries a read on the local copy of the tree. Returns null if there is no copy or the read fails. The caller then
   * asks the ensemble, which may have newer data or grant more permissions.
   */
  #fromReplica<T>(read: (replica: Replica) => T): T | null {
    const replica = this.#replica();
    if (replica === null) return null;
    try {
      return read(replica);
    } catch (error) {
      if (error instanceof ZooKeeperError) return null;
      throw error;
    }
  }
}

function once<T>(known: Map<string, Promise<T>>, path: string, read: () => Promise<T>): Promise<T> {
  const found = known.get(path) ?? read();
  known.set(path, found);
  return found;
}

function sampled(stat: Stat, data: Uint8Array | null): SampledNode {
  const owner = BigInt.asUintN(64, stat.ephemeralOwner);
  return { data, session: isSession(owner) ? owner : null, childCount: stat.numChildren };
}

async function unlessRefused<T>(read: () => Promise<T>): Promise<T | Unread> {
  try {
    return await read();
  } catch (error) {
    if (isRefusal(error, 'NONODE')) return 'absent';
    if (isRefusal(error, 'NOAUTH')) return 'unknown';
    throw error;
  }
}

function isRefusal(error: unknown, codeName: string): boolean {
  return error instanceof ZooKeeperError && error.codeName === codeName;
}
