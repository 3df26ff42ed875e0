import { isUnanswered, isUnobserved } from '../facts/member-facts.ts';
import { type Judgement, type MemberState, type StateReason, stateName } from '../model/condition.ts';
import type { MemberView } from '../model/ensemble-view.ts';
import { mayBeReplaced, mayOutliveForward } from './replaced-pods.ts';
import {
  hasClosedConnections,
  hasClosedPort,
  hasWitness,
  isCountedByLeader,
  isDispensable,
  isLate,
  isNeeded,
  isOfEarlierEpoch,
  isShownOut,
  isStalled,
  isStillWatched,
  type RoundAnswers,
} from './witnesses.ts';

type Test = (member: MemberView, answers: RoundAnswers) => boolean;

interface Transition {
  /** The state, or the reason, that the member must have had. By default, any. */
  readonly from?: MemberState | StateReason;
  readonly when: Test;
  readonly to: Judgement;
}

const all =
  (...tests: Test[]): Test =>
  (member, answers) =>
    tests.every((test) => test(member, answers));
const failed =
  (kind: NonNullable<MemberView['failure']>['kind']): Test =>
  ({ failure }) =>
    failure?.kind === kind;
const looksDown: Test = (member, answers) =>
  failed('refused')(member, answers) || isShownOut(member, answers);
const wasCalledDown: Test = ({ condition }) => stateName(condition) === 'down';
const hasEnded: Test = (member, answers) =>
  wasCalledDown(member, answers) || hasClosedPort(member, answers) || hasClosedConnections(member, answers);
const mayBeNeeded: Test = (member, answers) => isUnanswered(member) && !isDispensable(member, answers);
const isJoining: Test = ({ phase }) => phase === 'discovery' || phase === 'synchronization';
const hasBrokenSession: Test = ({ id }, { view }) => {
  const contact = view.round?.contacts[id];
  return (
    contact !== undefined && (contact.askedMs < (contact.broken?.seenMs ?? 0) || contact.said === 'nothing')
  );
};
const followsLostLeader: Test = ({ id }, { view }) =>
  view.round?.lostLeader?.followers.includes(id) === true &&
  !view.members.some(({ mode, failure }) => mode === 'leader' && failure === null);

const down = (reason: (Judgement & { state: 'down' })['reason']): Judgement => ({ state: 'down', reason });
const NEEDED: Judgement = { state: 'unreachable', reason: 'neededByOthers' };

/** The first row that applies gives a member's next state. */
const TRANSITIONS: readonly Transition[] = [
  // The member, or the process that runs it, has reported the cause.
  { when: ({ thread }) => thread === 'killed', to: down('killed') },
  { when: ({ thread }) => thread === 'paused', to: { state: 'silent', reason: 'paused' } },
  { when: failed('disk'), to: down('diskFailed') },
  { when: failed('not-zookeeper'), to: down('notZooKeeper') },
  { when: ({ failure }) => failure?.reason.code === 'unheardByLeader', to: down('leftOut') },
  { when: all(isUnanswered, ({ thread }) => thread !== null), to: { state: 'silent', reason: 'noAnswer' } },

  // It does not answer, so the others are the witnesses.
  { when: isCountedByLeader, to: { state: 'unreachable', reason: 'countedByLeader' } },
  { from: 'neededByOthers', when: mayBeNeeded, to: NEEDED },
  { when: mayOutliveForward, to: { state: 'unreachable', reason: 'noWitness' } },
  { when: mayBeReplaced, to: { state: 'unreachable', reason: 'mayBeReplaced' } },
  { from: 'down', when: all(mayBeNeeded, isNeeded), to: NEEDED },
  { when: all(mayBeNeeded, looksDown, isNeeded), to: NEEDED },
  { when: failed('refused'), to: down('refused') },
  { when: all(isShownOut, hasEnded), to: down('closed') },
  { when: isShownOut, to: down('leftOut') },
  { from: 'down', when: all(isUnanswered, hasWitness, hasEnded), to: down('closed') },
  { from: 'down', when: all(isUnanswered, hasWitness), to: down('leftOut') },
  { from: 'down', when: all(isUnanswered, wasCalledDown), to: down('notBack') },
  { from: 'down', when: isUnanswered, to: down('stillOut') },
  { when: all(isUnanswered, hasWitness), to: { state: 'silent', reason: 'noAnswer' } },
  { from: 'silent', when: all(isUnanswered, isStillWatched), to: { state: 'silent', reason: 'noAnswer' } },
  { when: isUnanswered, to: { state: 'unreachable', reason: 'noWitness' } },

  // It has not said what it does.
  { when: isUnobserved, to: { state: 'unknown', reason: 'notPolled' } },
  {
    when: all(failed('not-whitelisted'), ({ mode }) => mode === null),
    to: { state: 'unknown', reason: 'statusBlocked' },
  },
  {
    when: ({ mode, failure, thread }) => mode === null && failure === null && thread === null,
    to: { state: 'unknown', reason: 'notAsked' },
  },

  // It answers.
  { when: ({ mode }) => mode === 'standalone', to: { state: 'standalone', reason: 'answers' } },
  { when: ({ mode }) => mode === 'read-only', to: { state: 'notServing', reason: 'readOnly' } },
  { when: ({ phase }) => phase === 'election', to: { state: 'notServing', reason: 'electing' } },
  { when: isJoining, to: { state: 'notServing', reason: 'syncing' } },
  { when: ({ thread }) => thread === 'starting', to: { state: 'notServing', reason: 'starting' } },
  { when: ({ mode }) => mode === 'looking' || mode === null, to: { state: 'notServing', reason: 'saysSo' } },

  // Its last answer was that it serves.
  { when: isLate, to: { state: 'silent', reason: 'late' } },
  { when: followsLostLeader, to: { state: 'serving', reason: 'leaderLost' } },
  { when: isOfEarlierEpoch, to: { state: 'serving', reason: 'earlierEpoch' } },
  { when: isStalled, to: { state: 'serving', reason: 'stalled' } },
  { when: hasBrokenSession, to: { state: 'serving', reason: 'sessionBroke' } },
];

/** Returns the next state of a member, whose `condition` is still the previous one. */
export function nextState(member: MemberView, answers: RoundAnswers): Judgement {
  const { state, reason } = member.condition;
  const row = TRANSITIONS.find(
    ({ from = state, when }) => (from === state || from === reason) && when(member, answers),
  );
  return row?.to ?? { state: 'serving', reason: 'answers' };
}
