import type { FailoverSummary, FailoverView, FailoverMark as MarkForPage } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import {
  electionMsOf,
  type FailoverMark,
  type FailoverRecord,
  gapBoundsOf,
  type VoteFacts,
} from '@vivarium/timeline';
import { changeForPage } from './member-views.ts';

export function failoverSummaryOf(record: FailoverRecord): FailoverSummary {
  const { gapBy, isUnobserved, startBoundsMs } = record;
  const gapBoundsMs = gapBoundsOf(record);
  return {
    id: record.id,
    cause: record.cause,
    state: record.state,
    startedAtMs: record.startedMs,
    endedAtMs: record.endedMs,
    fromEpoch: record.fromEpoch,
    toEpoch: record.toEpoch,
    fromLeader: record.fromLeader,
    toLeader: record.toLeader,
    members: record.lanes.map(({ member, name }) => ({ id: member, name })),
    round: record.round,
    electionMs: electionMsOf(record),
    gapMs: record.gapMs,
    gapSinceMs: record.gapSinceMs,
    gapBy,
    ...(gapBoundsMs === null ? {} : { gapBoundsMs }),
    ...(isUnobserved === undefined ? {} : { isUnobserved }),
    ...(startBoundsMs === undefined ? {} : { startBoundsMs }),
    ...(record.suspension === undefined ? {} : { suspendedMs: record.suspension.forMs }),
    ...clientTotalsOf(record),
    marks: record.markCount,
  };
}

function clientTotalsOf({
  clients,
  isKept,
}: FailoverRecord): Pick<FailoverSummary, 'highestClientTotal' | 'clientRecovery'> {
  const { recovery, highestTotal } = clients ?? {};
  if (recovery === undefined) return highestTotal === undefined ? {} : { highestClientTotal: highestTotal };
  if (!isKept || recovery.isFinal) return { clientRecovery: recovery };
  // An earlier run may have ended while it awaited clients.
  return { clientRecovery: { ...recovery, isFinal: true, isInterrupted: true } };
}

/** Returns the last summary of a withdrawn record. To a program that ignores the flag, the same leader went on. */
export function withdrawalOf(record: FailoverRecord): FailoverSummary {
  const { gapBoundsMs: _gapBoundsMs, ...rest } = record;
  const ended = { state: 'ended', endedMs: record.startedMs, toLeader: record.fromLeader } as const;
  return {
    ...failoverSummaryOf({ ...rest, ...ended, gapMs: null, gapSinceMs: null, gapBy: null }),
    isWithdrawn: true,
  };
}

export function failoverViewOf(record: FailoverRecord): FailoverView {
  return {
    summary: failoverSummaryOf(record),
    lanes: record.lanes.map((lane) => {
      const counts = record.clients?.counts[lane.member];
      const laterChanges = record.clients?.laterChanges?.[lane.member]?.map(changeForPage);
      return {
        ...lane,
        bands: [...lane.bands],
        ...(laterChanges?.length ? { laterChanges } : {}),
        ...(counts && { clientCounts: [...counts] }),
      };
    }),
    marks: record.marks.map(markForPage),
  };
}

/** Converts an election event for the page, with zxids as text. An observer's placeholder vote becomes null. */
export function markForPage(mark: FailoverMark): MarkForPage {
  switch (mark.kind) {
    case 'voteSent':
    case 'voteSeen':
      return { ...mark, vote: voteOf(mark.vote) };
    case 'voteReceived':
      return {
        ...mark,
        vote: voteOf(mark.vote),
        against: mark.against === null ? null : voteOf(mark.against),
      };
    case 'firstCommit':
      return { ...mark, zxid: hex64(mark.zxid) };
    case 'epochProposed':
      return { ...mark, voters: [...mark.voters] };
    default:
      return mark;
  }
}

function voteOf({
  leader,
  zxid,
  peerEpoch,
}: VoteFacts): { leader: number; zxid: string; epoch: number } | null {
  return leader < 0 || zxid < 0 ? null : { leader, zxid: hex64(zxid), epoch: peerEpoch };
}
