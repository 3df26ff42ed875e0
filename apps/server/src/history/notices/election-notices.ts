import type { NoticeFacts } from '@vivarium/contract';
import {
  type Bounds,
  estimateOutage,
  type FailoverRecord,
  isElection,
  isVague,
  startBoundsOf,
} from '@vivarium/timeline';
import { failoverSummaryOf } from '../../source/ensemble/views/failover-views.ts';
import type { LoggedEvent } from '../activity/store/event-log.ts';
import type { TimedNotice } from './outage-notices.ts';

export type ElectedFacts = Extract<NoticeFacts, { what: 'elected' }>;

/** Returns the event of a recorded election; null if nobody was seen to be elected. */
export function electedFacts(
  record: FailoverRecord,
  nameOf: (member: number) => string,
): ElectedFacts | null {
  const { toLeader, toEpoch: epoch, fromLeader, isUnobserved, lanes } = record;
  if ((toLeader === null && epoch === null) || !isElection(record)) return null;
  // IDs change when further members are found, and the lanes have the names that they had then.
  const recordedName = (id: number): string => lanes.find(({ member }) => member === id)?.name ?? nameOf(id);
  const summary = failoverSummaryOf(record);
  const { gapMs, gapBoundsMs } = summary;
  // Followers show a later epoch, but not who leads.
  const name = toLeader === null ? '' : recordedName(toLeader);
  const from = fromLeader === null ? null : recordedName(fromLeader);
  const facts: ElectedFacts = { what: 'elected', name, epoch, from, gapMs };
  const length = estimateOutage(summary);
  if (gapMs !== null && gapBoundsMs !== undefined && isVague(gapBoundsMs)) {
    facts.gapMs = null;
    // Bounds without an estimate only measure a suspension.
    if (length !== null) facts.gapBoundsMs = gapBoundsMs;
  }
  if (length !== null && length.kind !== 'exact') facts.gapEstimate = { kind: length.kind, ms: length.ms };
  const startBoundsMs = unseenElectionOf(record) ?? startBoundsOf(summary);
  if (startBoundsMs !== null) facts.startBoundsMs = startBoundsMs;
  if (isUnobserved) facts.isUnobserved = true;
  return facts;
}

/** Returns between which times a continued outage has ended, if that was while Vivarium did not run. */
function unseenElectionOf({ earlierStart, gapMs, suspension, servedMs }: FailoverRecord): Bounds | null {
  if (earlierStart === undefined || gapMs !== null || suspension === undefined || servedMs === undefined)
    return null;
  return { min: suspension.sinceMs, max: servedMs };
}

/** Returns an event for each logged leader whose election has none, because Vivarium was stopped or crashed then. */
export function missedElections(events: readonly LoggedEvent[]): TimedNotice[] {
  const reported = new Set(
    events.map((each) =>
      each.kind === 'notice' && each.facts?.what === 'elected' ? each.facts.epoch : null,
    ),
  );
  const missed: TimedNotice[] = [];
  let previous: { readonly epoch: number; sinceMs: number } | undefined;
  let hasSeenLeader = false;
  for (const event of events) {
    const { atMs } = event;
    if (event.kind === 'state' && event.mode === 'leader') hasSeenLeader = true;
    else if (event.kind === 'statesEnd') {
      // The previous leader is known to have lasted until the end of the last run that saw it.
      if (hasSeenLeader && previous !== undefined) previous.sinceMs = atMs;
      hasSeenLeader = false;
    } else if (event.kind === 'leader') {
      const { name, epoch } = event;
      if (previous !== undefined && epoch > previous.epoch && !reported.has(epoch)) {
        const startBoundsMs = { min: Math.min(previous.sinceMs, atMs), max: atMs };
        const facts = { what: 'elected', name, epoch, from: null, gapMs: null, startBoundsMs } as const;
        missed.push({ facts: { ...facts, isUnobserved: true }, atMs });
      }
      previous = { epoch, sinceMs: atMs };
      hasSeenLeader = true;
    }
  }
  return missed;
}
