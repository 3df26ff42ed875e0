import type { PastMembers } from '@vivarium/contract';
import { isOut, type MemberView } from '@vivarium/timeline';
import { storedName } from '../../source/ensemble/members/pod-names.ts';
import type { LoggedEvent } from '../activity/store/event-log.ts';
import { releasedLinesAt, releasedRole } from './released-roles.ts';

const EPOCH = 2 ** 32;

export interface HistoryPoint {
  readonly zxid: number;
  readonly timeMs: number | null;
}

/**
 * Returns the leader and each member's role at a past point in time, from the logged states. An epoch has only one
 * leader, so the leader is looked up by the epoch of `zxid`.
 */
export function membersThen(
  { zxid, timeMs }: HistoryPoint,
  events: readonly LoggedEvent[],
  members: readonly MemberView[],
): PastMembers {
  const epoch = Math.floor(zxid / EPOCH);
  const led = leaderOf(epoch, events);
  if (led === null) return { epoch, leader: null, members: [] };
  const leader = members.find((each) => storedName(each, members) === led.leader)?.name ?? led.leader;
  const released = releasedLinesAt(timeMs ?? led.atMs, events);
  return {
    epoch,
    leader,
    members: members.map((member): PastMembers['members'][number] => {
      const { name } = member;
      const change =
        timeMs === null ? undefined : changeAt([name, storedName(member, members)], timeMs, events);
      // The leader has committed this very transaction, even if a poll showed its role only later.
      if (name === leader) return { name, role: 'leader' };
      if (released !== null)
        return {
          name,
          role: releasedRole({ ...member, name: storedName(member, members) }, timeMs, released),
        };
      if (change === undefined || change.mode === 'leader') return { name, role: 'unknown' };
      const condition = { state: change.state, reason: change.reason, sinceMs: change.atMs };
      return { name, role: change.mode ?? (isOut({ condition }) ? 'down' : 'unknown'), condition };
    }),
  };
}

function leaderOf(epoch: number, events: readonly LoggedEvent[]): { leader: string; atMs: number } | null {
  for (const event of events) {
    const { atMs } = event;
    if (event.kind === 'leader' && event.epoch === epoch) return { leader: event.name, atMs };
    if (event.kind !== 'notice') continue;
    const { facts } = event;
    if (facts.what === 'elected' && facts.epoch === epoch && facts.name !== '')
      return { leader: facts.name, atMs };
  }
  return null;
}

function changeAt(
  names: readonly string[],
  timeMs: number,
  events: readonly LoggedEvent[],
): (LoggedEvent & { kind: 'state' }) | undefined {
  const last = events.findLast(
    (each) =>
      each.atMs <= timeMs &&
      (each.kind === 'statesEnd' || (each.kind === 'state' && names.includes(each.name))),
  );
  return last?.kind === 'state' ? last : undefined;
}
