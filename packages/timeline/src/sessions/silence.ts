import { DUMP_CLOCK_MS, HEARTBEAT_REPORT_MS } from './session-times.ts';

/** A session's deadline in the leader's `dump`, and its timeout. Either may be unknown. */
export interface SessionDeadline {
  readonly expiresMs: number | null;
  readonly timeoutMs: number | null;
}

/** Returns for how long the leader had not heard from a session at the time of a `dump`; null if that is unknown. */
export function silenceMs({ expiresMs, timeoutMs }: SessionDeadline, dumpMs: number): number | null {
  return expiresMs === null || timeoutMs === null ? null : dumpMs - (expiresMs - timeoutMs);
}

/** Whether a session was silent for longer than a working client can seem to be. It pings after a third of the timeout. */
export function hasMissedHeartbeat(session: SessionDeadline, dumpMs: number): boolean {
  const timeoutMs = session.timeoutMs ?? 0;
  const usualMs = Math.max(timeoutMs / 2, timeoutMs / 3 + DUMP_CLOCK_MS + HEARTBEAT_REPORT_MS);
  return (silenceMs(session, dumpMs) ?? 0) > usualMs;
}

/** Whether a session was silent for two thirds of its timeout, after which its own client gives up the connection. */
export function isNearExpiry(session: SessionDeadline, dumpMs: number): boolean {
  return (silenceMs(session, dumpMs) ?? 0) > (2 / 3) * (session.timeoutMs ?? 0);
}
