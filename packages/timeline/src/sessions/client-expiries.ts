// A leader counts the expiries of Vivarium's own sessions along with those of the clients. Each own session is taken out
// of at most one count: the first that can include it. So the clients' total is a lower bound, and an own session that
// is lost later does not lower it.

import { type ExpiryCount, mayHaveExpired, type SessionEnd, sessionsOf } from './session-end.ts';
import { LOST_MS, SLOW_REPLY_MS } from './session-times.ts';

/** The times between which one own session may have expired. */
interface PossibleExpiry {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Returns the leader's counts without Vivarium's own sessions. */
export function clientExpiries(counts: readonly ExpiryCount[], ends: readonly SessionEnd[]): ExpiryCount[] {
  let own = ownExpiries(ends.filter(({ isOwn }) => isOwn)).sort((a, b) => a.untilMs - b.untilMs);
  return counts.flatMap((counted) => {
    const included = own
      .filter(({ fromMs, untilMs }) => fromMs - SLOW_REPLY_MS <= counted.atMs && untilMs >= counted.fromMs)
      .slice(0, counted.count);
    if (included.length === 0) return counted;
    own = own.filter((each) => !included.includes(each));
    return included.length < counted.count ? { ...counted, count: counted.count - included.length } : [];
  });
}

/** A session can have several records: one from the members' lists, and one from each run that had lost it. */
function ownExpiries(own: readonly SessionEnd[]): PossibleExpiry[] {
  const bySession = new Map<bigint | string, PossibleExpiry>();
  for (const { id, lostId, fromMs, atMs } of own) {
    if (lostId === undefined) continue;
    const key = lostId === null ? id : BigInt(lostId);
    bySession.set(key, {
      fromMs: Math.min(fromMs, bySession.get(key)?.fromMs ?? fromMs),
      untilMs: atMs + LOST_MS,
    });
  }
  for (const end of own)
    for (const { session } of sessionsOf(end))
      if (mayHaveExpired(end) || bySession.has(session))
        bySession.set(session, { fromMs: end.fromMs, untilMs: end.atMs });
  return [...bySession.values()];
}
