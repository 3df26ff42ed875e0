/** The states of a member, each with the reasons that lead to it. `transitions.ts` decides between them. */
interface Reasons {
  /** Only `answers` proves that the member still serves in the current epoch. */
  serving: 'answers' | 'leaderLost' | 'sessionBroke' | 'earlierEpoch';
  /** The process answers, but takes no part in the ensemble's writes. `srvr` alone gives no more than `saysSo`. */
  notServing: 'electing' | 'syncing' | 'starting' | 'readOnly' | 'saysSo';
  standalone: 'answers';
  /** It does not answer while others do. It is `late` until a request has timed out. */
  silent: 'late' | 'noAnswer' | 'paused';
  /** It is `leftOut` if the others show that, and `notBack` while none of them can be asked. */
  down: 'refused' | 'leftOut' | 'notBack' | 'killed' | 'diskFailed' | 'notZooKeeper';
  /** It does not answer, and the fault may be on our way to it. */
  unreachable: 'noWitness' | 'countedByLeader' | 'neededByOthers';
  unknown: 'notAsked' | 'notPolled' | 'statusBlocked';
}

export type MemberState = keyof Reasons;
export type StateReason = Reasons[MemberState];

export type Judgement = {
  [State in MemberState]: { readonly state: State; readonly reason: Reasons[State] };
}[MemberState];

/** A member's state, its reason, and since when it has lasted by the wall clock; null before anything is known. */
export type Condition = Judgement & { readonly sinceMs: number | null };

interface Judged {
  readonly condition: Judgement;
}

/** Whether a state is one in which the member gives no answer. */
export function isMute(state: MemberState | undefined): boolean {
  return state === 'silent' || state === 'down' || state === 'unreachable';
}

/** Whether a member does not answer, and nothing shows that it is down. */
export function isUnreachable(member: Judged): boolean {
  return member.condition.state === 'unreachable' || isMissing(member);
}

/** Whether requests to a member time out while others answer, and nothing shows that it serves. */
export function isMissing({ condition }: Judged): boolean {
  return condition.reason === 'noAnswer';
}

/** Whether a member last said that it serves, but that does not prove that it still does in the current epoch. */
export function isStale({ condition: { state, reason } }: Judged): boolean {
  return reason === 'late' || (state === 'serving' && reason !== 'answers');
}

/** Returns `up` if a member answers, `down` on evidence that it does not run or serve, and otherwise `unknown`. */
export function stateOf(member: Judged): 'unknown' | 'up' | 'down' {
  const { state, reason } = member.condition;
  if (state === 'down' || reason === 'paused') return 'down';
  if (isUnreachable(member)) return 'unknown';
  return state === 'unknown' && reason !== 'statusBlocked' ? 'unknown' : 'up';
}
