import type { PastMembers } from '@vivarium/contract';
import { isSilent, type MemberView } from '@vivarium/timeline';
import type { LoggedEvent } from '../activity/store/event-log.ts';

/** Returns the lines from before the first logged state, if `atMs` is in their time; otherwise null. */
export function releasedLinesAt(atMs: number, events: readonly LoggedEvent[]): LoggedEvent[] | null {
  // A run that finds earlier lines logs `statesEnd` before its first state.
  const end = events.findIndex(({ kind }) => kind === 'statesEnd' || kind === 'state');
  const hasStates = events.some((each) => each.kind === 'state' && each.atMs <= atMs);
  return events[end]?.kind === 'statesEnd' && !hasStates ? events.slice(0, end) : null;
}

/** Returns the role of a member that did not lead, from its outages alone. */
export function releasedRole(
  member: MemberView,
  atMs: number | null,
  lines: readonly LoggedEvent[],
): PastMembers['members'][number]['role'] {
  const usual = member.role === 'observer' ? 'observer' : 'follower';
  if (atMs === null) return usual;
  const outage = lines
    .flatMap((line) => (line.kind === 'outage' ? line.outage : []))
    .findLast(
      ({ kind, member: name, start }) => kind === 'member' && name === member.name && start.atMs <= atMs,
    );
  if (outage === undefined) return usual;
  if (outage.end !== null) return atMs < outage.end.atMs ? 'down' : usual;
  // Only the run that had logged an outage logged its end.
  const mayHaveRestarted = lines.some(
    ({ kind, atMs: lineMs }) =>
      (kind === 'stopped' || kind === 'watching') && lineMs > outage.start.atMs && lineMs <= atMs,
  );
  return mayHaveRestarted && !isSilent(member) ? 'unknown' : 'down';
}
