import type { Zxid } from '@vivarium/jute';
import type { EnsembleEventBody, Reason } from '@vivarium/timeline';
import type { RecoveredState } from '../ports/recovered-state.ts';
import type { StepContext } from '../ports/step-context.ts';
import type { QuorumConfiguration } from './configuration.ts';
import type { Candidate } from './election/election.ts';
import type { PeerState } from './election/notification.ts';
import type { Membership } from './membership.ts';
import type { SnapshotSink } from './zab/learner.ts';
import type { QuorumIdentity, QuorumTimes, SnapshotStream } from './zab/role-ports.ts';

export interface PeerConfig {
  readonly sid: number;
  readonly membership: Membership;
  /** Configuration that was proposed but not yet committed when this member last stopped. */
  readonly proposed?: Membership | null;
  /** If true, clients may change the membership, and the leader assigns a version to a configuration that has none. */
  readonly reconfigEnabled?: boolean;
  /** If true (the default), a reconfig must leave at least two voters. If false, one voter is enough. */
  readonly standaloneEnabled?: boolean;
  readonly times: QuorumTimes;
  /** Maximum payload of a quorum packet: jute.maxbuffer plus an extra allowance. */
  readonly packetBytesMax: number;
  /** Zxid counter at which a leader steps down to start a new epoch. Defaults to just below the 32-bit limit. */
  readonly counterLimit?: number;
}

/** Returns a member's identity as a live view: it reflects later changes of `configuration`. */
export function identityOf({ sid, times }: PeerConfig, configuration: QuorumConfiguration): QuorumIdentity {
  return {
    sid,
    verifier: configuration,
    get voters() {
      return configuration.votersInForce;
    },
    get inForce() {
      return configuration.inForce;
    },
    get configText() {
      return configuration.text;
    },
    get configVersion() {
      return configuration.version;
    },
    times,
  };
}

/** Describes this member as an election candidate. `config` always reflects the latest committed configuration. */
export function candidateOf(
  identity: QuorumIdentity,
  isObserver: boolean,
  lastLoggedZxid: Zxid,
  currentEpoch: number,
): Candidate {
  const { sid, verifier } = identity;
  return {
    ...{ sid, verifier, isObserver, lastLoggedZxid, currentEpoch },
    get inForce() {
      return identity.inForce ?? verifier;
    },
    get config() {
      return identity.configText;
    },
  };
}

/** Callbacks through which a `Peer` (the quorum protocol) controls the member that owns it. */
export interface PeerOwner {
  /** Lets clients connect: this member has a role and is in sync. */
  startServing(as: Exclude<PeerState, 'looking'>, step: StepContext): void;
  /** Disconnects all clients. Pending requests get no reply. */
  stopServing(reason: Reason, step: StepContext): void;
  /** Keeps the clients connected until the next leader serves, then sends their requests to that leader. */
  awaitLeader(reason: Reason, step: StepContext): void;
  /** If `isHeld` is true, starts queuing our clients' writes. If it is false, sends the queued writes to the leader. */
  holdWrites(isHeld: boolean, step: StepContext): void;
  streamSnapshot(): SnapshotStream;
  receiveSnapshot(zxid: Zxid): SnapshotSink;
  /** Switches to the tree from the leader's snapshot. `Peer.snapshotInstalled` is called once it is on disk. */
  installSnapshot(step: StepContext): void;
  /**
   * Replaces the tree with the state recovered from disk. Called when a log truncation has removed transactions that
   * were already applied.
   */
  recovered(state: RecoveredState): void;
  note(event: EnsembleEventBody): void;
}
