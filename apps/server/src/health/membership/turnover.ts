// Without `reconfig`, adding, removing or replacing a server means editing zoo.cfg on every member and restarting the
// members one by one. A restart at the wrong moment loses the quorum. This module works out which servers are affected,
// which edits they need, and how safe the restarts are.
//
// - A turnover divides the servers into those that stay, the one that leaves and the one that joins.
// - The margin is the number of additional voters that can fail without losing the quorum. During the restarts, one
//   voter is down and both the old and the new server list are in use, so the lower of their margins applies.
//
// For example, removing a follower from six voters leaves five. The follower keeps voting until the end, so each
// restart leaves 5 of 6 voters on the old list and 4 of 5 on the new one: a margin of 1 on both. If the leader is
// removed instead, it must stop first, which leaves 4 of 6 on the old list: a margin of 0.

import type { FixStep, QuorumMargins } from '@vivarium/contract';
import { neededOf } from '@vivarium/timeline';
import type { MemberIdentity } from '../engine/subjects.ts';
import type { MemberState } from '../facts/member-state.ts';
import { hasZooCfg } from '../facts/status.ts';
import { localize } from './localize.ts';
import { inRestartOrder, isHead, isWorking, type MembershipContext, votes } from './membership-context.ts';
import { byHand, configure } from './steps.ts';

/** A request to add, remove or replace one server in an ensemble without `reconfig`. */
export interface MembershipChange {
  readonly server: number;
  /** Whether the member that has this id should leave. */
  readonly leaves: boolean;
  /** Host, quorum port and election port of the server that should get this id; null if none should. */
  readonly joinsAt: string | null;
}

/** The servers that a membership change affects. At most one leaves, and at most one joins. */
export interface Turnover {
  /** In the order of their restarts. */
  readonly staying: readonly MemberState[];
  readonly leaving: readonly MemberState[];
  readonly joining: readonly MemberIdentity[];
  readonly edits: readonly FixStep[];
  /** Whether the leaving member keeps voting while the others restart. */
  readonly leavesLast: boolean;
  /** Both server lists are in use during the restarts, so the lower margin counts. */
  readonly margins: QuorumMargins;
}

/** Whether each member's line in zoo.cfg is known, and all votes count the same. */
export function hasPlainLines(members: readonly MemberState[]): boolean {
  return (
    members.length > 0 &&
    hasZooCfg(members) &&
    members.every(({ server, group, isShared }) => !isShared && server !== undefined && group === undefined)
  );
}

/** Plans a membership change. If the members already have the new server list, no server leaves or joins. */
export function turnoverOf(
  { server, leaves, joinsAt }: MembershipChange,
  { members, confs }: MembershipContext,
): Turnover {
  const listed = members.filter((each) => each.server !== null);
  const holders = listed.filter((each) => each.server === server);
  const key = `server.${server}`;
  const isSuccessor = (each: MemberState) =>
    isWorking(each) &&
    confs
      .find(({ member }) => member.address === each.address)
      ?.value.get(key)
      ?.startsWith(`${joinsAt}:`);
  const leaving = leaves ? holders.filter((each) => !isSuccessor(each)) : [];
  const staying = inRestartOrder(listed.filter((each) => !leaving.includes(each)));
  const isNew = joinsAt !== null && holders.length === leaving.length;
  const joining = isNew ? [{ id: server, name: `${key} (${joinsAt})`, address: joinsAt }] : [];
  const isVoter = holders.every(votes);
  const line = `${joinsAt}:${isVoter ? 'participant' : 'observer'}`;
  const preparation = localize((t) => t.prepare(server));
  const edits = [
    configure(staying, joinsAt === null ? { remove: [key] } : { set: { [key]: line } }),
    ...(isNew ? [byHand('prepareServer', preparation, joining)] : []),
  ];
  // A member with the new list cannot follow a leader that is not on it.
  const leavesLast = !isNew && leaving.every((each) => isWorking(each) && !isHead(each));
  const before = listed.filter(votes).length;
  const retained = staying.filter(votes).length;
  const after = retained + Number(isNew && isVoter);
  const servingOfBefore = isNew || leavesLast ? before : retained;
  // One voter is down during each restart.
  const oldListMargin = marginOf(servingOfBefore - 1, before);
  const newListMargin = marginOf(after - 1, after);
  const during = Math.min(oldListMargin, newListMargin);
  const margins = { during, after: marginOf(after, after), voters: after };
  return { staying, leaving, joining, edits, leavesLast, margins };
}

/** Returns how many more voters can fail without losing the quorum; negative if there is no quorum. */
function marginOf(serving: number, voters: number): number {
  return serving - neededOf(voters);
}
