import { isNearExpiry } from '@vivarium/timeline';
import type { SessionView } from './session.ts';

/**
 * Returns whether a client was disconnected, or silent for two thirds of its timeout, when the list was read. Healthy
 * clients send a heartbeat after one third.
 */
export function isSessionLate(session: SessionView, readAtMs: number): boolean {
  return session.isDisconnected === true || isNearExpiry(session, readAtMs);
}

/** Above this many sessions the members take long to answer, so the Sessions page first shows an earlier reading. */
export const MANY_SESSIONS = 1_000;
