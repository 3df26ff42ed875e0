import type { PastMembers } from '@vivarium/contract';
import { isSilent, type MemberView } from '@vivarium/timeline';
import type { LoggedEvent } from '../activity/event-log.ts';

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
  if (atMs !== null && wasDown(member, atMs, lines)) return 'down';
  return member.role === 'observer' ? 'observer' : 'follower';
}

/** An outage whose end was not logged counts only if the member is still out. */
function wasDown(member: MemberView, atMs: number, lines: readonly LoggedEvent[]): boolean {
  let isOpen = false;
  for (const line of lines) {
    if (line.kind !== 'notice' || !('name' in line.facts) || line.facts.name !== member.name) continue;
    if (line.facts.what === 'memberDown') isOpen = line.atMs <= atMs;
    if (line.facts.what !== 'memberBack') continue;
    if (line.atMs - line.facts.awayMs <= atMs && atMs < line.atMs) return true;
    isOpen = false;
  }
  return isOpen && isSilent(member);
}
