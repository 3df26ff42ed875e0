import type { ClientBaseline, ClientHistory, ClientRecovery } from '../model/client-recovery.ts';
import type { MemberView } from '../model/ensemble-view.ts';
import { MINUTE_MS } from '../model/time-units.ts';
import { READ_MS } from '../model/waiting-times.ts';
import { BASELINE_MS, baselineAt } from './client-levels.ts';

/** An older baseline is not used for a further outage, and does not prove that clients are missing, ms. */
const BASELINE_MAX_AGE_MS = 5 * MINUTE_MS;
/** Clients can begin to move this long before the time to which an outage is dated, ms. */
const EARLY_MS = 3 * READ_MS;

export interface Outage {
  readonly sinceMs: number;
  readonly noticedMs: number;
  /** The members that went out. */
  readonly lost: readonly MemberView[];
  /** Set if the total may lack the clients of a member. */
  readonly isPartlyCounted: boolean;
}

export interface OutageBaseline {
  /** Null if the clients had not been counted. */
  readonly baseline: ClientBaseline | null;
  /** Whether the outage extends the previous recovery, whose clients are not back yet. */
  readonly extendsPrevious: boolean;
}

/** Chooses the client level that the totals after an outage are compared with. */
export function baselineFor(history: ClientHistory, outage: Outage): OutageBaseline {
  const measured = measure(history, outage);
  const previous = history.recoveries.at(-1);
  if (history.observation === undefined || previous === undefined)
    return { baseline: measured, extendsPrevious: false };

  const earlier = confirmedBy(previous, history.observation.baseline);
  const isRecent = outage.sinceMs - earlier.atMs < BASELINE_MAX_AGE_MS;
  if (previous.verdict === 'counting' || (isRecent && previous.verdict === 'missing'))
    return { baseline: combine(earlier, measured, earlier), extendsPrevious: true };

  // The dip of the previous outage lowers a level that is measured soon after it.
  const calmMs = outage.sinceMs - EARLY_MS - (previous.backMs ?? outage.sinceMs);
  if (isRecent && calmMs < BASELINE_MS)
    return { baseline: combine(earlier, measured, measured ?? earlier), extendsPrevious: false };
  return { baseline: measured, extendsPrevious: false };
}

function measure({ totals }: ClientHistory, outage: Outage): ClientBaseline | null {
  const { sinceMs, noticedMs, lost, isPartlyCounted } = outage;
  const levels = baselineAt(totals, sinceMs - EARLY_MS, lost);
  return levels && { ...levels, isUnreliable: isPartlyCounted || noticedMs - sinceMs > BASELINE_MAX_AGE_MS };
}

/** Counts connections that were new at a baseline as steady, if they came back after its outage. */
function confirmedBy({ verdict, before }: ClientRecovery, baseline: ClientBaseline): ClientBaseline {
  return verdict === 'back' ? { ...baseline, steady: Math.max(baseline.steady, before) } : baseline;
}

/**
 * Combines the baselines of two consecutive outages: the earlier level holds unless clients were added since.
 * @param base the one of the two that supplies the time and the remaining fields
 */
function combine(
  earlier: ClientBaseline,
  later: ClientBaseline | null,
  base: ClientBaseline,
): ClientBaseline {
  if (later === null) return earlier;
  const hasGrown = later.steady > earlier.steady + earlier.fluctuation;
  const steady = hasGrown ? later.steady : earlier.steady;
  return {
    ...base,
    steady,
    latest: Math.max(steady, base.latest, later.latest),
    fluctuation: hasGrown ? base.fluctuation : earlier.fluctuation,
  };
}
