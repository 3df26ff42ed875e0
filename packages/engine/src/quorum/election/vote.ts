import type { Zxid } from '@vivarium/jute';

/** The leader that a member supports, with the values that decide between candidates. */
export interface Vote {
  readonly leader: number;
  /** Last logged zxid of the proposed leader. */
  readonly zxid: Zxid;
  /** currentEpoch of the proposed leader or, once it leads, the epoch that it established. */
  readonly peerEpoch: number;
}

/**
 * Placeholder for every field in the `Vote` of a member that is not a voter. The value is Java's Long.MIN_VALUE, which
 * a JavaScript number holds exactly because it is a power of two.
 */
export const NEVER = -(2 ** 63);

/** True when `challenger` beats `holder`: by epoch, then zxid, then sid. */
export function beats(challenger: Vote, holder: Vote): boolean {
  if (challenger.peerEpoch !== holder.peerEpoch) return challenger.peerEpoch > holder.peerEpoch;
  if (challenger.zxid !== holder.zxid) return challenger.zxid > holder.zxid;
  return challenger.leader > holder.leader;
}
