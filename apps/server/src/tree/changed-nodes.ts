import type { StatView } from '@vivarium/contract';
import { kindIn } from './node-kind.ts';
import type { ReplicaSource } from './replica.ts';
import { replicaTree } from './replica-tree.ts';
import { statViewOf } from './stat-view.ts';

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
  /** The znode's data as base64. Missing if it was not requested, or if fetching it would need an extra read. */
  readonly data?: string;
}

/** Reads a znode after a watch event, which reports that it changed but not how. */
export interface ChangedNodes {
  /**
   * @param zxid the transaction that changed the znode; null if the server does not report it
   * @returns null if this source cannot provide the znode
   * @throws ZooKeeperError
   */
  read(path: string, zxid: number | null, wantsData: boolean): Promise<ChangedNode | null>;
}

/** Reads changed znodes from the local replica of the tree, so that no request to the ensemble is needed. */
export function tappedNodes(source: ReplicaSource): ChangedNodes {
  return {
    async read(path, zxid, wantsData) {
      if (zxid === null || !(await source()?.reaches(zxid, TAP_WITHIN_MS))) return null;
      const replica = source();
      if (replica === null) return null;
      const read = await replicaTree(() => replica).data(path);
      if (typeof read === 'string') return read === 'NONODE' ? { stat: null } : null;
      const stat = statViewOf(read.stat, kindIn(replica, path, read.stat).owner);
      const isShown = wantsData && stat.dataLength <= DATA_MAX;
      return isShown ? { stat, data: Buffer.from(read.data ?? []).toString('base64') } : { stat };
    },
  };
}

/** Reads the stat over the dashboard's own connection. */
export function askedNodes(stat: (path: string) => Promise<StatView | null>): ChangedNodes {
  return { read: async (path) => ({ stat: await stat(path) }) };
}
