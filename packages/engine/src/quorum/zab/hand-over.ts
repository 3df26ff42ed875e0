import { ByteWriter, ErrorCode, PacketType, type QuorumPacket, type Zxid } from '@vivarium/jute';
import type { Reason } from '@vivarium/timeline';
import type { LinkId } from '../../ports/input.ts';
import type { StepContext } from '../../ports/step-context.ts';
import type { LeaderPhase } from '../quorum-view.ts';
import type { LearnerHandler } from './learner-handler.ts';
import type { LearnerRequests } from './learner-requests.ts';
import { packet } from './packets.ts';
import type { Proposals } from './proposals.ts';
import type { RolePorts } from './role-ports.ts';

/** The parts of `Leader` that a hand-over uses. */
interface HandOverLeader {
  readonly phase: LeaderPhase;
  readonly over: Reason | null;
  readonly ports: RolePorts;
  readonly handlers: ReadonlyMap<LinkId, LearnerHandler>;
  readonly requests: LearnerRequests;
  readonly proposals: Proposals;
  readonly lastProposed: Zxid;
  readonly lastCommitted: Zxid;
}

/**
 * Graceful leadership transfer. First a successor must answer a ping, which proves that it has received all earlier
 * proposals. Then the leader stops accepting writes and waits until all outstanding proposals are committed.
 *
 * The successor is named behind the last commit. So each member knows that a request without an answer was never
 * proposed, and can send it to the next leader while its client stays connected.
 */
export class HandOver {
  /** True while a hand-over is in progress. If it fails, this member stays the leader. */
  isRunning = false;
  private readonly leader: HandOverLeader;
  /** The follower chosen as the next leader; null until a candidate has answered its ping. */
  private successor: LearnerHandler | null = null;
  /** Sequence number of the ping that each candidate must answer to become the successor. */
  private readonly pings = new Map<LearnerHandler, number>();
  /** When to give up, monotonic ms. */
  private untilMs = 0;

  constructor(leader: HandOverLeader) {
    this.leader = leader;
  }

  /** Starts a leader hand-over to server `to` (null: any voter). Returns an error code if that is not possible. */
  begin(to: number | null, step: StepContext): ErrorCode {
    const { phase, ports, handlers, lastProposed } = this.leader;
    const { sid, voters, times } = ports.identity;
    if (phase !== 'broadcast' || to === sid) return ErrorCode.newConfigNoQuorum;
    if (this.isRunning) return ErrorCode.reconfigInProgress;
    const found = successorsAmong(handlers.values(), voters, to);
    if (found.length === 0) return ErrorCode.newConfigNoQuorum;
    this.isRunning = true;
    this.untilMs = step.at.monotonicMs + times.syncLimitTicks * times.tickTimeMs;
    for (const each of found) {
      each.ping(lastProposed);
      this.pings.set(each, each.pingsSent);
    }
    return ErrorCode.ok;
  }

  /** Aborts the hand-over and resumes writes if the hand-over has timed out or the successor is no longer eligible. */
  tick(step: StepContext): void {
    if (!this.isRunning || (step.at.monotonicMs < this.untilMs && this.isPossible)) return;
    const { ports, requests } = this.leader;
    this.isRunning = false;
    this.successor = null;
    this.pings.clear();
    requests.isHeld = false;
    ports.holdWrites(false);
    requests.takeWaiting(step);
  }

  /** Advances the hand-over if possible. The successor is announced only after all commits have been sent. */
  consider(): void {
    const { over, ports, handlers, requests, proposals, lastCommitted } = this.leader;
    if (!this.isRunning || over !== null) return;
    if (this.successor === null) {
      this.successor = this.answered();
      if (this.successor === null) return;
      requests.isHeld = true;
      ports.holdWrites(true);
    }
    const { successor } = this;
    if (!this.isPossible || proposals.size > 0) return;
    if (successor.acceptsHandOver) {
      const named = handOverPacket(successor.sid, lastCommitted);
      // Notify the next leader first, so that it is already listening when the other learners connect to it.
      const others = [...handlers.values()].filter((each) => each !== successor);
      for (const each of [successor, ...others])
        if (each.phase === 'active' && each.acceptsHandOver) each.send(named);
    }
    ports.succeededBy(successor.sid, successor.acceptsHandOver);
  }

  /** False if the successor has disconnected, or has lost its vote through a reconfig. */
  private get isPossible(): boolean {
    const { successor, leader } = this;
    if (successor === null) return true;
    return leader.handlers.has(successor.link) && leader.ports.identity.voters.has(successor.sid);
  }

  private answered(): LearnerHandler | null {
    for (const [handler, sent] of this.pings) if (handler.pingsAnswered >= sent) return handler;
    return null;
  }
}

/**
 * Returns the followers that may lead next. `named` is the requested successor, or null if any voter will do.
 *
 * Apache's followers do not understand the `handOver` packet, so they qualify only if there is no other candidate and
 * `named` is null. In that case only the follower with the highest sid is returned, because an election prefers it.
 */
function successorsAmong(
  handlers: Iterable<LearnerHandler>,
  voters: ReadonlySet<number>,
  named: number | null,
): readonly LearnerHandler[] {
  const inSync = [...handlers].filter((each) => each.phase === 'active' && voters.has(each.sid));
  const ours = inSync.filter((each) => each.acceptsHandOver && (named === null || each.sid === named));
  const [first, ...others] = ours.length > 0 || named !== null ? [] : inSync;
  if (first === undefined) return ours;
  return [others.reduce((best, each) => (each.sid > best.sid ? each : best), first)];
}

function handOverPacket(successor: number, lastCommitted: Zxid): QuorumPacket {
  const data = new ByteWriter(8);
  data.i64(successor);
  return packet(PacketType.handOver, lastCommitted, data.copy());
}
