import type { StatView } from '@vivarium/contract';
import { type Hides, maskedTree } from './masked-tree.ts';
import { kindIn } from './node-kind.ts';
import type { ReplicaSource } from './replica.ts';
import { replicaTree } from './replica-tree.ts';
import { statViewOf } from './stat-view.ts';
import { type TreeReader, unlessMissing } from './tree-reader.ts';

/** Maximum size of znode data that is pushed to pages with a change, bytes. Pages fetch larger data themselves. */
const DATA_MAX = 16_384;
/**
 * Maximum time to wait for the local replica to receive the transaction that fired a watch. It normally arrives within
 * a few ms.
 */
const TAP_WITHIN_MS = 50;

/** A znode after a change. */
export interface ChangedNode {
  /** Null if the znode was deleted. */
  readonly stat: StatView | null;
  /** The znode's data as base64. Missing if it is null, masked or not requested, or would need an extra read. */
  readonly data?: string;
}

/**
 * Reads a znode after a watch event, which reports that it changed but not how.
 * @param zxid the transaction that changed the znode; null if the server does not report it
 * @throws ZooKeeperError
 */
export type ChangedNodes = (path: string, zxid: number | null, wantsData: boolean) => Promise<ChangedNode>;

/** Reads changed znodes from the replica if it receives the change in time, otherwise their stat from the ensemble. */
export function changedNodes(source: ReplicaSource, ensemble: TreeReader, hides: Hides): ChangedNodes {
  return async (path, zxid, wantsData) => {
    const replica = zxid !== null && (await source()?.reaches(zxid, TAP_WITHIN_MS)) ? source() : null;
    const read =
      replica &&
      (await maskedTree(
        replicaTree(() => replica),
        hides,
      ).data(path));
    if (read === 'NONODE') return { stat: null };
    if (replica === null || read === null || read === 'NOAUTH') {
      const stat = unlessMissing(await ensemble.stat(path));
      return { stat: stat && statViewOf(stat) };
    }
    const stat = statViewOf(read.stat, kindIn(replica, path, read.stat).owner);
    if (!wantsData || read.isMasked || read.data === null || stat.dataLength > DATA_MAX) return { stat };
    return { stat, data: Buffer.from(read.data).toString('base64') };
  };
}
