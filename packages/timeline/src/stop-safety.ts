import type { Phase } from './ensemble-view.ts';
import type { CutLink } from './event.ts';
import { isCut, isVoter, largestGroup, neededOf, type Standing } from './reach.ts';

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
    | 'onlyServer';
  readonly voters: number;
  readonly needed: number;
  /** Voters in sync with the leader, the leader included, now and after the stop. */
  readonly inStep: number;
  readonly after: number;
}

/** Whether the member's process runs and answers; only such a member can be stopped. */
export function isRunning({ state, thread }: StoppableMember): boolean {
  return state === 'up' && thread !== 'killed' && thread !== 'paused';
}

/**
 * Returns the voters that are in sync with the leader and take part in its broadcast. Only these count
 * towards a quorum now.
 */
export function votersInStep({ members, cuts, leader }: StoppableEnsemble): StoppableMember[] {
  const leading = members.find(({ id }) => id === leader);
  if (leading === undefined || leader === null || !isRunning(leading)) return [];
  return members.filter((member) => {
    if (!isVoter(member) || !isRunning(member)) return false;
    if (member.id === leader) return member.mode === 'leader';
    const isSynced = member.phase === null || member.phase === 'broadcast';
    return member.mode === 'follower' && isSynced && !isCut(cuts, member.id, leader);
  });
}

/** Returns how many voters may fail before the quorum is lost; negative if it is already lost. */
export function failureMarginOf(ensemble: StoppableEnsemble): number {
  const voters = ensemble.members.filter(isVoter).length;
  return votersInStep(ensemble).length - neededOf(voters);
}

/**
 * Returns whether a member can safely be stopped now; null if it is not running. Voters that are not in sync count as
 * already lost, so stopping one of them costs nothing.
 */
export function stopSafetyOf(ensemble: StoppableEnsemble, id: number): StopSafety | null {
  const { members, cuts, leader } = ensemble;
  const member = members.find((each) => each.id === id);
  if (member === undefined || !isRunning(member)) return null;
  const voters = members.filter(isVoter).length;
  const needed = neededOf(voters);
  if (member.mode === 'standalone') return { outcome: 'onlyServer', voters, needed, inStep: 1, after: 0 };
  const inStep = votersInStep(ensemble);
  const rest = inStep.filter((each) => each.id !== id);
  const count = { voters, needed, inStep: inStep.length };
  if (inStep.length < needed) return { outcome: 'noQuorum', ...count, after: rest.length };
  if (id !== leader) {
    return { outcome: rest.length >= needed ? 'safe' : 'quorumLost', ...count, after: rest.length };
  }
  // The next leader needs a direct link to each member of its quorum.
  const after = largestGroup(rest, cuts);
  return { outcome: after >= needed ? 'newElection' : 'quorumLost', ...count, after };
}
