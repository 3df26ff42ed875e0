import type { EnsembleView, MemberView } from './ensemble-view.ts';
import type { TimelineEvent } from './event.ts';
import { HUNG_MS } from './evidence.ts';
import { isSilentLeaderAlive } from './judge-round.ts';
import { hasQuorum } from './verdict-facts.ts';

/** Followers notice at once that their leader has closed its connections. The rest is room for a busy machine. */
const CLOSED_MS = 5_000;

const follows = ({ mode }: MemberView): boolean => mode === 'follower' || mode === 'observer';
const leads = ({ mode, failure }: MemberView): boolean => mode === 'leader' && failure === null;

/** If an event has taken the leader from `before` to `after`, marks its followers, whose mode is then out of date. */
export function doubtFollowers(
  members: readonly MemberView[],
  before: MemberView,
  after: MemberView,
  { type, wallMs }: TimelineEvent,
): readonly MemberView[] {
  if (type === 'memberListed') return members;
  if (!leads(before) || leads(after) || follows(after) || after.thread !== null) return members;
  const isHung = after.failure?.kind === 'timeout' || after.failure?.kind === 'unreachable';
  const doubtedUntilMs = wallMs + (isHung ? HUNG_MS : CLOSED_MS);
  return members.map((each) =>
    follows(each) && (each.epoch ?? 0) <= (before.epoch ?? 0) ? { ...each, doubtedUntilMs } : each,
  );
}

/** Ends the doubt once the member has left its leader, has entered a later epoch, or has outlasted the doubt. */
export function settleDoubt(
  view: EnsembleView,
  before: MemberView,
  after: MemberView,
  event: TimelineEvent,
): MemberView {
  const { doubtedUntilMs, ...trusted } = after;
  if (doubtedUntilMs === undefined) return after;
  // A follower's zxid can enter the epoch of the lost leader late, which proves no successor.
  const lostEpoch = hasQuorum(view.verdict) ? null : view.epoch;
  if (!follows(after) || (after.epoch ?? 0) > Math.max(before.epoch ?? 0, lostEpoch ?? 0)) return trusted;
  if (event.type !== 'statusPolled') return after;
  // A member that was itself paused needs time to notice.
  if (before.failure !== null)
    return { ...after, doubtedUntilMs: Math.max(doubtedUntilMs, event.wallMs + CLOSED_MS) };
  return event.wallMs >= doubtedUntilMs ? trusted : after;
}

/** Trusts the followers of a silent leader again once it has committed further writes. */
export function withoutNeedlessDoubt(view: EnsembleView): readonly MemberView[] {
  const { members } = view;
  const isDoubted = (each: MemberView): boolean => each.doubtedUntilMs !== undefined && each.failure === null;
  if (!members.some(isDoubted) || !isSilentLeaderAlive(view)) return members;
  return members.map((member) => {
    const { doubtedUntilMs: _doubtedUntilMs, ...trusted } = member;
    return isDoubted(member) ? trusted : member;
  });
}

/** Forgets the mode of a leader that has not answered since it lost its quorum: members that return may follow another. */
export function withoutOutdatedLeader({ members, verdict, evidence }: EnsembleView): readonly MemberView[] {
  const lostMs = evidence?.outage?.latestMs;
  if (lostMs === undefined || verdict.kind !== 'led') return members;
  const outdated = members.find(({ id, asOfMs }) => id === verdict.leader && (asOfMs ?? 0) < lostMs);
  return outdated === undefined
    ? members
    : members.map((each) => (each === outdated ? { ...each, mode: null } : each));
}
