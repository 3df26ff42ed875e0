export type Answer = 'leader' | 'follower' | 'observer' | 'standalone' | 'not serving' | 'none';

/** A fault that the test has caused in a member. A partitioned member reaches the dashboard, but no other member. */
export type Fault = 'stopped' | 'frozen' | 'powered off' | 'partitioned';

export interface MemberTruth {
  readonly sid: number;
  readonly isVoter: boolean;
  /** Its last answer to the witness's `srvr`. */
  readonly answer: Answer;
  readonly fault: Fault | null;
  /** Whether the dashboard's machine has a working way to this very member. */
  readonly isInSight: boolean;
}

/** The state of the members, and of one dashboard's way to them, from `atMs` until the next truth. */
export interface Truth {
  readonly atMs: number;
  readonly members: readonly MemberTruth[];
  /** Whether a load balancer leads to the members that are out of sight. */
  readonly isBalanced: boolean;
  /** Set for `syncLimit` after a cut. Until then, followers would also serve if the silent leader were dead. */
  readonly isCutFresh?: boolean;
  /** Set while the dashboard starts. */
  readonly isStarting?: boolean;
}

/** One epoch, as the witness saw it. The times of its writes are null until one is acknowledged. */
export interface Term {
  readonly epoch: number;
  leader: number | null;
  readonly sinceMs: number;
  firstWriteMs: number | null;
  lastWriteMs: number | null;
}

export const answers = ({ answer }: MemberTruth): boolean => answer !== 'none';
export const isServing = (member: MemberTruth): boolean => answers(member) && member.answer !== 'not serving';
export const leads = ({ answer }: MemberTruth): boolean => answer === 'leader' || answer === 'standalone';
export const isWell = (member: MemberTruth): boolean => member.fault === null && isServing(member);

/** Returns by how many voters those that `count` exceed a majority; negative if they are none. */
export function spareVoters({ members }: Truth, count: (member: MemberTruth) => boolean): number {
  const voters = members.filter(({ isVoter }) => isVoter);
  return voters.filter(count).length - (Math.floor(voters.length / 2) + 1);
}

export function acceptsWrites(truth: Truth): boolean {
  return truth.members.filter(isWell).filter(leads).length === 1 && spareVoters(truth, isWell) >= 0;
}

/** Whether all members answer as their faults predict, so that nothing changes until the next step. */
export function isSettled(truth: Truth): boolean {
  const hasMajority = spareVoters(truth, ({ fault }) => fault === null) >= 0;
  const isAsPredicted = (member: MemberTruth): boolean => {
    if (member.fault === null && hasMajority) return isServing(member);
    return (
      member.answer === (member.fault === null || member.fault === 'partitioned' ? 'not serving' : 'none')
    );
  };
  return truth.members.every(isAsPredicted) && acceptsWrites(truth) === hasMajority;
}

/** Whether somebody who sends `srvr` from the dashboard's machine finds a member that serves; null if none answers. */
export function polledQuorum({ members, isBalanced }: Truth): boolean | null {
  const heard = members.filter((member) => (member.isInSight || isBalanced) && answers(member));
  return heard.length === 0 ? null : heard.some(isServing);
}

/** Returns the truths that held at some time between two moments. */
export function between(truths: readonly Truth[], fromMs: number, toMs: number): Truth[] {
  return truths.filter(({ atMs }, at) => atMs <= toMs && (truths[at + 1]?.atMs ?? toMs) >= fromMs);
}

export function describeTruth({ members }: Truth): string {
  const describe = ({ sid, answer, fault, isInSight }: MemberTruth): string =>
    `${sid} ${answer}${fault === null ? '' : ` (${fault})`}${isInSight ? '' : ' (out of sight)'}`;
  return members.map(describe).join(', ');
}
