import { type Transaction, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { ErrorCode, type Stat, ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { isTransient } from '../../base/faults.ts';
import { orNull, type TreeReader } from '../../tree/tree-reader.ts';
import { cheapStat } from '../plans/current-node.ts';

/** Far below the default `jute.maxbuffer`, because a server does not report its limit. */
const MULTI_BYTES_MAX = 16_384;
/** Bytes of an operation besides its path and data, with the open ACL. */
const OPERATION_BYTES = 48;
/** How often the stats of created znodes are requested. The client waits for a connection each time. */
const READ_ATTEMPTS = 3;

/** A write as one operation of a multi. */
export interface MultiWrite<T> {
  readonly path: string;
  /** Size of the data that it sends. */
  readonly bytes: number;
  readonly addTo: (multi: Transaction) => void;
  /** @param czxid that of the znodes which the multi has created */
  readonly result: (czxid: Zxid) => T;
}

/** The multi of a write was refused, so nothing of it was applied. The write itself may be valid. */
export class RolledBack extends ZooKeeperError {
  constructor() {
    super(ErrorCode.runtimeInconsistency);
  }
}

export function fitsMulti(operation: MultiWrite<unknown> | undefined): boolean {
  return operation !== undefined && sizeOf(operation) <= MULTI_BYTES_MAX;
}

/** Returns the size that a multi of these many operations can reach, with its header and the chroot of each path. */
export function largestMulti(operations: number, chroot: string): number {
  return MULTI_BYTES_MAX + OPERATION_BYTES + operations * Buffer.byteLength(chroot);
}

function sizeOf({ path, bytes }: MultiWrite<unknown>): number {
  return OPERATION_BYTES + Buffer.byteLength(path) + bytes;
}

interface Group {
  readonly operations: MultiWrite<unknown>[];
  readonly committed: Promise<Zxid>;
  bytes: number;
}

/** Joins the writes that are sent in one go into multis, in order. A request costs a server far more than an operation. */
export class JoinedWrites {
  readonly #client: ZooKeeper;
  readonly #tree: TreeReader;
  readonly #onCommit: () => void;
  #open: Group | null = null;

  /** @param tree reads with the same client */
  constructor(client: ZooKeeper, tree: TreeReader, onCommit: () => void) {
    this.#onCommit = onCommit;
    this.#client = client;
    this.#tree = tree;
  }

  /** @throws RolledBack, and the errors of a lost connection */
  send<T>(operation: MultiWrite<T>): Promise<T> {
    const bytes = sizeOf(operation);
    if (this.#open === null || this.#open.bytes + bytes > MULTI_BYTES_MAX) {
      const operations: MultiWrite<unknown>[] = [];
      this.#open = {
        operations,
        bytes: 0,
        committed: Promise.resolve().then(() => this.#commit(operations)),
      };
    }
    this.#open.operations.push(operation);
    this.#open.bytes += bytes;
    return this.#open.committed.then(operation.result);
  }

  /** Resolves to the czxid of the new znodes; 0 if the operations are no creates. */
  async #commit(operations: readonly MultiWrite<unknown>[]): Promise<Zxid> {
    this.#open = null;
    const multi = this.#client.multi();
    for (const { addTo } of operations) addTo(multi);
    const [first] = await multi.commit().catch((error: unknown) => {
      throw isTransient(error) ? error : new RolledBack();
    });
    this.#onCommit();
    return first?.type === 'created' ? (first.stat?.czxid ?? this.#czxidOf(operations)) : ZERO_ZXID;
  }

  /** Older servers return no stats from a multi. A znode that another client has replaced since has a higher czxid. */
  async #czxidOf(operations: readonly MultiWrite<unknown>[]): Promise<Zxid> {
    const { lastZxid } = this.#client;
    const stats = await this.#statsOf(operations);
    return Math.min(lastZxid, ...stats.map((stat) => stat?.czxid ?? lastZxid)) as Zxid;
  }

  async #statsOf(created: readonly MultiWrite<unknown>[], attempt = 1): Promise<(Stat | null)[]> {
    try {
      const reads = created.map(({ path, bytes }) => cheapStat(this.#tree, path, bytes));
      return (await Promise.all(reads)).map(orNull);
    } catch (error) {
      const isLost = error instanceof ZooKeeperError && error.code === ErrorCode.connectionLoss;
      if (isLost && attempt < READ_ATTEMPTS) return this.#statsOf(created, attempt + 1);
      // The znodes were created, so the job must look for them instead of counting them as failed.
      throw new ZooKeeperError(ErrorCode.connectionLoss, null, true);
    }
  }
}
