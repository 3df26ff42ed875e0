import type { ApplicationClient, AttentionItem, SessionList, SessionView } from '@vivarium/contract';
import type { Check } from './check.ts';

/** A session is reported after being silent for this fraction of its timeout. Clients ping after a third. */
const SILENT_SHARE = 2 / 3;
/** Minimum session timeout for this check, ms. Sessions with a shorter one expire before anybody could react. */
const TIMEOUT_MIN_MS = 15_000;

export interface SilentSessionDeps {
  readonly sessions: () => Promise<SessionList>;
  readonly clients: () => Promise<readonly ApplicationClient[]>;
  /** False if members log each four-letter command; they are then polled less often. */
  readonly isFreeToAsk: boolean;
}

/** Finds sessions that are about to expire. */
export function silentSessionCheck({ sessions, clients, isFreeToAsk }: SilentSessionDeps): Check {
  return {
    everyMs: isFreeToAsk ? 5_000 : 15_000,
    needsPage: () => true,
    async run(nowMs) {
      const list = await sessions();
      // Without a leader no session expires.
      if (!list.timeoutsCount) return [];
      const silent = list.sessions.filter((session) => isSilent(session, nowMs));
      if (silent.length === 0) return [];
      const known = await clients();
      return silent.map((session): AttentionItem => {
        const { alias, address, ephemeralCount } = session;
        const client = known.find((each) => each.session === alias);
        return {
          code: 'sessionSilent',
          alias,
          role: client === undefined ? null : { role: client.role, name: client.name, path: client.path },
          address,
          lastSeenMs: session.lastSeenMs ?? nowMs,
          expiresMs: session.expiresMs ?? nowMs,
          ephemerals: ephemeralCount,
        };
      });
    },
  };
}

function isSilent({ own, timeoutMs, lastSeenMs, expiresMs }: SessionView, nowMs: number): boolean {
  if (own || timeoutMs === null || lastSeenMs === null || expiresMs === null) return false;
  return timeoutMs >= TIMEOUT_MIN_MS && nowMs - lastSeenMs > SILENT_SHARE * timeoutMs && expiresMs > nowMs;
}
