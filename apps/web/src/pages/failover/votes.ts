import type { FailoverMark, FailoverView } from '@vivarium/contract';
import { type CastFacts, compareVotes } from '@vivarium/timeline';
import { listedMarks } from '../../shared/failover/key-marks.ts';
import type { TimeAxis } from './time-axis.ts';

export type ReceivedVote = Extract<FailoverMark, { kind: 'voteReceived' }>;

/** Least distance between two arrows that connect the same members, as a share of the lane. */
const ARROW_GAP = 0.006;

/**
 * Returns the field by which the winner beat its closest rival; null if the recorded votes do not show it.
 * @param rivals the members that the page names as taking part. One whose vote came too late may have had the better claim.
 */
export function winningField(view: FailoverView, rivals: readonly number[]): 'epoch' | 'zxid' | 'sid' | null {
  const { toLeader, cause } = view.summary;
  if (toLeader === null || cause.kind === 'handedOver') return null;
  const marks = listedMarks(view);
  const won = marks.findLast((mark) => mark.kind === 'elected' && mark.member === toLeader);
  const candidates = new Map<number, CastFacts>();
  for (const vote of marks.filter(({ tMs }) => tMs <= (won?.tMs ?? tMs)).flatMap(comparedVotes)) {
    if (vote === null) continue;
    const { leader, zxid, epoch } = vote;
    candidates.set(leader, { leader, zxid: Number(zxid), peerEpoch: epoch, round: 0 });
  }
  const winner = candidates.get(toLeader);
  if (winner === undefined || rivals.some((rival) => !candidates.has(rival))) return null;
  const duels = [...candidates.values()].flatMap((rival) =>
    rival === winner ? [] : compareVotes(winner, rival),
  );
  if (duels.some((duel) => !duel.won)) return null;
  return (['sid', 'zxid', 'epoch'] as const).find((field) => duels.some(({ by }) => by === field)) ?? null;
}

function comparedVotes(mark: FailoverMark): ReceivedVote['vote'][] {
  if (mark.kind === 'voteSeen') return [mark.vote];
  const isCompared = mark.kind === 'voteReceived' && mark.state === 'looking' && mark.from !== mark.member;
  return isCompared ? [mark.vote, mark.against] : [];
}

/** Returns the candidate for which a member voted at `tMs`; null if that was not recorded. */
export function candidateAt(view: FailoverView, member: number, tMs: number): number | null {
  const last = listedMarks(view).findLast(
    (mark) =>
      mark.member === member && mark.tMs <= tMs && (mark.kind === 'voteSent' || mark.kind === 'voteSeen'),
  );
  return last !== undefined && 'vote' in last ? (last.vote?.leader ?? null) : null;
}

/** Returns the votes to draw. Members repeat theirs throughout an outage, so arrows that would overlap are dropped. */
export function drawnVotes({ marks }: FailoverView, { breaks, placeOf }: TimeAxis): ReceivedVote[] {
  const latest = new Map<string, number>();
  return marks
    .filter((mark) => mark.kind === 'voteReceived')
    .filter(({ from, member, won, tMs }) => {
      if (from === member || breaks.some(({ fromTMs, toTMs }) => tMs > fromTMs && tMs < toTMs)) return false;
      const key = `${from} ${member} ${won}`;
      if (placeOf(tMs) - (latest.get(key) ?? -1) < ARROW_GAP) return false;
      latest.set(key, placeOf(tMs));
      return true;
    });
}
