import type { PastMembers } from '@vivarium/contract';
import { isSilent, type MemberView } from '@vivarium/timeline';
import type { LoggedEvent } from '../activity/event-log.ts';

const EPOCH = 2 ** 32;

export interface Moment {
  readonly zxid: number;
  readonly timeMs: number | null;
}

/**
 * Returns the leader and each member's role at a past point in time, from recorded events. An epoch has only one
 * leader, so the leader is looked up by the epoch of `zxid`.
 */
export function membersThen(
  { zxid, timeMs }: Moment,
  events: readonly LoggedEvent[],
  members: readonly MemberView[],
): PastMembers {
  const epoch = Math.floor(zxid / EPOCH);
  const leader = leaderOf(epoch, events);
  if (leader === null) return { epoch, leader, members: [] };
  return {
    epoch,
    leader,
    members: members.map((member) => {
      const { name } = member;
      if (timeMs !== null && wasDown(member, timeMs, events)) return { name, role: 'down' };
      if (name === leader) return { name, role: 'leader' };
      return { name, role: member.role === 'observer' ? 'observer' : 'follower' };
    }),
  };
}

function leaderOf(epoch: number, events: readonly LoggedEvent[]): string | null {
  for (const event of events) {
    if (event.kind === 'leader' && event.epoch === epoch) return event.name;
    if (event.kind !== 'notice') continue;
    const { facts } = event;
    if (facts.what === 'elected' && facts.epoch === epoch && facts.name !== '') return facts.name;
  }
  return null;
}

/**
 * Whether the member was down at `atMs`. An outage whose end was not recorded counts only if the member is still down
 * now.
 */
function wasDown(member: MemberView, atMs: number, events: readonly LoggedEvent[]): boolean {
  let fromMs: number | null = null;
  for (const event of events) {
    if (event.kind !== 'notice' || !('name' in event.facts) || event.facts.name !== member.name) continue;
    const { facts } = event;
    if (facts.what === 'memberDown') fromMs = event.atMs;
    if (facts.what !== 'memberBack') continue;
    if (event.atMs - facts.awayMs <= atMs && atMs < event.atMs) return true;
    fromMs = null;
  }
  return fromMs !== null && fromMs <= atMs && isSilent(member);
}
