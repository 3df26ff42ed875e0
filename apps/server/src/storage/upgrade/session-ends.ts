import type { JsonObject } from '@vivarium/base';

/** Up to 0.8.0, the end of a session was noticed within this time, ms. */
const NOTICED_MS = 300_000;

/**
 * Converts a `sessionEnded` or `sessionCause` line to a record of one session. The first kind said `closed` also for an
 * unknown cause, and a line of the second kind corrected it.
 */
export function upgradeSessionEnd({ kind, session, how, atMs, seenAtMs, timeoutMs }: JsonObject): JsonObject {
  const isCause = kind === 'sessionCause';
  return {
    atMs,
    kind: 'sessionEnd',
    id: session,
    revision: isCause ? 2 : 1,
    how: isCause || how === 'expired' ? how : 'unknown',
    evidence: [],
    isOwn: false,
    fromMs: seenAtMs ?? Number(atMs) - NOTICED_MS,
    count: 1,
    clients: [{ host: null, timeoutMs: timeoutMs ?? null, ephemerals: null, sessions: [session] }],
  };
}
