import type { FailoverSummary, MemberOutage } from '@vivarium/contract';
import { startBoundsOf } from '@vivarium/timeline';

/** The widest time in which an election or a member's outage may have affected clients. */
export interface IncidentTime {
  readonly id: number | string;
  readonly fromMs: number;
  /** Null while it lasts. */
  readonly toMs: number | null;
}

/** Returns the widest time in which writes may have been stopped. */
export function timeOfElection(summary: FailoverSummary): IncidentTime {
  const { id, startedAtMs, endedAtMs, gapSinceMs, gapMs, gapBoundsMs } = summary;
  const fromMs = Math.min(startedAtMs, gapSinceMs ?? startedAtMs, startBoundsOf(summary)?.min ?? startedAtMs);
  // A record waits for stragglers, and so ends later than its outage.
  const latestMs = gapSinceMs === null || gapMs === null ? null : gapSinceMs + (gapBoundsMs?.max ?? gapMs);
  return { id, fromMs, toMs: latestMs === null ? endedAtMs : Math.min(latestMs, endedAtMs ?? latestMs) };
}

export function timeOfOutage({ id, startBoundsMs, endBoundsMs }: MemberOutage): IncidentTime {
  return { id, fromMs: startBoundsMs.min, toMs: endBoundsMs?.max ?? null };
}
