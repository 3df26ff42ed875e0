import type { EnsembleView, MemberFailure, MemberView } from './ensemble-view.ts';
import type { DataSourceName, TimelineEvent } from './event.ts';
import { timesOf } from './event-times.ts';
import type { LaneBand, LanePhase } from './failover.ts';
import { hasAnsweredSince, isClosedPort, isOtherServer } from './round.ts';
import { isSilent, stateOf } from './verdict.ts';

/** Number of changes that are kept for each member. */
export const CHANGES_KEPT = 200;

type State = Pick<LaneBand, 'phase' | 'mode'>;

/** A member has entered a state. A failover's cause, lanes and marks are all read from these changes. */
export interface StateChange extends State {
  /** Estimated time by the wall clock, and by the monotonic clock. */
  readonly sinceMs: number;
  readonly sinceAtMs: number;
  /** Uncertainty of that time, ± ms. */
  readonly resolutionMs: number;
  readonly means: DataSourceName;
  readonly failure: MemberFailure | null;
  /** Set if the member's port was found closed in this state. */
  readonly wasClosed?: true;
}

/** Adds the changes between two judged views. */
export function foldChanges(before: EnsembleView, after: EnsembleView, event: TimelineEvent): EnsembleView {
  if (before.members === after.members) return after;
  const lists = after.members.map((member) => {
    const isNew = member.id === event.member && isOtherServer(before, event);
    const known = (isNew ? undefined : after.changes?.[member.id]) ?? [];
    return [member.id, withClosedPort(withState(known, member, before, after, event), member)] as const;
  });
  const isSame = lists.every(([id, list]) => list === after.changes?.[id]);
  return isSame ? after : { ...after, changes: Object.fromEntries(lists) };
}

function withState(
  known: readonly StateChange[],
  member: MemberView,
  before: EnsembleView,
  after: EnsembleView,
  event: TimelineEvent,
): readonly StateChange[] {
  const last = known.at(-1);
  const state = stateFor(member);
  if (state === null || (last?.phase === state.phase && last.mode === state.mode)) return known;
  // A leader whose mode is merely outdated still answers.
  if (member.mode === null && member.failure === null && after.round?.contacts[member.id] !== undefined)
    return known;
  const contact = before.round?.contacts[member.id];
  const wasSilent = member.thread === null && last !== undefined && contact?.said === 'nothing';
  const earlier = known.slice(1 - CHANGES_KEPT, -1);
  // Witnesses show only later what a silence meant.
  if (
    wasSilent &&
    isSilent(member) &&
    (state.phase === 'unobserved' || contact.wasClosed === true || wasWatched(last, after))
  )
    return [...earlier, { ...last, ...state, failure: member.failure }];
  const wasRefusing = before.members.some(
    ({ id, failure }) => id === member.id && failure?.kind === 'refused',
  );
  const wasUnseen = last?.phase === 'unobserved' || (wasSilent && !wasRefusing);
  const change = {
    ...state,
    ...timeOf(member.id, wasUnseen, after, event),
    means: event.means ?? 'status-poll',
    failure: member.failure,
  };
  if (last === undefined) return [change];
  // A port that was closed, and opens while no leader is known, shows a restart.
  const isRestart =
    wasSilent && contact.wasClosed === true && (state.phase === 'election' || before.gap !== null);
  return [...earlier, isRestart ? { ...last, phase: 'down' } : last, change];
}

function withClosedPort(changes: readonly StateChange[], { failure }: MemberView): readonly StateChange[] {
  const last = changes.at(-1);
  const isNews = last !== undefined && last.wasClosed !== true && failure !== null && isClosedPort(failure);
  return isNews ? [...changes.slice(0, -1), { ...last, wasClosed: true }] : changes;
}

/** Whether some member has answered ever since a change. */
function wasWatched({ sinceMs }: StateChange, view: EnsembleView): boolean {
  return view.members.some(({ id }) => hasAnsweredSince(view, id, sinceMs));
}

function timeOf(
  id: number,
  wasUnseen: boolean,
  view: EnsembleView,
  event: TimelineEvent,
): Pick<StateChange, 'sinceMs' | 'sinceAtMs' | 'resolutionMs'> {
  const { wallMs, atMs, resolutionMs = 0 } = event;
  const { askedMs, sinceMs } = timesOf(event, view);
  const at = (ms: number, blurMs: number) => ({
    sinceMs: ms,
    sinceAtMs: atMs - (wallMs - ms),
    resolutionMs: blurMs,
  });
  if (event.type === 'suspended') return at(wallMs - event.forMs, 0);
  // A member that was out of sight is known again only from this request on.
  return wasUnseen || id !== event.member ? at(askedMs, wallMs - askedMs) : at(sinceMs, resolutionMs);
}

/** Returns null if the member's state stays as it was. */
function stateFor(member: MemberView): State | null {
  const { mode } = member;
  const phase = phaseOf(member);
  if (phase !== 'broadcast') return phase === null ? null : { phase };
  return mode === 'leader' || mode === 'follower' || mode === 'observer' ? { phase, mode } : null;
}

function phaseOf(member: MemberView): LanePhase | null {
  const { thread, phase, mode } = member;
  if (thread === 'killed') return 'down';
  if (thread === 'paused') return 'paused';
  if (thread !== null && phase !== null) return phase;
  const state = stateOf(member);
  if (state === 'down') return 'down';
  if (thread === null && (state === 'unknown' || mode === null)) return 'unobserved';
  if (phase !== null && phase !== 'broadcast') return phase;
  if (mode === 'looking' || mode === 'read-only') return 'election';
  return mode === null ? null : 'broadcast';
}
