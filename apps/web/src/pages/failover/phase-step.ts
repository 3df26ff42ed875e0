import type { FailoverView } from '@vivarium/contract';

/**
 * Returns the time in ms at which the nearest election phase of any member starts after `tMs` (`by` = 1) or before it
 * (`by` = -1). Returns null if there is no such phase.
 */
export function phaseStep(view: FailoverView, tMs: number, by: 1 | -1): number | null {
  const starts = view.lanes.flatMap(({ bands }) => bands.map(({ fromTMs }) => fromTMs)).sort((a, b) => a - b);
  // Skip phases that start within 1 ms of the position, so that near-simultaneous starts count as one step.
  const found = by === 1 ? starts.find((each) => each > tMs + 1) : starts.findLast((each) => each < tMs - 1);
  return found ?? null;
}
