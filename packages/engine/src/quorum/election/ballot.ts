import type { QuorumVerifier } from '../verifier/verifier.ts';
import type { PeerState } from './notification.ts';
import type { Vote } from './vote.ts';

/** A vote together with the state of the member that cast it. */
export interface CastVote extends Vote {
  readonly round: number;
  readonly state: PeerState;
  readonly version: number;
}

/**
 * True if two votes support the same leader. Which other fields must match depends on the members that cast them:
 * - If either member is LOOKING: zxid, round and epoch.
 * - If both have finished electing: only the epoch, because their zxids and rounds may differ for the same leader.
 * - If both have finished and just one of them is too old to send a message version: no other field.
 *
 * Source: Apache's Vote.equals (ZOOKEEPER-1805, ZOOKEEPER-1732).
 */
function supportsSame(one: CastVote, other: CastVote): boolean {
  if (one.leader !== other.leader) return false;
  if (one.state === 'looking' || other.state === 'looking') {
    return one.zxid === other.zxid && one.round === other.round && one.peerEpoch === other.peerEpoch;
  }
  return one.version > 0 === other.version > 0 ? one.peerEpoch === other.peerEpoch : true;
}

/** The last vote of each member. */
export class Ballot {
  private readonly votes = new Map<number, CastVote>();

  clear(): void {
    this.votes.clear();
  }

  cast(sid: number, vote: CastVote): void {
    this.votes.set(sid, vote);
  }

  of(sid: number): CastVote | undefined {
    return this.votes.get(sid);
  }

  entries(): IterableIterator<[number, CastVote]> {
    return this.votes.entries();
  }

  /** True if a quorum supports `vote`. */
  carries(vote: CastVote, verifier: QuorumVerifier): boolean {
    const supporters: number[] = [];
    for (const [sid, cast] of this.votes) if (supportsSame(vote, cast)) supporters.push(sid);
    return verifier.isQuorum(supporters);
  }
}
