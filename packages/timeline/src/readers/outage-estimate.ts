import { type Bounds, type FailoverCause, isVague } from '../model/failover.ts';

/** The one figure by which the length of a write outage is told. */
export interface OutageEstimate {
  readonly kind: 'exact' | 'about' | 'atLeast' | 'atMost';
  readonly ms: number;
}

/** An outage whose bounds are further apart is called an estimate, ms. */
const EXACT_MS = 500;
/** Vague bounds that are further apart come from a loss of sight, so no length between them is likelier, ms. */
const POLLED_MS = 10_000;
/** A shorter length within wide bounds means that the polls missed the outage, ms. */
const SEEN_MS = 100;

/** Returns the length of an outage that has ended, only as exactly as it is known; null if it is unknown. */
export function estimateOutage(outage: {
  readonly cause?: Pick<FailoverCause, 'kind'>;
  readonly gapMs: number | null;
  readonly gapBoundsMs?: Bounds | undefined;
}): OutageEstimate | null {
  const { gapMs, gapBoundsMs: bounds } = outage;
  if (gapMs === null) return bounds === undefined ? null : { kind: 'atMost', ms: bounds.max };
  if (outage.cause?.kind === 'beforeStart') return { kind: 'atLeast', ms: gapMs };
  if (bounds === undefined || bounds.max - bounds.min <= EXACT_MS) return { kind: 'exact', ms: gapMs };
  const wasUnseen = isVague(bounds) && bounds.max - bounds.min > POLLED_MS;
  if (wasUnseen && bounds.min > EXACT_MS) return { kind: 'atLeast', ms: bounds.min };
  return wasUnseen || gapMs < SEEN_MS ? { kind: 'atMost', ms: bounds.max } : { kind: 'about', ms: gapMs };
}
