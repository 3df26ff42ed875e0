import {
  type EnsembleView,
  hasQuorum,
  isAnswering,
  isInferred,
  isOut,
  isVoter,
  type MemberView,
  stateName,
} from '@vivarium/timeline';
import type { HiddenResignation } from './hidden-resignations.ts';
import type { Report } from './invariants.ts';
import type { Period, TrueMember, Truth } from './truth.ts';

/** A statement may be this old: a poll interval, and the timeouts of `mntr` and `srvr`, ms. */
export const STALE_MS = 18_000;
/** Members themselves need syncLimit ticks to notice a silent peer, ms. */
const NOTICE_MS = 12_000;
/** The leader's count of its followers is read at every fourth poll, ms. */
const COUNT_MS = 30_000;

const trueOf = ({ id }: MemberView, { members }: Period): TrueMember => members[id - 1] as TrueMember;

/**
 * Checks that everything the view states was true at some moment since `sinceMs`.
 * `strandedMs` is the last time at which some members answered, and none of them served.
 */
export function checkStatements(
  view: EnsembleView,
  truth: Truth,
  sinceMs: number,
  strandedMs: number,
  hidden: readonly HiddenResignation[],
  report: Report,
): void {
  for (const member of view.members) {
    const { id, mode, failure, condition } = member;
    const isShown = failure !== null && isInferred(member);
    const was = (fromMs: number, holds: (real: TrueMember) => boolean): boolean =>
      truth.wasSince(fromMs, (period) => holds(trueOf(member, period)));
    // A member stays down until it answers. Witnesses that do not serve may be the ones that are cut off.
    const downSinceMs = isShown ? failure.sinceMs - COUNT_MS : sinceMs;
    const wasOut = (period: Period): boolean =>
      !trueOf(member, period).isInTouch || (isShown && strandedMs >= failure.sinceMs);
    if (isOut(member) && !truth.wasSince(downSinceMs, wasOut))
      report('O5', `member ${id} serves, and is called down (${failure?.kind})`);
    if (
      failure !== null &&
      condition.reason === 'countedByLeader' &&
      !was(failure.sinceMs, ({ isInTouch }) => isInTouch)
    )
      report('O8', `member ${id} is lost, and the leader is said to count it`);
    const seemsEnded =
      condition.reason === 'closed' && hidden.some((each) => each.member === id && each.toMs >= downSinceMs);
    if (
      stateName(condition) === 'down' &&
      !seemsEnded &&
      !was(downSinceMs, (real) => real.mode === 'killed' || real.mode === 'off')
    )
      report('O22', `the process of member ${id} runs, and is called down (${condition.reason})`);
    if (stateName(condition) === 'behind' && !was(sinceMs, ({ isInTouch }) => !isInTouch))
      report('O22', `member ${id} follows its leader, and is called behind`);
    if (isAnswering(member) && !was(sinceMs, (real) => real.mode === mode))
      report('O8', `member ${id} is still shown as ${mode}`);
  }
  const { kind } = view.verdict;
  const isServing = hasQuorum(view.verdict);
  if (kind === 'split') report('O6', 'one ensemble is called split');
  const answering = view.members.filter(isAnswering);
  const wasLeaderless =
    truth.wasSince(sinceMs, ({ leader }) => leader === null) ||
    (answering.length > 0 &&
      answering.every((each) => truth.wasSince(sinceMs, (period) => !trueOf(each, period).isInTouch)));
  if (isServing === false && !wasLeaderless) report('O6', `writes work, and the verdict is ${kind}`);
  if (kind === 'noQuorum' && answering.filter(isVoter).length > view.members.filter(isVoter).length / 2)
    report('O6', 'enough voters answer, and the verdict is noQuorum');
  if (isServing === true && !truth.wasSince(sinceMs - NOTICE_MS, ({ leader }) => leader !== null))
    report('O8', `writes fail, and the verdict is ${kind}`);
}

/** Checks that the view is complete. Call when sight and the ensemble have been steady for `STALE_MS`. */
export function checkSteadyView(view: EnsembleView, now: Period, report: Report): void {
  const polled = view.members.filter(({ isPolled }) => isPolled !== false);
  for (const member of polled) {
    const { mode, isInTouch } = trueOf(member, now);
    if (isInTouch && (!isAnswering(member) || member.mode !== mode))
      report('O7', `member ${member.id} is ${mode}, and shown as ${member.condition.state}, ${member.mode}`);
  }
  const { verdict, gap, failovers, unobserved } = view;
  if (!polled.some(({ id }) => id === now.leader)) return;
  if (verdict.kind !== 'led' || verdict.leader !== now.leader)
    report('O7', `member ${now.leader} leads, and the verdict is ${verdict.kind}`);
  if (gap !== null || failovers.at(-1)?.state === 'running' || unobserved?.at(-1)?.untilMs === null)
    report('O7', 'an outage, an election or a time without sight has not ended');
}

/** Checks that a steady view calls killed members down, and the ensemble leaderless if they were its quorum. */
export function checkKilled(view: EnsembleView, now: Period, voters: number, report: Report): void {
  const seen = view.members.filter((each) => each.isPolled !== false && trueOf(each, now).mode === 'killed');
  for (const member of seen)
    if (!isOut(member)) report('O7', `member ${member.id} refuses, and is not called down`);
  if (seen.filter(({ id }) => id <= voters).length > voters / 2 && hasQuorum(view.verdict) !== false)
    report('O7', 'most voters refuse, and the ensemble is not called leaderless');
}
