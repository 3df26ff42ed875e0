import { ensembleOutageOf, hasLostQuorum, isCauseOf } from '../history/ensemble-outages.ts';
import { latestOutages } from '../history/fold-outages.ts';
import type { FailoverRecord } from '../model/failover.ts';
import { type Outage, outageState } from '../model/outage.ts';
import { RESIGNED_MS } from '../model/waiting-times.ts';

/**
 * Returns the stored outages with which a view begins. Those that were converted from the logs of releases up to 0.8
 * get their election here, as their first revision.
 */
export function restoreOutages(stored: readonly Outage[], failovers: readonly FailoverRecord[]): Outage[] {
  return latestOutages(stored).map((outage) => {
    const record = outage.revision === 0 ? failovers.find((each) => belongsTo(outage, each)) : undefined;
    if (record === undefined) return outage;
    const elected = outage.kind === 'ensemble' ? ensembleOutageOf(record, undefined, true) : null;
    return { ...outage, revision: 1, electionId: record.id, electionCause: elected?.electionCause };
  });
}

function belongsTo(outage: Outage, record: FailoverRecord): boolean {
  const { kind, start, end } = outage;
  if (kind === 'member' && outageState(outage) !== 'notServing') return isCauseOf(outage, record);
  const { startedMs, endedMs } = record;
  const isWithin = (atMs: number): boolean =>
    atMs >= startedMs - RESIGNED_MS && atMs <= (endedMs ?? startedMs) + RESIGNED_MS;
  if (kind === 'ensemble') return hasLostQuorum(record.cause) && isWithin(start.atMs);
  // No member serves during an election.
  return kind === 'member' && end !== null && isWithin(start.atMs) && isWithin(end.atMs);
}
