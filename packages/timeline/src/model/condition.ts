/** The states of a member, each with the reasons that lead to it. `transitions.ts` decides between them. */
interface Reasons {
  /** Only `answers` proves that the member still serves in the current epoch. */
  serving: 'answers' | 'leaderLost' | 'sessionBroke' | 'earlierEpoch' | 'stalled';
  /** The process answers, but takes no part in the ensemble's writes. `srvr` alone gives no more than `saysSo`. */
  notServing: 'electing' | 'syncing' | 'starting' | 'readOnly' | 'saysSo';
  standalone: 'answers';
  /** It does not answer while others do. It is `late` until a request has timed out. */
  silent: 'late' | 'noAnswer' | 'paused';
  /**
   * The others show that it is out. It is `closed` if its port or its connections were closed, and `leftOut` if it only
   * does not answer. While none of the others can be asked, these become `notBack` and `stillOut`.
   */
  down: 'refused' | 'closed' | 'notBack' | 'leftOut' | 'stillOut' | 'killed' | 'diskFailed' | 'notZooKeeper';
  /** It does not answer, and the fault may be on our way to it. */
  unreachable: 'noWitness' | 'countedByLeader' | 'neededByOthers' | 'mayBeReplaced';
  unknown: 'notAsked' | 'notPolled' | 'statusBlocked';
}

export type MemberState = keyof Reasons;
export type StateReason = Reasons[MemberState];

export type Judgement = {
  [State in MemberState]: { readonly state: State; readonly reason: Reasons[State] };
}[MemberState];

/** A member's state, its reason, and since when it has lasted by the wall clock; null before anything is known. */
export type Condition = Judgement & { readonly sinceMs: number | null };

/** A member's state as it is shown to people. `readers/english-states.ts` has the words for each. */
export type StateName = MemberState | 'paused' | 'behind';

interface Meaning {
  readonly name: StateName;
  /** Whether its last request was answered; null if it was not asked. */
  readonly answers: boolean | null;
  /** Set if it last said that it serves, but that does not prove that it still does in the current epoch. */
  readonly isStale?: true;
  /** Set if it is down only by what the others show, so that it may be back without our seeing it. */
  readonly isInferred?: true;
}

/** The meaning of each reason for all readers. A member is called down only if its end was seen. */
const MEANINGS: Readonly<Record<StateReason, Meaning>> = {
  answers: { name: 'serving', answers: true },
  leaderLost: { name: 'serving', answers: true, isStale: true },
  sessionBroke: { name: 'serving', answers: true, isStale: true },
  earlierEpoch: { name: 'serving', answers: true, isStale: true },
  stalled: { name: 'behind', answers: true },
  electing: { name: 'notServing', answers: true },
  syncing: { name: 'notServing', answers: true },
  starting: { name: 'notServing', answers: true },
  readOnly: { name: 'notServing', answers: true },
  saysSo: { name: 'notServing', answers: true },
  late: { name: 'silent', answers: true, isStale: true },
  noAnswer: { name: 'silent', answers: false },
  leftOut: { name: 'silent', answers: false, isInferred: true },
  stillOut: { name: 'silent', answers: false, isInferred: true },
  paused: { name: 'paused', answers: false },
  closed: { name: 'down', answers: false, isInferred: true },
  notBack: { name: 'down', answers: false, isInferred: true },
  refused: { name: 'down', answers: false },
  killed: { name: 'down', answers: false },
  diskFailed: { name: 'down', answers: false },
  notZooKeeper: { name: 'down', answers: false },
  noWitness: { name: 'unreachable', answers: false },
  countedByLeader: { name: 'unreachable', answers: false },
  neededByOthers: { name: 'unreachable', answers: false },
  mayBeReplaced: { name: 'unreachable', answers: false },
  notAsked: { name: 'unknown', answers: null },
  notPolled: { name: 'unknown', answers: null },
  statusBlocked: { name: 'unknown', answers: true },
};

/** A member with its judgement, as this package and the API both have it. */
export interface Judged {
  readonly condition: { readonly state: MemberState; readonly reason: StateReason };
}

/** Returns the name by which every reader tells a state. Records of earlier releases have no reason. */
export function stateName({
  state,
  reason,
}: {
  readonly state: MemberState;
  readonly reason?: StateReason | undefined;
}): StateName {
  // A stored reason may be one of a later release.
  return state === 'standalone' || reason === undefined ? state : (MEANINGS[reason]?.name ?? state);
}

/** Whether a member serves in an ensemble, and nothing shows that it lacks its leader's writes. */
export function isInSync({ condition }: Judged): boolean {
  return stateName(condition) === 'serving';
}

/** Whether a member's last answer was that it serves clients, if only reads, and no request to it has failed since. */
export function servesClients({ condition: { state, reason } }: Judged): boolean {
  return state === 'serving' || state === 'standalone' || reason === 'readOnly' || reason === 'late';
}

/** Whether a member gives no answer, for whatever reason. */
export function isSilent<M extends Judged & { readonly failure: unknown }>(
  member: M,
): member is M & { failure: NonNullable<M['failure']> };
export function isSilent(member: Judged): boolean;
export function isSilent({ condition }: Judged): boolean {
  return MEANINGS[condition.reason].answers === false;
}

/** Whether a member answered its last request, so that its mode and figures are current. */
export function isAnswering({ condition }: Judged): boolean {
  return MEANINGS[condition.reason].answers === true;
}

/** Whether there is evidence that a member takes no part in the ensemble. */
export function isOut({ condition: { state, reason } }: Judged): boolean {
  return state === 'down' || reason === 'paused';
}

/** Whether a member does not answer or was not asked, and nothing shows that it is out. */
export function isInDoubt(member: Judged): boolean {
  return !isAnswering(member) && !isOut(member);
}

/** Whether a member does not answer, and nothing shows that it is out. */
export function isUnreachable(member: Judged): boolean {
  return isSilent(member) && !isOut(member);
}

/** Whether requests to a member time out while others answer, and nothing shows that it serves. */
export function isMissing({ condition }: Judged): boolean {
  return condition.reason === 'noAnswer';
}

export function isStale({ condition }: Judged): boolean {
  return MEANINGS[condition.reason].isStale === true;
}

export function isInferred({ condition }: Judged): boolean {
  return MEANINGS[condition.reason].isInferred === true;
}

/** Whether a state is one in which the member gives no answer, or is late with it. */
export function isMute(state: MemberState | undefined): boolean {
  return state === 'silent' || state === 'down' || state === 'unreachable';
}
