/** A connection is behind once it has delivered nothing but events for this long while a ping was waiting, ms. */
const FLOOD_MS = 2_000;
/** Fewer bytes of events than this do not explain a late answer; the server or our own upload may be slow. */
const FLOOD_BYTES = 16 * 1024;
/** A pause between two events counts as at most this long, so that one stall of the link or this process is no flood. */
const PAUSE_MAX_MS = 500;
/** A ping is due after this many received bytes, so a quiet connection sends no additional pings. */
const PING_AFTER_BYTES = 4 * 1024;
const PINGS_APART_MS = 500;

/**
 * Measures how far one connection is behind its server. Apache's server queues the events of a persistent watch without
 * any limit. The answer to a ping waits in the same queue, so the age of an unanswered ping shows how long that is.
 */
export class WatchLag {
  /** When each unanswered ping was sent, oldest first. */
  private readonly pings: number[] = [];
  private pingedAtMs = Number.NEGATIVE_INFINITY;
  private bytesSincePing = 0;
  /** The events that have arrived ahead of a ping's answer since the last reply of any kind. */
  private flood: { ms: number; bytes: number; lastAtMs: number } | null = null;

  pinged(nowMs: number): void {
    this.pings.push(nowMs);
    this.pingedAtMs = nowMs;
    this.bytesSincePing = 0;
  }

  received(bytes: number): void {
    this.bytesSincePing += bytes;
  }

  event(bytes: number, nowMs: number): void {
    if (this.pings.length === 0) return;
    this.flood ??= { ms: 0, bytes: 0, lastAtMs: nowMs };
    this.flood.ms += Math.min(nowMs - this.flood.lastAtMs, PAUSE_MAX_MS);
    this.flood.bytes += bytes;
    this.flood.lastAtMs = nowMs;
  }

  /** Any reply ends a flood: a ping also waits behind this client's own writes, which cause events too. */
  replied(isToPing: boolean): void {
    if (isToPing) this.pings.shift();
    this.flood = null;
  }

  isPingDue(nowMs: number): boolean {
    const isBusy = this.bytesSincePing >= PING_AFTER_BYTES;
    return isBusy && this.pings.length === 0 && nowMs - this.pingedAtMs >= PINGS_APART_MS;
  }

  /**
   * Whether events flood the connection, or a ping has waited for a whole session timeout for any reason. That is as
   * long as the server queues for a client that has stopped.
   */
  isBehind(nowMs: number, timeoutMs: number): boolean {
    const { flood } = this;
    if (flood !== null && flood.ms >= FLOOD_MS && flood.bytes >= FLOOD_BYTES) return true;
    return nowMs - (this.pings[0] ?? nowMs) >= timeoutMs;
  }
}
