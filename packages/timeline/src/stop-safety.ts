import type { Phase } from './ensemble-view.ts';
import type { CutLink } from './event.ts';
import { canLead, isVoter, Quorum } from './quorum.ts';
import { isCut, largestGroup, marginOfNext, type Standing } from './reach.ts';

/** The fields of a member that `stopSafetyOf` needs. */
export interface StoppableMember extends Standing {
  readonly state: 'unknown' | 'up' | 'down';
  readonly phase: Phase | null;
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
    if (!isVoter(member) || !isRunning(member)) return false;
    if (member.id === leader) return member.mode === 'leader';
    const isSynced = member.phase === null || member.phase === 'broadcast';
    return member.mode === 'follower' && isSynced && (leader === null || !isCut(cuts, member.id, leader));
  });
}

/** The voters in sync, as far as the observed members and the quorum rule show them. */
interface Knowledge {
  readonly quorum: Quorum;
  readonly sure: readonly StoppableMember[];
  /** Voters that may or may not be in sync. */
  readonly open: readonly StoppableMember[];
  /** The smallest sets of voters in sync that explain why the ensemble serves; empty if there is none. */
  readonly worst: readonly (readonly StoppableMember[])[];
}

function knowledgeOf(ensemble: StoppableEnsemble): Knowledge {
  const { members, isLeaderUnseen = false } = ensemble;
  const quorum = new Quorum(members);
  const sure = votersInStep(ensemble);
  const others = members.filter((each) => isVoter(each) && each.thread === null && !sure.includes(each));
  const knowing = (open: readonly StoppableMember[]): Knowledge => {
    const isServing = isLeaderUnseen || sure.length > 0;
    return { quorum, sure, open, worst: isServing ? quorum.possible(sure, open, isLeaderUnseen) : [] };
  };
  if (!isLeaderUnseen)
    return knowing(
      others.filter(({ state, mode }) => state === 'unknown' || (state === 'up' && mode === null)),
    );
  // A leader with leaderServes=no answers like a member that is electing. A member that is down counts as lost,
  // unless nothing else explains the followers: then only our way to it is broken.
  const likely = knowing(others.filter(({ state, phase }) => state !== 'down' && phase !== 'election'));
  return likely.worst.length > 0 ? likely : knowing(others);
}

/** Returns the margin that is certain, or null if that is none and the voters of unknown state may add to it. */
function certain(least: number, most: number): number | null {
  return least <= 0 && most > 0 ? null : least;
}

/** Returns how many voters may fail, at least, before the quorum is lost; negative if it is already lost. */
export function failureMarginOf(ensemble: StoppableEnsemble): number {
  const { quorum, sure, worst } = knowledgeOf(ensemble);
  return worst.length === 0 ? quorum.margin(sure) : Math.min(...worst.map((some) => quorum.margin(some)));
}

/** Like `failureMarginOf` for an ensemble that serves, but null if the answer depends on unobserved voters. */
export function knownMarginOf(ensemble: StoppableEnsemble): number | null {
  const { quorum, sure, open, worst } = knowledgeOf(ensemble);
  if (worst.length === 0) return ensemble.isLeaderUnseen === true ? null : 0;
  const least = Math.min(...worst.map((some) => quorum.margin(some)));
  return certain(Math.max(0, least), quorum.margin([...sure, ...open]));
}

/**
 * Returns whether a member can safely be stopped now; null if it is not running. Voters that are not in sync count as
 * already lost, so stopping one of them costs nothing. A stop is safe only if it is safe whatever the state of the
 * unobserved voters.
 */
export function stopSafetyOf(ensemble: StoppableEnsemble, id: number): StopSafety | null {
  const { members, cuts, leader, isLeaderUnseen = false } = ensemble;
  const member = members.find((each) => each.id === id);
  if (member === undefined || !isRunning(member)) return null;
  const { quorum, sure, open, worst } = knowledgeOf(ensemble);
  const { voters, needed } = quorum;
  if (member.mode === 'standalone') return { outcome: 'onlyServer', voters, needed, inStep: 1, after: 0 };
  const without = (some: readonly StoppableMember[]) => some.filter((each) => each !== member);
  const after = id === leader ? largestGroup(without(sure), cuts) : without(sure).length;
  const count = { voters, needed, inStep: sure.length, after };
  if (worst.length === 0) {
    const isUnknown = isLeaderUnseen || quorum.holds(open);
    return { outcome: isUnknown ? 'unknown' : 'noQuorum', ...count, after: without(sure).length };
  }
  const leaders = isLeaderUnseen ? open.filter(canLead) : sure.filter((each) => each.id === leader);
  const mayLead = leaders.includes(member);
  // The next leader needs a direct link to each member of its quorum.
  const marginOf = (some: readonly StoppableMember[]): number =>
    mayLead ? marginOfNext(quorum, without(some), cuts) : quorum.margin(without(some));
  const least = Math.min(...worst.map(marginOf));
  const most = marginOf([...sure, ...open]);
  const margin = quorum.isWeighted || open.length > 0 ? { margin: certain(least, most) } : {};
  if (most < 0) return { outcome: 'quorumLost', ...count, ...margin };
  // An address that matches no server line may be any of the voters.
  const isStray = member.server === null && member.mode !== 'observer';
  if (least < 0 || isStray || (mayLead && leaders.length > 1)) return { outcome: 'unknown', ...count };
  return { outcome: mayLead ? 'newElection' : 'safe', ...count, ...margin };
}
