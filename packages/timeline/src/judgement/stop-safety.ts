import {
  isAnswering,
  isInDoubt,
  isInSync,
  isMissing,
  isOut,
  isStale,
  type Judged,
} from '../model/condition.ts';
import type { MemberView } from '../model/ensemble-view.ts';
import type { CutLink } from '../model/event.ts';
import { isVoter, Quorum } from '../model/quorum.ts';
import { isCut, largestGroup, marginOfNext, type QuorumFields } from '../model/reach.ts';

export interface JudgedMember extends QuorumFields, Judged {}

/** The members with their states, and who leads them. */
export interface JudgedEnsemble {
  readonly members: readonly JudgedMember[];
  readonly cuts: readonly CutLink[];
  readonly leader: number | null;
  /** Set if members follow a leader that is not observed; `leader` is then null. */
  readonly isLeaderUnseen?: boolean;
}

/** Effects of stopping one member, as data that the page renders as a sentence. */
export interface StopSafety {
  readonly outcome: /** The leader keeps its quorum. */
    | 'safe'
    /** The member is the leader, and the others can elect a new leader. */
    | 'newElection'
    | 'quorumLost'
    /** There is no leader with a quorum, so stopping any voter is unsafe. */
    | 'noQuorum'
    /** The member is a standalone server, so stopping it ends the service. */
    | 'onlyServer'
    /** The effect depends on voters that are not observed. */
    | 'unknown';
  readonly voters: number;
  readonly needed: number;
  /** Voters in sync with the leader, the leader included, now and after the stop. */
  readonly inStep: number;
  readonly after: number;
  /**
   * Voters that may still fail after the stop, at least; null if unknown. Present only if `after - needed` does not
   * say it: with groups, weights, or voters of unknown state.
   */
  readonly margin?: number | null;
}

/** Returns the voters that are in sync with the leader, the leader included. */
export function votersInSync({ members, cuts, leader, isLeaderUnseen }: JudgedEnsemble): JudgedMember[] {
  if (isLeaderUnseen !== true && !members.some((each) => each.id === leader && isAnswering(each))) return [];
  return members.filter((member) => {
    if (!isVoter(member) || !isInSync(member)) return false;
    if (member.id === leader) return member.mode === 'leader';
    return member.mode === 'follower' && (leader === null || !isCut(cuts, member.id, leader));
  });
}

/** Returns those of the voters in sync whose last answer still holds. Only they count for advice. */
export function confirmedVoters(ensemble: JudgedEnsemble): JudgedMember[] {
  return votersInSync(ensemble).filter((each) => !isStale(each));
}

/** Whether there is one address and no list of members, as with ZooKeeper 3.4, and it is not known to be standalone. */
export function isOneOfUnknown(
  members: readonly (QuorumFields & Partial<Pick<MemberView, 'version' | 'epoch'>>)[],
): boolean {
  const [only] = members;
  if (only === undefined || members.length > 1) return false;
  const { thread, server, role, mode, version, epoch } = only;
  if (thread !== null || server !== undefined || role === 'voter' || mode === 'standalone') return false;
  // A standalone server that is starting or out of sight has answered before, without an epoch.
  return (mode !== null && mode !== 'looking') || version == null || epoch != null;
}

interface Voters {
  readonly quorum: Quorum;
  /** The voters that were just seen serving with the current leader. Only they prove a margin. */
  readonly proven: readonly JudgedMember[];
  /** The proven ones, and those that may be in sync for all we know. */
  readonly possible: readonly JudgedMember[];
}

function votersOf(ensemble: JudgedEnsemble): Voters {
  const { members, leader, isLeaderUnseen = false } = ensemble;
  const quorum = new Quorum(members);
  const inStep = confirmedVoters(ensemble);
  const mayServe = (member: JudgedMember): boolean => {
    // A leader with leaderServes=no answers like a member that is electing.
    if (isAnswering(member)) return member.mode === null || isStale(member) || isLeaderUnseen;
    return !isOut(member) && (!isMissing(member) || isLeaderUnseen || !quorum.holds(inStep));
  };
  const possible = members.filter(
    (each) => inStep.includes(each) || (isVoter(each) && each.thread === null && mayServe(each)),
  );
  return { quorum, proven: isLeaderUnseen || inStep.some(({ id }) => id === leader) ? inStep : [], possible };
}

/** Returns the rule that holds if a doubted address has a vote after all. Nothing is called safe that it forbids. */
function strictQuorumOf({ members }: JudgedEnsemble): Quorum {
  return new Quorum(members.map(({ isDoubted: _isDoubted, ...seat }) => seat));
}

/** Returns the margin that is certain, or null if that is none and the voters of unknown state may add to it. */
function certain(least: number, most: number): number | null {
  return least <= 0 && most > 0 ? null : least;
}

/** Returns how many voters may fail, at least, before the quorum is lost; negative if it is already lost. */
export function leastMarginOf(ensemble: JudgedEnsemble): number {
  const { quorum, proven, possible } = votersOf(ensemble);
  // A member that serves proves a quorum, though not who is in it.
  const isServing = (ensemble.isLeaderUnseen === true || proven.length > 0) && quorum.holds(possible);
  return isServing ? Math.max(0, quorum.margin(proven)) : quorum.margin(proven);
}

/** Like `leastMarginOf` for an ensemble that serves, but null if the answer depends on unobserved voters. */
export function knownMarginOf(ensemble: JudgedEnsemble): number | null {
  if (isOneOfUnknown(ensemble.members)) return null;
  const { quorum, proven, possible } = votersOf(ensemble);
  return certain(Math.max(0, strictQuorumOf(ensemble).margin(proven)), quorum.margin(possible));
}

/**
 * Returns whether a member can safely be stopped now; null if it is not running. A stop is safe only if a quorum of
 * other voters was just seen serving in the current epoch. Voters that are not in sync count as already lost.
 */
export function judgeStop(ensemble: JudgedEnsemble, id: number): StopSafety | null {
  const { members, cuts, leader, isLeaderUnseen = false } = ensemble;
  const member = members.find((each) => each.id === id);
  if (member === undefined || !isAnswering(member)) return null;
  const { quorum, proven, possible } = votersOf(ensemble);
  const { voters, needed } = quorum;
  if (member.mode === 'standalone' && leader === null && !isLeaderUnseen)
    return { outcome: 'onlyServer', voters, needed, inStep: 1, after: 0 };
  const without = (some: readonly JudgedMember[]) => some.filter((each) => each !== member);
  const inStep = confirmedVoters(ensemble);
  const count = { voters, needed, inStep: inStep.length, after: without(inStep).length };
  if (isOneOfUnknown(members)) return { outcome: 'unknown', ...count };
  if (!isLeaderUnseen && (leader === null || (member.thread !== null && !quorum.holds(possible)))) {
    const mayOthersServe = quorum.holds(possible.filter(isInDoubt));
    return { outcome: mayOthersServe ? 'unknown' : 'noQuorum', ...count };
  }
  // The next leader needs a direct link to each member of its quorum.
  const marginOf = (some: readonly JudgedMember[], rule: Quorum): number =>
    id === leader ? marginOfNext(rule, without(some), cuts) : rule.margin(without(some));
  const [least, most] = [marginOf(proven, strictQuorumOf(ensemble)), marginOf(possible, quorum)];
  const known = {
    ...count,
    ...(id === leader ? { after: largestGroup(without(inStep), cuts) } : {}),
    ...(quorum.isWeighted || possible.length > proven.length || least < most
      ? { margin: certain(least, most) }
      : {}),
  };
  if (most < 0) return { outcome: 'quorumLost', ...known };
  // An address that matches no server line may be any of the voters.
  const isStray = member.server === null && member.mode !== 'observer';
  const mayLead = isLeaderUnseen && isVoter(member) && member.mode !== 'follower';
  if (least < 0 || isStray || mayLead) return { outcome: 'unknown', ...count };
  return { outcome: id === leader ? 'newElection' : 'safe', ...known };
}
