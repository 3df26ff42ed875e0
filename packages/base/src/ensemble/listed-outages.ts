import type { EnsembleView, FailoverSummary, OutageList } from '@vivarium/contract';
import { FAILOVERS_KEPT } from '@vivarium/timeline';

/** Returns the outages that no listed election describes. */
export function otherOutages(
  { members, missedElections }: OutageList,
  { failovers }: Pick<EnsembleView, 'failovers'>,
): OutageList {
  // The list ends with its oldest election, so that it has no gaps.
  const fromMs =
    failovers.length < FAILOVERS_KEPT ? Number.NEGATIVE_INFINITY : (failovers[0]?.startedAtMs ?? 0);
  return {
    members: members.filter(
      ({ sinceMs, electionId }) => sinceMs >= fromMs && failovers.every(({ id }) => id !== electionId),
    ),
    missedElections: missedElections.filter(({ untilMs }) => untilMs >= fromMs),
  };
}

/** Returns when the latest outage began, if that was after a failover, so that its record does not describe it. */
export function laterOutageMs(
  { endedAtMs }: Pick<FailoverSummary, 'endedAtMs'>,
  { members }: OutageList,
): number | null {
  const sinceMs = members.at(-1)?.sinceMs;
  return sinceMs !== undefined && endedAtMs !== null && sinceMs > endedAtMs ? sinceMs : null;
}
