import type { NoticeFacts } from '@vivarium/contract';
import {
  changesOf,
  type EnsembleView,
  hasQuorum,
  isInSync,
  isStale,
  LATE_MS,
  type MemberView,
  type StateChange,
} from '@vivarium/timeline';

/** An event that a later one must end. */
export type FaultNotice = Extract<NoticeFacts, { what: 'quorumLost' | 'memberDown' | 'memberBehind' }>;

/** A reported fault that no event has ended yet. */
export interface OpenFault {
  readonly fault: FaultNotice;
  readonly sinceMs: number;
  /** When a member that was down answered again. Its state dates its return from then on. */
  readonly answeredMs?: number;
  /** Set if an earlier run has reported it. */
  readonly isUnobserved?: true;
  /** Set if no event has reported it, because the member was already out when this run started. */
  readonly wasOutAtStart?: true;
}

export interface TimedNotice {
  readonly facts: NoticeFacts;
  readonly atMs: number;
}

export function keyOfFault({ what, name = '' }: { what: FaultNotice['what']; name?: string }): string {
  return `${what} ${name}`;
}

/** Returns the faults that these events, oldest first, have left without an end. */
export function openFaultsOf(events: readonly TimedNotice[]): Map<string, OpenFault> {
  const open = new Map<string, OpenFault>();
  for (const { facts, atMs } of events) {
    for (const key of keysEndedBy(facts)) {
      const fault = open.get(key)?.fault;
      // Earlier releases, whose events have no `condition`, ended an outage with the member's first answer.
      const awaitsService = 'isNotServing' in facts && fault !== undefined && 'condition' in fault;
      if (!awaitsService) open.delete(key);
    }
    if (facts.what === 'memberDown' || facts.what === 'memberBehind' || facts.what === 'quorumLost')
      open.set(keyOfFault(facts), { fault: facts, sinceMs: atMs, isUnobserved: true });
  }
  return open;
}

export function keysEndedBy(facts: NoticeFacts): string[] {
  const keys = (name: string, ...kinds: FaultNotice['what'][]): string[] =>
    kinds.map((what) => keyOfFault({ what, name }));
  switch (facts.what) {
    // Earlier releases ended a lost quorum only with its election.
    case 'elected':
    case 'quorumBack':
      return keys('', 'quorumLost');
    case 'memberBack':
      return keys(facts.name, 'memberDown');
    case 'memberCaughtUp':
      return keys(facts.name, 'memberBehind');
    case 'memberRemoved':
      return keys(facts.name, 'memberDown', 'memberBehind');
    default:
      return [];
  }
}

/** Returns the event that ends a fault; null until its member, or the ensemble, is seen to have recovered. */
export function endOf(
  { fault, sinceMs, answeredMs, ...unseen }: OpenFault,
  view: EnsembleView,
  earliestMs: number,
): TimedNotice | null {
  const { members, verdict } = view;
  if (fault.what === 'quorumLost')
    return hasQuorum(verdict) === true
      ? { facts: { what: 'quorumBack', ...unseen }, atMs: earliestMs }
      : null;
  const { name } = fault;
  const member = memberCalled(name, members);
  if (member === undefined || !serves(member)) return null;
  const atMs = Math.max(answeredMs ?? earliestMs, member.condition.sinceMs ?? earliestMs);
  const forMs = atMs - sinceMs;
  if (fault.what === 'memberDown') {
    const back = { what: 'memberBack', name, awayMs: forMs, isServing: true } as const;
    // This run has seen the return if it found the member still out.
    const facts = unseen.isUnobserved && absenceAtStart(member, view) ? back : { ...back, ...unseen };
    return { facts: fault.isUnobserved ? { ...facts, wasUnreachable: true } : facts, atMs };
  }
  // The first answers of a run cannot show yet that a zxid still stands.
  if (unseen.isUnobserved && atMs - (member.condition.sinceMs ?? 0) < 2 * LATE_MS) return null;
  return hasCaughtUp(member) ? { facts: { what: 'memberCaughtUp', name, forMs, ...unseen }, atMs } : null;
}

/** Returns the first state of a member if it was down or silent then, and this is its first return or still ahead of it. */
export function absenceAtStart({ id }: MemberView, view: EnsembleView): StateChange | undefined {
  const known = changesOf(view, id).filter(({ state }) => state !== 'unknown' && state !== 'unreachable');
  const [first] = known;
  const hasServedBefore = known.slice(0, -1).some(({ state }) => state === 'serving');
  return !hasServedBefore && (first?.state === 'down' || first?.state === 'silent') ? first : undefined;
}

export function hasCaughtUp(member: MemberView): boolean {
  return isInSync(member) && !isStale(member);
}

/**
 * Whether a member has left the ensemble. Its name alone can also be missing while the members are being found.
 * @param server the server id that it had, if that is known
 */
export function isRemoved(name: string, server: number | undefined, { members }: EnsembleView): boolean {
  const listed = memberCalled(name, members);
  if (listed !== undefined && listed.server !== null) return false;
  const servers = members.flatMap((each) => each.server ?? []);
  if (server !== undefined && servers.length > 0 && !servers.includes(server)) return true;
  return listed === undefined && members.length > 1 && members.every(serves);
}

/** A member is called by its address until its server line is known. */
function memberCalled(name: string, members: readonly MemberView[]): MemberView | undefined {
  return members.find((each) => each.name === name || each.address === name);
}

function serves({ condition: { state } }: MemberView): boolean {
  return state === 'serving' || state === 'standalone';
}
