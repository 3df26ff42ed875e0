import { expiriesAround, type SessionEnd, type SessionRecords, sessionsOf } from '@vivarium/timeline';

/**
 * Returns how many of Vivarium's own sessions the leaders' counts may include.
 * @param lost the records of sessions that Vivarium has lost, which a leader can count a timeout later
 */
export function countOwnExpiries({ ends, expiries }: SessionRecords, lost: readonly SessionEnd[]): number {
  const ownEnds = ends.filter(
    ({ isOwn, how, evidence }) => isOwn && (how === 'expired' || evidence.includes('deadline')),
  );
  const own = ownEnds.flatMap((end) => sessionsOf(end).map(({ session }) => session));
  // A leader's count is lost with its process, so it may lack these sessions.
  const counted = ownEnds.reduce(
    (sum, end) =>
      sum + (end.how === 'expired' ? end.count : Math.min(end.count, expiriesAround(expiries, end))),
    0,
  );
  return counted + lost.filter(({ lostId }) => !lostId || !own.includes(BigInt(lostId))).length;
}
