import type { Change, StatView } from '@vivarium/contract';
import { beginningOf } from './listing/listing.ts';
import { type MaskPredicate, maskedTree } from './masked-tree.ts';
import { kindIn } from './node-kind.ts';
import type { ReplicaSource } from './replica.ts';
import { replicaTree } from './replica-tree.ts';
import { statViewOf } from './stat-view.ts';
import type { DataRead, TreeReader } from './tree-reader.ts';

/** Maximum size of znode data that is pushed to pages with a change, bytes. Pages fetch larger data themselves. */
const DATA_MAX = 16_384;
/**
 * Maximum time to wait for the local replica to receive the transaction that fired a watch. It normally arrives within
 * a few ms.
 */
export const TAP_WITHIN_MS = 50;
const RETAINED_SMALL_MAX = 5_000;
const REFUSED = { NONODE: { stat: null }, NOAUTH: { stat: null, isDenied: true } } as const;

/** A znode after a change, as the stream sends it. */
export type ChangedNode = Omit<Extract<Change, { kind: 'znode' }>, 'kind' | 'change' | 'path'>;

/** What the pages show of a znode besides its stat: the beginning of its value, and all of it. */
interface RequestedFields {
  readonly text?: boolean;
  readonly data?: boolean;
}

/**
 * Reads a znode after a watch event, which reports that it changed but not how.
 * @param zxid a transaction that the result must include; null if the server does not report it
 * @throws ZooKeeperError
 */
export type ChangedNodes = (
  path: string,
  zxid: number | null,
  wanted: RequestedFields,
) => Promise<ChangedNode>;

/** Reads changed znodes from the replica if it receives the change in time, otherwise from the ensemble. */
export function changedNodes(
  source: ReplicaSource,
  ensemble: TreeReader,
  isMasked: MaskPredicate,
): ChangedNodes {
  /** Znodes whose value was small when it was last read. They are read without asking for their size first. */
  const small = new Set<string>();
  const fromEnsemble = async (path: string, wanted: RequestedFields): Promise<ChangedNode> => {
    if (!wanted.text || !small.delete(path)) {
      const stat = await ensemble.stat(path);
      if (typeof stat === 'string') return REFUSED[stat];
      if (!wanted.text || stat.dataLength > DATA_MAX) return { stat: statViewOf(stat) };
    }
    const read = await maskedTree(ensemble, isMasked).data(path);
    if (read === 'NONODE') return REFUSED.NONODE;
    // ZooKeeper before 3.9.2 returns the stat even without the read permission.
    if (read === 'NOAUTH') return { ...(await fromEnsemble(path, {})), isDenied: true };
    if (small.size >= RETAINED_SMALL_MAX) small.clear();
    if (read.stat.dataLength <= DATA_MAX) small.add(path);
    return withValue(statViewOf(read.stat), read, wanted);
  };
  return async (path, zxid, wanted) => {
    const replica = zxid !== null && (await source()?.reaches(zxid, TAP_WITHIN_MS)) ? source() : null;
    if (replica === null) return fromEnsemble(path, wanted);
    const copy = replicaTree(() => replica);
    const read = await maskedTree(copy, isMasked).data(path);
    if (read === 'NONODE') return REFUSED.NONODE;
    if (read === 'NOAUTH') return fromEnsemble(path, wanted);
    return withValue(statViewOf(read.stat, kindIn(replica, path, read.stat).owner), read, wanted);
  };
}

function withValue(stat: StatView, { data, isMasked }: DataRead, wanted: RequestedFields): ChangedNode {
  if (isMasked) return wanted.text ? { stat, text: null, isMasked } : { stat };
  const isSent = wanted.data && data !== null && stat.dataLength <= DATA_MAX;
  return {
    stat,
    ...(wanted.text && { text: data === null ? '' : beginningOf(data) }),
    ...(isSent && { data: Buffer.from(data).toString('base64') }),
  };
}
