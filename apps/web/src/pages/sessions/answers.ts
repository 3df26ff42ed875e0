import { isSessionLate, type SessionView } from '@vivarium/contract';

/**
 * Returns the seconds until the session expires; null if unknown. The value counts down only if the client's heartbeat
 * is overdue (see `isSessionLate`). Otherwise it stays fixed, because the client has probably renewed its session since the
 * list was fetched.
 */
export function expiresInS(session: SessionView, readAtMs: number, nowMs: number): number | null {
  const { expiresMs } = session;
  if (expiresMs === null) return null;
  return Math.max(0, Math.ceil((expiresMs - (isSessionLate(session, readAtMs) ? nowMs : readAtMs)) / 1_000));
}
