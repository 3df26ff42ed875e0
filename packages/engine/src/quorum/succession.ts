import type { Reason } from '@vivarium/timeline';
import type { StepContext } from '../ports/step-context.ts';
import type { PeerOwner } from './peer-owner.ts';
import type { QuorumTimes } from './zab/role-ports.ts';

/** Tracks a planned leader change: who leads next, and whether clients stay connected in the meantime. */
export class Succession {
  private readonly owner: Pick<PeerOwner, 'awaitLeader' | 'stopServing'>;
  private readonly maxWaitMs: number;
  /** The successor that the previous leader designated. This member accepts it as leader without an election. */
  private appointed: number | null = null;
  /** The member that the next election should choose if possible. */
  private favourite: number | null = null;
  /** The leader hand-over in progress; null if there is none. If set, clients stay connected when our role ends. */
  private reason: Reason | null = null;
  /** Deadline for clients that wait for the next leader, monotonic ms; null if none are waiting. */
  private untilMs: number | null = null;

  constructor(owner: Succession['owner'], { syncLimitTicks, tickTimeMs }: QuorumTimes) {
    this.owner = owner;
    this.maxWaitMs = syncLimitTicks * tickTimeMs;
  }

  /**
   * Records the next leader that a reconfig designated. If `leader` is null, an election chooses the leader. Returns
   * `reason` unchanged.
   */
  appoint(leader: number | null, reason: Reason): Reason {
    this.appointed = leader;
    return reason;
  }

  /**
   * Records the successor in a leader hand-over. `isTold` is false if the successor was not notified. In that case it
   * becomes leader only by winning an election.
   */
  handOver(leader: number, isTold: boolean): Reason {
    if (isTold) this.appointed = leader;
    else this.favourite = leader;
    this.reason = { code: 'handedOver', leader };
    return this.reason;
  }

  /**
   * Returns and clears the planned next leader. An `appointed` server leads without an election. A `favourite` server
   * only gets our first vote in the election.
   */
  take(): { readonly appointed: number | null; readonly favourite: number | null } {
    const { appointed, favourite } = this;
    this.appointed = null;
    this.favourite = null;
    return { appointed, favourite };
  }

  /** Disconnects the clients if no new leader is serving within syncLimit after a hand-over. */
  tick(step: StepContext): void {
    if (this.untilMs !== null && step.at.monotonicMs >= this.untilMs)
      this.dismiss({ code: 'noLeaderFound' }, step);
  }

  /** Call when this member starts serving again. */
  established(): void {
    this.untilMs = null;
  }

  /** Call when this member stops leading or following. Clients stay connected only during a leader hand-over. */
  roleEnded(wasServing: boolean, reason: Reason, step: StepContext): void {
    const { reason: succession } = this;
    this.reason = null;
    if (wasServing && succession !== null) {
      this.untilMs = step.at.monotonicMs + this.maxWaitMs;
      this.owner.awaitLeader(succession, step);
    } else if (wasServing || this.untilMs !== null) this.dismiss(reason, step);
  }

  private dismiss(reason: Reason, step: StepContext): void {
    this.untilMs = null;
    this.owner.stopServing(reason, step);
  }
}
