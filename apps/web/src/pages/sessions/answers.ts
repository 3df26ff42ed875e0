import type { ConnectionLimit, SessionView } from '@vivarium/contract';
import { hostOf } from '@vivarium/contract';

/** Maximum number of rows in each summary list. */
const ROWS = 5;

export interface HostCount {
  readonly host: string;
  readonly count: number;
  /**
   * The host's connections to one member as a fraction of `maxClientCnxns`, for the member where that fraction is
   * highest. Null if no member reports a limit.
   */
  readonly used: number | null;
}

/** Warn when a host uses more than this fraction of `maxClientCnxns`; members refuse connections over the limit. */
const NEAR_LIMIT = 0.8;

/**
 * Returns whether a client was silent for two thirds of its timeout when the list was read. Healthy clients
 * send a heartbeat after one third.
 */
export function isLate({ expiresMs, timeoutMs }: SessionView, readAtMs: number): boolean {
  return expiresMs !== null && timeoutMs !== null && expiresMs - readAtMs < timeoutMs / 3;
}

/**
 * Returns the seconds until the session expires; null if unknown. The value counts down only if the client's heartbeat
 * is overdue (see `isLate`). Otherwise it stays fixed, because the client has probably renewed its session since the
 * list was fetched.
 */
export function expiresInS(session: SessionView, readAtMs: number, nowMs: number): number | null {
  const { expiresMs } = session;
  if (expiresMs === null) return null;
  return Math.max(0, Math.ceil((expiresMs - (isLate(session, readAtMs) ? nowMs : readAtMs)) / 1_000));
}

/** Returns the sessions that would expire first if no more heartbeats arrived. Omits Vivarium's own sessions. */
export function expiringFirst(sessions: readonly SessionView[]): readonly SessionView[] {
  return sessions
    .filter(({ own, expiresMs }) => !own && expiresMs !== null)
    .sort((a, b) => (a.expiresMs ?? 0) - (b.expiresMs ?? 0) || byAlias(a, b))
    .slice(0, ROWS);
}

/** Returns the sessions with the most ephemeral nodes, omitting sessions that have none. */
export function mostEphemerals(sessions: readonly SessionView[]): readonly SessionView[] {
  return sessions
    .filter(({ ephemeralCount }) => (ephemeralCount ?? 0) > 0)
    .sort((a, b) => (b.ephemeralCount ?? 0) - (a.ephemeralCount ?? 0) || byAlias(a, b))
    .slice(0, ROWS);
}

/** Returns the hosts with the most connections. Hosts that are near `maxClientCnxns` on any member come first. */
export function busiestHosts(
  sessions: readonly SessionView[],
  limits: readonly ConnectionLimit[] = [],
): readonly HostCount[] {
  const hosts = new Map<string, Map<number | null, number>>();
  for (const { address, member } of sessions) {
    if (address === null) continue;
    const host = hostOf(address);
    const counts = hosts.get(host) ?? new Map<number | null, number>();
    hosts.set(host, counts.set(member, (counts.get(member) ?? 0) + 1));
  }
  return [...hosts]
    .map(([host, counts]) => {
      const used = limits.map(({ member, connections }) => (counts.get(member) ?? 0) / connections);
      const count = [...counts.values()].reduce((sum, each) => sum + each, 0);
      return { host, count, used: used.length === 0 ? null : Math.max(...used) };
    })
    .sort(
      (a, b) =>
        Number(isNearLimit(b)) - Number(isNearLimit(a)) || b.count - a.count || (a.host < b.host ? -1 : 1),
    )
    .slice(0, ROWS);
}

export function isNearLimit({ used }: HostCount): boolean {
  return used !== null && used > NEAR_LIMIT;
}

/** Returns the fraction of its timeout that a session had left when the list was read, 0 to 1. */
export function shareLeft({ expiresMs, timeoutMs }: SessionView, readAtMs: number): number {
  if (expiresMs === null || timeoutMs === null) return 0;
  return Math.min(1, Math.max(0, (expiresMs - readAtMs) / timeoutMs));
}

function byAlias(a: SessionView, b: SessionView): number {
  return a.alias < b.alias ? -1 : 1;
}
