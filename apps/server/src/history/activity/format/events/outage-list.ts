import { FAILOVERS_KEPT, type MemberOutage, type OutageList } from '@vivarium/contract';
import { type Outage, outageState } from '@vivarium/timeline';
import { type EventLog, missedOf } from '../../store/event-log.ts';

/** The outages that caused the recorded elections are among these, so more are listed than there are records. */
const LISTED_MAX = 3 * FAILOVERS_KEPT;

/** Returns the latest outages of members, and the elections that have no record, for the Failover page. */
export function outageList({ outages, events }: Pick<EventLog, 'outages' | 'events'>): OutageList {
  // A member that is only unreachable may be serving.
  const members = [...outages.values()]
    .filter((each) => each.kind === 'member' && outageState(each) !== 'unreachable')
    .sort((a, b) => a.start.atMs - b.start.atMs)
    .slice(-LISTED_MAX);
  return {
    members: members.map(memberOutageOf),
    missedElections: events.flatMap(missedOf).slice(-FAILOVERS_KEPT),
  };
}

function memberOutageOf(outage: Outage): MemberOutage {
  const { id, revision, member: name, condition, start, end, lengthMs, electionId } = outage;
  const listed: MemberOutage = {
    id,
    revision,
    name,
    sinceMs: start.atMs,
    startBoundsMs: { min: start.min, max: start.max },
    untilMs: end?.atMs ?? null,
    endBoundsMs: end && { min: end.min, max: end.max },
    awayMs: lengthMs,
    electionId,
  };
  if (condition !== undefined) listed.condition = { ...condition, sinceMs: start.atMs };
  if (outage.wasOutAtStart) listed.wasOutAtStart = true;
  if (outage.isStartUnobserved) listed.isStartUnobserved = true;
  return listed;
}
