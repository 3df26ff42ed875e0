import type { Reason } from '@vivarium/timeline';
import type { LinkId } from '../../ports/input.ts';
import type { LeaderPhase } from '../quorum-view.ts';
import type { QuorumVerifier } from '../verifier/verifier.ts';
import type { LearnerHandler } from '../zab/learner-handler.ts';
import type { Notification } from './notification.ts';

/** How long a leader waits before giving up when no quorum seems possible, ms. Followers may still be connecting. */
const GRACE_MS = 1000;

/** Interval for polling the votes of voters that have not connected to this leader, ms. */
const ASK_EVERY_MS = 500;

/** The parts of the local leader that `DissentTracker` uses. */
interface LocalLeader {
  readonly phase: LeaderPhase;
  readonly handlers: ReadonlyMap<LinkId, Pick<LearnerHandler, 'sid' | 'phase'>>;
  readonly epochAcks: ReadonlySet<number>;
  giveUp(reason: Reason): void;
}

interface Links {
  isUnreachable(sid: number): boolean;
  renew(sid: number): void;
}

/** The election that made us leader. */
interface WonElection {
  repeatVote(to: number): void;
}

/**
 * Tracks which leader the other members support, so that an elected leader notices when it cannot get a quorum. That
 * happens if a better vote arrives just after the election. Without this class, the leader would wait for the whole
 * initLimit.
 *
 * Example with five voters: servers 1 to 4 elect server 4. Then server 5 appears with a better vote, and servers 1 to 3
 * follow it. Server 4 detects that here and gives up.
 *
 * A vote can be lost when a link breaks, and a member that has a leader names that leader only when asked. So until a
 * quorum has connected, we resend our winning vote to the missing voters. A voter that has a leader replies with that
 * leader, and a voter in an older round adopts our round (both as in FastLeaderElection). A voter that was partitioned
 * hears from us again.
 *
 * Giving up is safe: a leader without a quorum in its epoch has not promised anything to anyone.
 */
export class DissentTracker {
  private readonly supported = new Map<number, number>();
  private readonly self: number;
  private readonly verifier: QuorumVerifier;
  private readonly links: Links;
  private readonly election: WonElection;
  private sinceMs: number | null = null;
  private askAtMs: number | null = null;

  constructor(self: number, verifier: QuorumVerifier, links: Links, election: WonElection) {
    this.self = self;
    this.verifier = verifier;
    this.links = links;
    this.election = election;
  }

  /** Resets for a new election. */
  clear(): void {
    this.supported.clear();
    this.sinceMs = null;
    this.askAtMs = null;
  }

  /** Records which leader the member `sid` supports. `round` is our own election round. */
  heard(sid: number, { leader, state, round: theirs }: Notification, round: number): void {
    if (!this.verifier.voters.has(sid) || (state === 'looking' && theirs < round)) return;
    this.supported.set(sid, leader);
  }

  /** Makes a newly elected leader give up if it can no longer gather a quorum of followers. */
  judge(leader: LocalLeader, nowMs: number): void {
    if (leader.phase === 'broadcast') return;
    const learners = countingLearners(leader);
    if (leader.phase === 'discovery') this.ask(learners, nowMs);
    if (this.isHopeless(learners, leader.phase !== 'discovery', nowMs))
      leader.giveUp({ code: 'noQuorumSupport' });
  }

  private ask(learners: ReadonlySet<number>, nowMs: number): void {
    this.askAtMs ??= nowMs + ASK_EVERY_MS;
    if (nowMs < this.askAtMs) return;
    this.askAtMs = nowMs + ASK_EVERY_MS;
    for (const sid of this.verifier.voters) {
      if (sid === this.self || learners.has(sid)) continue;
      this.links.renew(sid);
      this.election.repeatVote(sid);
    }
  }

  /**
   * True if this leader has had no chance of a quorum for `GRACE_MS`. Until a quorum has connected, every reachable
   * voter that supports no other leader counts as a possible follower. After that, only connected voters count, because
   * a voter that disconnected has started a new election.
   */
  private isHopeless(learners: ReadonlySet<number>, hasQuorumCome: boolean, nowMs: number): boolean {
    const { self } = this;
    const possible = [...this.verifier.voters].filter((sid) => {
      if (sid === self || learners.has(sid)) return true;
      if (hasQuorumCome || this.links.isUnreachable(sid)) return false;
      return (this.supported.get(sid) ?? self) === self;
    });
    if (this.verifier.isQuorum(possible)) {
      this.sinceMs = null;
      return false;
    }
    this.sinceMs ??= nowMs;
    return nowMs - this.sinceMs >= GRACE_MS;
  }
}

/**
 * Returns the connected learners that can still give a leader its quorum. A learner acknowledges an epoch only once. If
 * that ACKEPOCH was lost with its link, it can only wait for a quorum of others, or for a new epoch.
 */
function countingLearners({ phase, handlers, epochAcks }: LocalLeader): Set<number> {
  const counting = [...handlers.values()].filter(
    (learner) => phase !== 'acknowledging' || learner.phase !== 'ready' || epochAcks.has(learner.sid),
  );
  return new Set(counting.map(({ sid }) => sid));
}
