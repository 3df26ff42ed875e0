import type { SessionView } from '@vivarium/contract';

/** Creates a session with plausible values for everything that a test does not set. */
export function sessionView(facts: Partial<SessionView> = {}): SessionView {
  return {
    alias: 's-0a1b2c3d',
    id: null,
    own: false,
    member: 1,
    address: '10.0.0.7:40100',
    timeoutMs: 6_000,
    establishedMs: 1,
    lastSeenMs: 4_000,
    expiresMs: 10_000,
    lastOp: 'PING',
    received: 1,
    sent: 1,
    ephemeralCount: 0,
    watchCount: 0,
    ...facts,
  };
}
