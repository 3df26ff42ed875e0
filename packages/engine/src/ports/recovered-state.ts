import type { SessionId, Zxid } from '@vivarium/jute';
import type { DataTree } from '../tree/data-tree.ts';

/** State of a member as recovered from its files. */
export interface RecoveredState {
  readonly tree: DataTree;
  /** Maps the id of each open session to its timeout in ms. */
  readonly sessions: ReadonlyMap<SessionId, number>;
  /** The last zxid in the log. */
  readonly lastZxid: Zxid;
  /** Number of transactions applied after the snapshot, and their size. Both count towards the next snapshot. */
  readonly replayed?: number;
  readonly replayedBytes?: number;
}
