// A member raises `stale_sessions_expired` when it decides that a session has timed out, before anything is committed.
// A leader that wakes from a freeze, or has lost its followers, does that for every session, although none of them ends.
// A rise therefore counts only if the member could have committed it.

import { type EnsembleView, type MemberView, seenCause } from '@vivarium/timeline';

interface Reading {
  readonly total: number;
  /** The sum of the rises that count. */
  readonly credited: number;
  readonly epoch: number | null;
  /** Whether the member considered itself the leader. */
  readonly wasLeader: boolean;
}

/** A period in which a leader may have responded without being able to commit. */
export interface PowerlessPeriod {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Whether a member is the leader of the present quorum, or a standalone server. */
export function canExpireSessions({ id, mode }: MemberView, { verdict, gap }: EnsembleView): boolean {
  return mode === 'standalone' || (verdict.kind === 'led' && verdict.leader === id && gap === null);
}

/** Whether a server is known to commit, which both the close and the expiry of a session need. */
export function isWritable(view: EnsembleView): boolean {
  return view.evidence?.silence === undefined && view.members.some((each) => canExpireSessions(each, view));
}

export class ExpiryCounters {
  readonly #readings = new Map<string, Reading>();
  #outages: EnsembleView['outages'];
  readonly #reported = new Set<string>();

  get hasReadings(): boolean {
    return this.#readings.size > 0;
  }

  /**
   * Returns the member's total without the rises that cannot have been committed.
   * @param state the member's mode in the same response
   */
  read(member: MemberView, total: number, state: string | undefined, view: EnsembleView): number {
    const { epoch } = view;
    const last = this.#readings.get(member.address);
    const wasLeader = (state ?? member.mode) === 'leader';
    const rise = last !== undefined && isCredible(last, member, wasLeader, view) ? total - last.total : 0;
    const credited = (last?.credited ?? 0) + Math.max(0, rise);
    this.#readings.set(member.address, { total, credited, epoch, wasLeader });
    return credited;
  }

  /** Returns the periods that have come to light since the last call. A leader notices only later that it is cut off. */
  newPowerlessPeriods({ outages }: EnsembleView): PowerlessPeriod[] {
    if (outages === this.#outages) return [];
    this.#outages = outages;
    return (outages ?? []).flatMap(({ id, electionCause, isQuorumLost, isStartUnobserved, start, end }) => {
      const wasCutOff = isQuorumLost || (electionCause && seenCause(electionCause) === 'deposed');
      if (!wasCutOff || isStartUnobserved || this.#reported.has(id)) return [];
      this.#reported.add(id);
      return { fromMs: start.min, untilMs: end?.atMs ?? Number.POSITIVE_INFINITY };
    });
  }
}

function isCredible(last: Reading, member: MemberView, isLeader: boolean, view: EnsembleView): boolean {
  if (member.mode === 'standalone') return true;
  const isSameEpoch = last.epoch === null || last.epoch === view.epoch;
  // A follower expires only its local sessions, which needs no commit.
  if (!isLeader) return isSameEpoch && !last.wasLeader;
  const isFirstTerm = !last.wasLeader && view.epoch === (last.epoch ?? 0) + 1;
  return canExpireSessions(member, view) && (isSameEpoch || isFirstTerm);
}
