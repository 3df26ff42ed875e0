import type { Collector } from '../engine/collector.ts';
import type { Timed } from './member-history.ts';
import { metric, mntr } from './mntr.ts';
import { type SessionFact, type SessionsFact, sessions } from './sessions.ts';

/** How long an expiry is remembered, ms. */
export const ENDS_KEPT_MS = 600_000;
const ENDS_MAX = 1_000;
/** `dump` prints whole seconds, by another clock, ms. */
const CLOCK_ERROR_MS = 1_500;

/** A session with this timeout outlasts the time between two answers to `dump` while somebody watches, ms. */
const LONG_TIMEOUT_MS = 15_000;

/** A session that has left `dump` after the time at which it was due to expire. It may have been closed instead. */
export interface SessionEnd extends Pick<SessionFact, 'alias' | 'isOwn' | 'address' | 'timeoutMs'> {
  readonly ephemerals: number;
  /** Times of the last `dump` with the session, and of the first without it. */
  readonly fromMs: number;
  readonly atMs: number;
  /** Whether it was overdue at `fromMs`. */
  readonly wasSilent: boolean;
  /** Whether its connection stayed open after its last heartbeat. That of a process that has ended is closed. */
  readonly wasPaused: boolean;
}

export interface SessionEnds {
  /** Null unless a leader's `dump` is available. */
  readonly ends: readonly SessionEnd[] | null;
  /** Rises of `stale_sessions_expired`; null if no leader reports it. */
  readonly expired: readonly { readonly fromMs: number; readonly atMs: number; readonly by: number }[] | null;
}

/** Whether a session was not heard for half of its timeout. Clients send a heartbeat after a third. */
export function isOverdue({ expiresMs, timeoutMs }: SessionFact, atMs: number): boolean {
  return expiresMs !== null && timeoutMs !== null && expiresMs - atMs < timeoutMs / 2;
}

/** The signs of sessions that have expired in the last minutes. */
export const sessionEnds: Collector<SessionEnds> = {
  name: 'session-ends',
  cost: 'commands',
  open(_, follow) {
    const [listed, metrics] = [follow(sessions), follow(mntr)];
    const counts = new Map<string, Timed<number>>();
    let before: SessionsFact | undefined;
    let ends: SessionEnd[] = [];
    let expired: NonNullable<SessionEnds['expired']> = [];
    return {
      everyMs: Number.POSITIVE_INFINITY,
      read({ nowMs }) {
        const now = listed().value;
        if (now !== undefined && before !== undefined && now !== before)
          ends = ends.concat(ended(before, now));
        before = now;
        let isCounted = false;
        for (const { member, atMs, value: all } of metrics().value ?? []) {
          const value = metric(all, 'stale_sessions_expired');
          if (value === null) continue;
          isCounted ||= /^(leader|standalone)$/.test(all.get('zk_server_state') ?? '');
          const old = counts.get(member.address);
          if (old !== undefined && value > old.value)
            expired = [...expired, { fromMs: old.atMs, atMs, by: value - old.value }];
          counts.set(member.address, { atMs, value });
        }
        ends = ends.filter(({ atMs }) => nowMs - atMs < ENDS_KEPT_MS).slice(-ENDS_MAX);
        expired = expired.filter(({ atMs }) => nowMs - atMs < ENDS_KEPT_MS);
        const isListed = (now?.expiriesAtMs ?? null) !== null;
        return { value: { ends: isListed ? ends : null, expired: isCounted ? expired : null } };
      },
    };
  },
};

function ended({ expiriesAtMs: fromMs, sessions: earlier }: SessionsFact, now: SessionsFact): SessionEnd[] {
  const atMs = now.expiriesAtMs;
  if (fromMs === null || atMs === null) return [];
  // A follower that is behind still lists the session, but without a time.
  const alive = new Set(now.sessions.flatMap(({ id, expiresMs }) => (expiresMs === null ? [] : id)));
  return earlier.flatMap((session) => {
    const { id, alias, isOwn, address, timeoutMs, expiresMs } = session;
    if (alive.has(id) || expiresMs === null || expiresMs > atMs + CLOCK_ERROR_MS) return [];
    const state = { wasSilent: isOverdue(session, fromMs), wasPaused: wasPaused(session, fromMs) };
    return {
      alias,
      isOwn,
      address,
      timeoutMs,
      ephemerals: session.ephemerals.length,
      fromMs,
      atMs,
      ...state,
    };
  });
}

function wasPaused(session: SessionFact, dumpMs: number): boolean {
  const { connectedMs, timeoutMs } = session;
  if (connectedMs === null) return false;
  const isLong = (timeoutMs ?? 0) >= LONG_TIMEOUT_MS && connectedMs >= dumpMs - CLOCK_ERROR_MS;
  return isLong || isOverdue(session, Math.min(connectedMs, dumpMs));
}
