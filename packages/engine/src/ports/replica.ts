import type { SessionId, Zxid } from '@vivarium/jute';
import type { AuthId } from '../tree/acl.ts';
import type { LoggedEntry } from './logged-entry.ts';
import type { StepContext } from './step-context.ts';

/** A request that a learner forwarded: the client's unchanged body and the client's identities. */
export interface ForwardedRequest {
  readonly sessionId: SessionId;
  readonly cxid: number;
  readonly op: number;
  readonly body: Uint8Array;
  readonly ids: readonly AuthId[];
}

/**
 * The log, tree and sessions of a member, as Zab needs them. Zab decides what is proposed and committed, and
 * when; the replica applies transactions.
 */
export interface ZabReplica {
  /** The newest zxid in the log or in the snapshot. */
  readonly lastLogged: Zxid;
  /** The newest applied zxid. */
  readonly lastApplied: Zxid;

  /** Logs a leader's proposal unchanged and keeps it until it is committed. */
  log(proposal: LoggedEntry, step: StepContext): void;
  /** Returns the logged transactions that are not applied yet, oldest first. */
  uncommitted(): Iterable<LoggedEntry>;
  /** Applies logged transactions up to this zxid. */
  commit(upTo: Zxid, step: StepContext): void;
  /** Drops unapplied transactions after this zxid. */
  forgetAfter(zxid: Zxid): void;
  /** Proposes a learner's request. */
  propose(request: ForwardedRequest, step: StepContext): void;
  /** Sets the last zxid to that of NEWLEADER, so that our next proposal is the first of the new epoch. */
  startEpoch(newLeaderZxid: Zxid): void;

  /** Extends a session that a learner reported as active. Returns false if there is no such session. */
  touch(session: SessionId, timeoutMs: number, step: StepContext): boolean;
  /** Returns the sessions that were active on this member since the last call, to report them to the leader. */
  takeTouched(): Iterable<{ readonly sessionId: SessionId; readonly timeoutMs: number }>;
  /** Handles the leader's answer to whether a client may keep its session. */
  revalidated(session: SessionId, valid: boolean, step: StepContext): void;
  /** Called when the leader has confirmed the oldest pending `sync` request of our clients. */
  synced(step: StepContext): void;
}
