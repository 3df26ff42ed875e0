import type { EnsembleView, MemberFailure, MemberView } from './ensemble-view.ts';
import type { TimelineEvent } from './event.ts';
import type { Evidence } from './evidence.ts';
import { isVoter } from './quorum.ts';
import { isSilent, isUnreachable } from './verdict.ts';
import { hasQuorum } from './verdict-facts.ts';

/** Time in which commits that were on their way when a member failed have arrived, ms. */
const IN_FLIGHT_MS = 500;
/** A follower that the leader has dropped stops serving within this time, ms. */
const DROPPED_MS = 3_000;
/** A leader counts a silent follower for syncLimit ticks. This is twice their length in Apache's sample configuration, ms. */
const NOTICED_MS = 20_000;

/** Corrects what is believed of members that do not answer by what the others show. Returns the same list if nothing changes. */
export function crossCheck(view: EnsembleView, event: TimelineEvent): readonly MemberView[] {
  const { members, evidence } = view;
  if (evidence === undefined || !members.some(isSilent)) return members;
  const hasWrittenSince = (atMs: number | undefined): boolean =>
    atMs !== undefined && evidence.writableMs > atMs + IN_FLIGHT_MS;
  const leader = members.find(({ id }) => id === evidence.leader);
  const isLeaderAlive = hasWrittenSince(leader?.failure?.sinceMs);
  const isOutageFalse = hasQuorum(view.verdict) === false && hasWrittenSince(evidence.outage?.latestMs);
  const count = leadersCount(view, evidence, event);
  const completeMs = completeCountMs(view, event);
  const checked = members.map((member): MemberView => {
    if (!isSilent(member)) return isLeaderAlive ? withoutDoubt(member) : member;
    const { failure } = member;
    // Without epochs, the writes may be those of the next leader.
    const isNeeded = view.epoch !== null && (isOutageFalse || (isLeaderAlive && member === leader));
    if (isNeeded && failure.kind === 'refused' && failure.isDisputed !== true)
      return { ...member, failure: { ...failure, isDisputed: true } };
    return withCount(withCompleteCount(member, completeMs), count);
  });
  return checked.every((each, at) => each === members[at]) ? members : checked;
}

function withoutDoubt(member: MemberView): MemberView {
  const { doubtedUntilMs, ...trusted } = member;
  return doubtedUntilMs === undefined ? member : trusted;
}

type FailedMember = MemberView & { readonly failure: MemberFailure };

function leadersFigures({ members, verdict }: EnsembleView): MemberView['figures'] {
  return members.find(({ id }) => verdict.kind === 'led' && id === verdict.leader)?.figures ?? null;
}

/** Returns when the leader counted all other voters as in sync; null if its last count was another. */
function completeCountMs(view: EnsembleView, { wallMs, atMs }: TimelineEvent): number | null {
  const figures = leadersFigures(view);
  const followers = view.members.filter(isVoter).length - 1;
  return figures?.followersInSync === followers ? wallMs - (atMs - figures.atMs) : null;
}

function withCompleteCount(member: FailedMember, readMs: number | null): FailedMember {
  const { isCounted: wasCounted = false, ...failure } = member.failure;
  const isCounted =
    readMs !== null && readMs >= failure.sinceMs + NOTICED_MS && isVoter(member) && isUnreachable(member);
  return isCounted === wasCounted
    ? member
    : { ...member, failure: isCounted ? { ...failure, isCounted } : failure };
}

interface Count {
  readonly readMs: number;
  /** Whether the followers that answer us are known to be the ones that the leader counted. */
  readonly isSettled: boolean;
}

/** Returns when the leader counted no more followers than answer us (`zk_synced_followers`); null if it did not. */
function leadersCount(view: EnsembleView, evidence: Evidence, event: TimelineEvent): Count | null {
  const figures = leadersFigures(view);
  const followers = view.members.filter(
    (each) => isVoter(each) && each.mode === 'follower' && each.failure === null,
  );
  if (figures?.followersInSync === undefined || figures.followersInSync > followers.length) return null;
  const readMs = event.wallMs - (event.atMs - figures.atMs);
  const counted = followers.filter(({ id }) => {
    const known = evidence.members[id];
    return known?.isServing === true && known.sinceMs <= readMs && known.askedMs >= readMs + DROPPED_MS;
  });
  return { readMs, isSettled: figures.followersInSync <= counted.length };
}

function withCount(member: FailedMember, count: Count | null): MemberView {
  const { isConfirmed, ...failure } = member.failure;
  if (count === null) return isConfirmed === true ? { ...member, failure } : member;
  const isMissing =
    count.isSettled && count.readMs >= failure.sinceMs && isVoter(member) && isUnreachable(member);
  return isMissing ? { ...member, failure: { ...failure, isConfirmed: true } } : member;
}
