import { isDropped, isSilent } from '@vivarium/timeline';
import type { RuleClock } from '../../engine/rule.ts';
import type { MemberState } from '../../facts/member-state.ts';
import type { StatusFact } from '../../facts/status.ts';
import { hasLogs, isRecent, type LogFacts, type LogFindingInput, loggedProblems } from '../logs/logged.ts';

export const WINDOW_MS = 60_000;
/** This many refused connections within `WINDOW_MS` are a finding. */
export const REFUSED_MIN = 3;

export type ConnectionRefusal = LogFindingInput<'too-many-connections'>;

/** Returns the refusals that the members keep logging. These name the host even if only `srvr` is allowed. */
export function loggedRefusals(facts: LogFacts, clock: RuleClock): ConnectionRefusal[] {
  return loggedProblems(facts, 'too-many-connections').filter(
    (each) => !each.isOver && isRecent(each, clock, WINDOW_MS, REFUSED_MIN),
  );
}

/** Whether a refusal explains why its member does not answer Vivarium. */
export function locksUsOut({ member }: ConnectionRefusal): boolean {
  return member !== null && isSilent(member) && isDropped(member);
}

/**
 * Whether the limit of connections is a fair guess for a silent member. A log would show it. The limit closes no open
 * connection, so a member that Vivarium has lost has more probably stopped.
 */
export function mayBeAtLimit(
  member: MemberState,
  { client }: StatusFact,
  logs: LogFacts['serverLogs'] | undefined,
): boolean {
  // A TLS port closes a plain connection too, which the check of the connection finds out. That check reports a
  // reset as `other` if it comes before the first write.
  if (client.problem !== undefined && !['closed', 'other'].includes(client.problem.kind)) return false;
  return isDropped(member) && member.polledAtMs === null && !hasLogs(logs, [member]);
}
