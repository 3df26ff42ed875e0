import type { PastMembers } from '@vivarium/contract';
import { isSilent, type MemberView } from '@vivarium/timeline';
import type { LoggedEvent } from '../activity/store/event-log.ts';

/** Returns the lines of the releases that logged no states, if `atMs` is in their time; otherwise null. */
export function releasedLinesAt(atMs: number, events: readonly LoggedEvent[]): LoggedEvent[] | null {
  // A run that finds earlier lines logs `statesEnd` before its first state.
  const end = events.findIndex(({ kind }) => kind === 'statesEnd' || kind === 'state');
  const hasStates = events.some((each) => each.kind === 'state' && each.atMs <= atMs);
  return events[end]?.kind === 'statesEnd' && !hasStates ? events.slice(0, end) : null;
}

/** Returns the role of a member that did not lead. Those releases logged only its outages. */
export function releasedRole(
  member: MemberView,
  atMs: number | null,
  lines: readonly LoggedEvent[],
): PastMembers['members'][number]['role'] {
  const usual = member.role === 'observer' ? 'observer' : 'follower';
  if (atMs === null) return usual;
  let downMs = Number.POSITIVE_INFINITY;
  for (const line of lines) {
    if (line.kind !== 'notice' || !('name' in line.facts) || line.facts.name !== member.name) continue;
    if (line.facts.what === 'memberDown') downMs = line.atMs;
    if (line.facts.what !== 'memberBack') continue;
    if (line.atMs - line.facts.awayMs <= atMs && atMs < line.atMs) return 'down';
    downMs = Number.POSITIVE_INFINITY;
  }
  if (atMs < downMs) return usual;
  // Only the run that had logged an outage logged its end.
  const mayHaveRestarted = lines.some(
    (line) =>
      (line.kind === 'stopped' || line.kind === 'watching') && line.atMs > downMs && line.atMs <= atMs,
  );
  return mayHaveRestarted && !isSilent(member) ? 'unknown' : 'down';
}
