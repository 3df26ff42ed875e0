import type { Zxid } from '@vivarium/jute';
import type { QuorumVerifier } from '../verifier/verifier.ts';
import { Ballot, type CastVote } from './ballot.ts';
import { FailedLeaders } from './failed-leaders.ts';
import { NOTIFICATION_VERSION, type Notification, type PeerState } from './notification.ts';
import { beats, NEVER, type Vote } from './vote.ts';

/** Timing of an election, ms. Source: Apache's FastLeaderElection (fastleader.minNotificationInterval, …). */
export interface ElectionTimes {
  /** First interval for repeating notifications; doubles up to the maximum. */
  readonly resendMinMs: number;
  readonly resendMaxMs: number;
  /** How long to wait for a better vote once a quorum agrees. */
  readonly finalizeMs: number;
}

/**
 * Default election timing. Apache's maximum resend interval is 60 s; ours is shorter, so that a member that was
 * partitioned for minutes rejoins quickly.
 */
const ELECTION_TIMES: ElectionTimes = { resendMinMs: 200, resendMaxMs: 1600, finalizeMs: 200 };

/** This member's id, configuration and history, as the election needs them. */
export interface Candidate {
  readonly sid: number;
  readonly verifier: QuorumVerifier;
  /**
   * Quorum verifier of the committed configuration, ignoring any proposed one. Only a voter of the committed
   * configuration can lead, and we join an established leader only if a quorum of those voters follows it. Defaults to
   * `verifier`.
   */
  readonly inForce?: QuorumVerifier;
  /** True only for a configured observer. A server outside the configuration becomes a non-voting follower instead. */
  readonly isObserver?: boolean;
  /** The configuration text of the member, sent with each notification. */
  readonly config: string;
  readonly lastLoggedZxid: Zxid;
  readonly currentEpoch: number;
}

/** Network operations that an election needs to reach the other members. */
export interface ElectionNetwork {
  send(sid: number, notification: Notification): void;
  /** False if notifications are queued and none has been sent. The election then reconnects instead of resending. */
  haveDelivered(): boolean;
  dialAll(): void;
  /** Reconnects to a member if its connection has been silent for too long. */
  renew(sid: number): void;
  /** Tries to reach a member that has no link to us. */
  seek(sid: number): void;
  /** True while the member refuses connections and has no link to us. */
  isUnreachable(sid: number): boolean;
}

export interface ElectionOutcome extends Vote {
  readonly round: number;
  readonly state: Exclude<PeerState, 'looking'>;
  /** How the election ended: by the votes of this round, or by joining a member that leads already. */
  readonly by: 'round' | 'joined';
}

/**
 * Fast leader election as a state machine: it receives messages and the time, and decides what to send. It
 * selects a leader; discovery then verifies that this leader has a quorum.
 */
export class Election {
  /** Number of the current election round (Apache's logical clock). */
  round = 0;
  /** Our state; `looking` from `start` until there is an outcome. */
  state: PeerState = 'looking';
  /** Our current vote during an election. */
  proposal: Vote;
  private readonly failedLeaders = new FailedLeaders();
  private candidate: Candidate;
  private favourite: number | null = null;
  private readonly links: ElectionNetwork;
  private readonly times: ElectionTimes;
  private readonly thisRound = new Ballot();
  private readonly settled = new Ballot();
  /** Votes of the members whose last notification in this election said that they lead. */
  private readonly leaders = new Map<number, CastVote>();
  private startedMs = 0;
  private resendMs = 0;
  private resendAtMs = 0;
  /** When the wait for a better vote ends, monotonic ms; null while no quorum supports our vote. */
  private finalAtMs: number | null = null;
  /** Our final vote in the last election, sent in reply to members that are still electing. */
  private lastVote: CastVote;

  constructor(candidate: Candidate, links: ElectionNetwork, times: ElectionTimes = ELECTION_TIMES) {
    this.candidate = candidate;
    this.links = links;
    this.times = times;
    this.proposal = this.initialVote();
    this.lastVote = this.cast(this.proposal, 'looking');
  }

  /**
   * Starts a new round. Call it whenever the member has no leader. The first vote is for `favourite`, or for this
   * member if that is null.
   */
  start(candidate: Candidate, nowMs: number, favourite: number | null = null): ElectionOutcome | null {
    this.favourite = favourite;
    this.candidate = candidate;
    this.state = 'looking';
    this.round++;
    this.thisRound.clear();
    this.settled.clear();
    this.leaders.clear();
    this.startedMs = nowMs;
    this.resendMs = this.times.resendMinMs;
    this.resendAtMs = nowMs + this.resendMs;
    return this.propose(this.initialVote(), nowMs);
  }

  /** Resends notifications that may have been lost. Returns the outcome once the wait for a better vote is over. */
  tick(nowMs: number): ElectionOutcome | null {
    if (this.state !== 'looking') return null;
    if (this.finalAtMs !== null) {
      if (nowMs >= this.finalAtMs || this.allHeardAgree()) return this.settleRound(nowMs);
      for (const sid of this.candidate.verifier.voters) this.links.seek(sid);
    }
    if (nowMs >= this.resendAtMs && this.finalAtMs === null) {
      for (const sid of this.candidate.verifier.voters) this.links.renew(sid);
      if (this.links.haveDelivered()) this.broadcast();
      else this.links.dialAll();
      this.resendMs = Math.min(this.resendMs * 2, this.times.resendMaxMs);
      this.resendAtMs = nowMs + this.resendMs;
    }
    return null;
  }

  /** Handles a notification from server `sid`. Returns the outcome if this ends the election. */
  receive(sid: number, notification: Notification, nowMs: number): ElectionOutcome | null {
    if (!this.candidate.verifier.voters.has(sid)) {
      // Answer non-voters (observers, probes), but never count their votes. Answer only if the sender is LOOKING:
      // otherwise two non-voters that both have a leader would answer each other for ever.
      if (notification.state === 'looking')
        this.answer(sid, this.state === 'looking' ? this.cast(this.proposal, 'looking') : this.lastVote);
      return null;
    }
    if (this.state !== 'looking') {
      if (notification.state === 'looking') this.answer(sid, this.lastVote);
      return null;
    }
    this.resendAtMs = nowMs + this.resendMs;
    if (notification.state === 'leading' && notification.leader === sid) this.leaders.set(sid, notification);
    else this.leaders.delete(sid);
    if (notification.state === 'looking' && notification.round < this.round) {
      this.answer(sid, this.cast(this.proposal, 'looking'));
      return null;
    }
    // A member that is a voter only in a proposed configuration nominates no candidate (`NEVER`). It ignores votes
    // of earlier rounds, so we must adopt its round; otherwise it would never support our candidate.
    if (notification.state === 'looking' && notification.leader === NEVER && notification.round > this.round)
      return this.receiveLooking(sid, notification, nowMs);
    if (!this.candidate.verifier.voters.has(notification.leader)) return null;
    if (notification.state === 'looking') return this.receiveLooking(sid, notification, nowMs);
    if (notification.state === 'observing') return null;
    if (this.failedLeaders.isPassedOver(notification.leader, nowMs - this.startedMs)) return null;
    return this.receiveSettled(sid, notification);
  }

  /**
   * Updates our final vote to the epoch that the leader established. Otherwise a member that joins late could never
   * collect a quorum of identical votes (packages/jute/README.md, pitfall 6).
   */
  establish(epoch: number): void {
    this.lastVote = { ...this.lastVote, peerEpoch: epoch };
    this.failedLeaders.clear();
  }

  /** Call when this member stops following. `wasConnected` is false if it never reached the leader. */
  leftLeader(wasConnected: boolean): void {
    if (wasConnected) this.failedLeaders.reached(this.lastVote.leader);
    else this.failedLeaders.failed(this.lastVote.leader);
  }

  /** Accepts the leader that a new configuration designates, without an election. */
  appoint(candidate: Candidate, leader: number): ElectionOutcome {
    this.candidate = candidate;
    this.round++;
    this.thisRound.clear();
    this.settled.clear();
    this.proposal = { leader, zxid: candidate.lastLoggedZxid, peerEpoch: candidate.currentEpoch };
    return this.settle(this.cast(this.proposal, 'looking'), 'joined');
  }

  /** Resends our final vote with the state LOOKING, because a member that has a leader replies only to that state. */
  repeatVote(to: number): void {
    this.answer(to, { ...this.lastVote, state: 'looking' });
  }

  private receiveLooking(sid: number, notification: Notification, nowMs: number): ElectionOutcome | null {
    if (this.candidate.lastLoggedZxid === -1 || notification.zxid === -1) return null;
    if (notification.round > this.round) {
      this.round = notification.round;
      this.thisRound.clear();
      const initial = this.initialVote();
      this.propose(this.isBetter(notification, initial, nowMs) ? voteOf(notification) : initial, nowMs);
    } else if (this.isBetter(notification, this.proposal, nowMs)) {
      this.propose(voteOf(notification), nowMs);
    } else if (this.isBetter(this.proposal, notification, nowMs)) {
      // The sender missed our better vote, because it still had a leader then. Resend the vote now instead of waiting
      // for the resend timer.
      this.answer(sid, this.cast(this.proposal, 'looking'));
    }
    this.thisRound.cast(sid, { ...notification });
    return this.evaluateVotes(nowMs);
  }

  /**
   * Handles a notification from a member that has a leader. We join that leader if a quorum follows it and the leader
   * itself reports LEADING.
   *
   * During a reconfig, only a quorum of the committed configuration is required. The leader may not know the proposed
   * configuration that we hold, so it might never get a quorum of that configuration.
   */
  private receiveSettled(sid: number, notification: Notification): ElectionOutcome | null {
    const vote: CastVote = { ...notification };
    const { inForce } = this;
    if (notification.round === this.round) {
      this.thisRound.cast(sid, vote);
      if (this.thisRound.carries(vote, inForce) && this.leads(this.thisRound, vote)) {
        return this.settle(vote, 'joined');
      }
    }
    this.settled.cast(sid, vote);
    if (!this.settled.carries(vote, inForce) || !this.leads(this.settled, vote)) return null;
    this.round = notification.round;
    return this.settle(vote, 'joined');
  }

  /** True if the server named in `vote` reports that it leads. If the vote names us, it must be from our round. */
  private leads(ballot: Ballot, vote: CastVote): boolean {
    if (vote.leader === this.candidate.sid) return this.round === vote.round;
    return ballot.of(vote.leader)?.state === 'leading';
  }

  private propose(vote: Vote, nowMs: number): ElectionOutcome | null {
    this.proposal = voteOf(vote);
    this.finalAtMs = null;
    const own = this.cast(this.proposal, 'looking');
    if (this.candidate.verifier.voters.has(this.candidate.sid)) this.thisRound.cast(this.candidate.sid, own);
    this.broadcast();
    return this.evaluateVotes(nowMs);
  }

  /** Starts the finalize timer once a quorum supports our vote. A better vote restarts the timer. */
  private evaluateVotes(nowMs: number): ElectionOutcome | null {
    const own = this.cast(this.proposal, 'looking');
    if (!this.thisRound.carries(own, this.candidate.verifier)) {
      this.finalAtMs = null;
      return null;
    }
    this.finalAtMs ??= nowMs + this.times.finalizeMs;
    return this.allHeardAgree() ? this.settleRound(nowMs) : null;
  }

  /**
   * True if no better vote can arrive, because every voter either supports our vote in this round or refuses
   * connections. The wait for a better vote (`finalizeMs`) can then be skipped.
   *
   * Skipping is safe for two reasons:
   * 1. The wait only improves the choice. Discovery still asks a quorum for its epochs, and rejects a leader whose log
   *    is behind.
   * 2. If a voter starts right after it refused our connection, it finds an elected leader. The same would happen if it
   *    started after the wait.
   */
  private allHeardAgree(): boolean {
    const own = this.cast(this.proposal, 'looking');
    const supporters = new Ballot();
    for (const [sid, vote] of this.thisRound.entries()) supporters.cast(sid, vote);
    for (const sid of this.candidate.verifier.voters) {
      const vote = supporters.of(sid);
      const supports =
        vote !== undefined &&
        vote.leader === own.leader &&
        vote.round === own.round &&
        vote.zxid === own.zxid;
      if (!supports && !this.links.isUnreachable(sid)) return false;
    }
    return true;
  }

  private settleRound(nowMs: number): ElectionOutcome {
    const waiting = this.waitingLeader(nowMs);
    if (waiting === null) return this.settle(this.cast(this.proposal, 'looking'), 'round');
    this.round = waiting.round;
    return this.settle(waiting, 'joined');
  }

  /**
   * Returns the vote of a member that leads already, with a history as new as that of this round's winner. We follow it
   * instead of making a second leader. Otherwise voters that cannot follow could elect two leaders in turn for ever,
   * each of which waits for the other as a follower. Discovery checks this leader like any other.
   */
  private waitingLeader(nowMs: number): CastVote | null {
    const { proposal, lastVote } = this;
    if (this.leaders.has(proposal.leader)) return null;
    for (const [sid, vote] of this.leaders) {
      const hasLeftIt = lastVote.leader === sid && lastVote.round === vote.round;
      if (hasLeftIt || this.links.isUnreachable(sid) || !this.isEligible(sid, nowMs)) continue;
      // With equal server ids, only the histories are compared.
      if (!beats({ ...proposal, leader: sid }, vote)) return vote;
    }
    return null;
  }

  private settle(vote: CastVote, by: ElectionOutcome['by']): ElectionOutcome {
    const { sid, verifier, isObserver = !verifier.voters.has(sid) } = this.candidate;
    const learning: PeerState = isObserver ? 'observing' : 'following';
    this.state = vote.leader === sid ? 'leading' : learning;
    this.finalAtMs = null;
    this.lastVote = { ...voteOf(vote), round: vote.round, state: this.state, version: NOTIFICATION_VERSION };
    return { ...voteOf(vote), round: vote.round, state: this.state as ElectionOutcome['state'], by };
  }

  private isBetter(challenger: Vote, holder: Vote, nowMs: number): boolean {
    return this.isEligible(challenger.leader, nowMs) && beats(challenger, holder);
  }

  private isEligible(sid: number, nowMs: number): boolean {
    return this.inForce.weight(sid) > 0 && !this.failedLeaders.isPassedOver(sid, nowMs - this.startedMs);
  }

  private get inForce(): QuorumVerifier {
    return this.candidate.inForce ?? this.candidate.verifier;
  }

  private initialVote(): Vote {
    const { sid, lastLoggedZxid, currentEpoch } = this.candidate;
    if (this.inForce.voters.has(sid))
      return { leader: this.favourite ?? sid, zxid: lastLoggedZxid, peerEpoch: currentEpoch };
    return { leader: NEVER, zxid: NEVER as Zxid, peerEpoch: NEVER };
  }

  private cast(vote: Vote, state: PeerState): CastVote {
    return { ...voteOf(vote), round: this.round, state, version: NOTIFICATION_VERSION };
  }

  private broadcast(): void {
    const own = this.cast(this.proposal, 'looking');
    for (const sid of this.candidate.verifier.voters) if (sid !== this.candidate.sid) this.answer(sid, own);
  }

  private answer(sid: number, vote: CastVote): void {
    this.links.send(sid, { ...vote, config: this.candidate.config });
  }
}

function voteOf({ leader, zxid, peerEpoch }: Vote): Vote {
  return { leader, zxid, peerEpoch };
}
