import type { FailoverView } from '@vivarium/contract';

/** Rounds as the position in the address is rounded, so that a step back can always be reversed. */
const tenthsOf = (ms: number): number => Math.round(10 * Number(ms.toFixed(1)));

/**
 * Returns the time in ms at which the nearest election phase of any member starts after `tMs` (`by` = 1) or before it
 * (`by` = -1). Returns null if there is no such phase.
 */
export function phaseStep(view: FailoverView, tMs: number, by: 1 | -1): number | null {
  const starts = view.lanes.flatMap(({ bands }) => bands.map(({ fromTMs }) => fromTMs)).sort((a, b) => a - b);
  // Skip phases that start within 1 ms of the position, so that near-simultaneous starts count as one step.
  const isBeyond = (each: number): boolean => by * (tenthsOf(each) - tenthsOf(tMs)) > 10;
  const found = by === 1 ? starts.find(isBeyond) : starts.findLast(isBeyond);
  return found ?? null;
}
