import type { ClientBaseline, ClientRecovery } from '../model/client-recovery.ts';
import type { ClientCount } from '../model/clients.ts';
import { highestCount, reachedMs, steadyLevel } from './client-levels.ts';

/** Clients have this long to reconnect after a member has gone out or returned, before they count as missing, ms. */
const RECONNECT_MS = 15_000;
/** A total can show the time before an outage for this long after its start, ms. */
const STALE_MS = 5_000;
/** Connections are part of the steady level after an outage once they have lasted this long, ms. */
const STEADY_MS = 20_000;
/** Missing clients usually know only the member that went out. New connections at other members must last longer, ms. */
const STEADY_ELSEWHERE_MS = 60_000;

export interface VerdictInput {
  readonly totals: readonly ClientCount[];
  readonly baseline: ClientBaseline;
  /** When a member last went out or returned. */
  readonly changedMs: number;
  readonly nowMs: number;
  /** The client counts of each member that went out. */
  readonly ofLostMembers: readonly (readonly ClientCount[])[];
}

type Comparison = Pick<
  ClientRecovery,
  'verdict' | 'before' | 'after' | 'fluctuation' | 'transient' | 'unconfirmed' | 'backMs'
>;

/** Compares the steady levels before and after an outage. Returns null if the previous verdict stands. */
export function compareClients(previous: ClientRecovery, input: VerdictInput): Comparison | null {
  const { totals, baseline, changedMs, nowMs, ofLostMembers } = input;
  const { fluctuation } = baseline;
  const steady = levelBefore(previous, input);
  const settledMs = changedMs + RECONNECT_MS;
  const latest = totals.at(-1)?.count ?? null;
  const all = withRecent(steady, baseline);
  const plain = { before: all, fluctuation, transient: 0, unconfirmed: 0, backMs: null };
  if (latest === null) {
    const isOverdue = previous.verdict === 'counting' && nowMs >= settledMs;
    return isOverdue ? { ...plain, verdict: 'unknown', after: null } : null;
  }
  const counting: Comparison = { ...plain, verdict: 'counting', after: latest };
  if (nowMs < settledMs) {
    const haveReturned = previous.verdict === 'missing' && latest >= previous.before - fluctuation;
    return previous.verdict === 'counting' || haveReturned ? counting : null;
  }
  const rise = latest - (previous.after ?? latest);
  const riseFromMs = Math.max(settledMs, nowMs - STEADY_ELSEWHERE_MS);
  const riseAtLost = ofLostMembers.reduce((sum, counts) => sum + riseOf(counts, riseFromMs, nowMs), 0);
  const isElsewhere = previous.verdict === 'missing' && riseAtLost < rise - fluctuation;
  // The clients of a silent member move to the others, but only after two thirds of their session timeout.
  const mayBeMoving = previous.hasSilentMember && nowMs - changedMs < STEADY_ELSEWHERE_MS;
  const steadyMs = isElsewhere && !mayBeMoving ? STEADY_ELSEWHERE_MS : STEADY_MS;
  const after = steadyLevel(totals, Math.max(settledMs, nowMs - steadyMs), nowMs) ?? latest;
  if (baseline.isUnreliable) return { ...plain, verdict: 'unknown', after };

  // Connections that opened just before the outage were a job if all of them are gone, and otherwise are new clients.
  const before = after > steady + fluctuation ? all : steady;
  const compared = { ...plain, before, after, transient: all - before };
  if (after < before - fluctuation) {
    const unconfirmed = latest - after > Math.max(fluctuation, 1) ? latest - after : 0;
    return { ...compared, verdict: 'missing', unconfirmed };
  }
  const backMs = Math.max(reachedMs(totals, before - fluctuation) ?? nowMs, previous.sinceMs);
  if (nowMs - backMs < STEADY_MS) return counting;
  return after > before + fluctuation
    ? { ...compared, verdict: 'more' }
    : { ...compared, verdict: 'back', backMs };
}

/** Adds the connections that opened just before an outage to a steady level, unless they are only fluctuation. */
export function withRecent(steady: number, { latest, fluctuation }: ClientBaseline): number {
  return latest - steady > fluctuation ? latest : steady;
}

/** Lasting connections count if they vanished with the outage. If they returned and ended later, they were a job. */
function levelBefore({ sinceMs }: ClientRecovery, { totals, baseline }: VerdictInput): number {
  const { steady, lasting, fluctuation } = baseline;
  if (lasting <= steady) return steady;
  const haveReturned =
    highestCount(totals, sinceMs + STALE_MS, sinceMs + RECONNECT_MS) >= lasting - fluctuation;
  return haveReturned ? steady : lasting;
}

/** Returns by how much the latest count exceeds the steady level of a period. */
function riseOf(counts: readonly ClientCount[], fromMs: number, toMs: number): number {
  const latest = counts.at(-1)?.count ?? 0;
  return latest - (steadyLevel(counts, fromMs, toMs) ?? latest);
}
