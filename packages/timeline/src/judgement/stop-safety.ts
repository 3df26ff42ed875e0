import type { MemberView, Phase } from '../model/ensemble-view.ts';
import type { CutLink } from '../model/event.ts';
import { isVoter, Quorum } from '../model/quorum.ts';
import { isCut, largestGroup, marginOfNext, type Standing } from '../model/reach.ts';

/** The fields of a member that `stopSafetyOf` needs. */
export interface StoppableMember extends Standing {
  readonly state: 'unknown' | 'up' | 'down';
  readonly phase: Phase | null;
  /** Set while the last answer does not prove that the member still serves in the current epoch. */
  readonly isStale?: boolean;
  /** Set if the member is not reachable while others are. It then counts as lost. */
  readonly isMissing?: boolean;
}

/** Input of `stopSafetyOf`. */
export interface StoppableEnsemble {
  readonly members: readonly StoppableMember[];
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

/** Whether the member's process runs and answers; only such a member can be stopped. */
export function isRunning({ state, thread }: StoppableMember): boolean {
  return state === 'up' && thread !== 'killed' && thread !== 'paused';
}

/**
 * Returns the voters that are in sync with the leader and take part in its broadcast. Only these count
 * towards a quorum now.
 */
export function votersInStep({
  members,
  cuts,
  leader,
  isLeaderUnseen,
}: StoppableEnsemble): StoppableMember[] {
  const leading = members.find(({ id }) => id === leader);
  if (isLeaderUnseen !== true && (leading === undefined || !isRunning(leading))) return [];
  return members.filter((member) => {
    if (!isVoter(member) || !isRunning(member) || member.isStale === true) return false;
    if (member.id === leader) return member.mode === 'leader';
    const isSynced = member.phase === null || member.phase === 'broadcast';
    return member.mode === 'follower' && isSynced && (leader === null || !isCut(cuts, member.id, leader));
  });
}

/** Whether there is one address and no list of members, as with ZooKeeper 3.4, and it is not known to be standalone. */
export function isOneOfUnknown(
  members: readonly (Standing & Partial<Pick<MemberView, 'version' | 'epoch'>>)[],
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
  readonly proven: readonly StoppableMember[];
  /** The proven ones, and those that may be in sync for all we know. */
  readonly possible: readonly StoppableMember[];
}

function votersOf(ensemble: StoppableEnsemble): Voters {
  const { members, leader, isLeaderUnseen = false } = ensemble;
  const quorum = new Quorum(members);
  const inStep = votersInStep(ensemble);
  const mayServe = ({ state, mode, isStale = false, isMissing = false }: StoppableMember): boolean => {
    // A leader with leaderServes=no answers like a member that is electing.
    if (state === 'up') return mode === null || isStale || isLeaderUnseen;
    return state === 'unknown' && (!isMissing || isLeaderUnseen || !quorum.holds(inStep));
  };
  const possible = members.filter(
    (each) => inStep.includes(each) || (isVoter(each) && each.thread === null && mayServe(each)),
  );
  return { quorum, proven: isLeaderUnseen || inStep.some(({ id }) => id === leader) ? inStep : [], possible };
}

/** Returns the rule that holds if a doubted address has a vote after all. Nothing is called safe that it forbids. */
function strictQuorumOf({ members }: StoppableEnsemble): Quorum {
  return new Quorum(members.map(({ isDoubted: _isDoubted, ...seat }) => seat));
}

/** Returns the margin that is certain, or null if that is none and the voters of unknown state may add to it. */
function certain(least: number, most: number): number | null {
  return least <= 0 && most > 0 ? null : least;
}

/** Returns how many voters may fail, at least, before the quorum is lost; negative if it is already lost. */
export function failureMarginOf(ensemble: StoppableEnsemble): number {
  const { quorum, proven, possible } = votersOf(ensemble);
  // A member that serves proves a quorum, though not who is in it.
  const isServing = (ensemble.isLeaderUnseen === true || proven.length > 0) && quorum.holds(possible);
  return isServing ? Math.max(0, quorum.margin(proven)) : quorum.margin(proven);
}

/** Like `failureMarginOf` for an ensemble that serves, but null if the answer depends on unobserved voters. */
export function knownMarginOf(ensemble: StoppableEnsemble): number | null {
  if (isOneOfUnknown(ensemble.members)) return null;
  const { quorum, proven, possible } = votersOf(ensemble);
  return certain(Math.max(0, strictQuorumOf(ensemble).margin(proven)), quorum.margin(possible));
}

/**
 * Returns whether a member can safely be stopped now; null if it is not running. A stop is safe only if a quorum of
 * other voters was just seen serving in the current epoch. Voters that are not in sync count as already lost.
 */
export function stopSafetyOf(ensemble: StoppableEnsemble, id: number): StopSafety | null {
  const { members, cuts, leader, isLeaderUnseen = false } = ensemble;
  const member = members.find((each) => each.id === id);
  if (member === undefined || !isRunning(member)) return null;
  const { quorum, proven, possible } = votersOf(ensemble);
  const { voters, needed } = quorum;
  if (member.mode === 'standalone' && leader === null && !isLeaderUnseen)
    return { outcome: 'onlyServer', voters, needed, inStep: 1, after: 0 };
  const without = (some: readonly StoppableMember[]) => some.filter((each) => each !== member);
  const inStep = votersInStep(ensemble);
  const count = { voters, needed, inStep: inStep.length, after: without(inStep).length };
  if (isOneOfUnknown(members)) return { outcome: 'unknown', ...count };
  if (!isLeaderUnseen && (leader === null || (member.thread !== null && !quorum.holds(possible)))) {
    const mayOthersServe = quorum.holds(possible.filter(({ state }) => state === 'unknown'));
    return { outcome: mayOthersServe ? 'unknown' : 'noQuorum', ...count };
  }
  // The next leader needs a direct link to each member of its quorum.
  const marginOf = (some: readonly StoppableMember[], rule: Quorum): number =>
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
