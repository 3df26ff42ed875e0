import type { SessionSign } from './address-survey.ts';
import { between, type EstimatedStart } from './estimated-start.ts';

/** If a member answered a read within this time, assume that it serves clients even if `srvr` gets no answer. */
const HEARD_MS = 2_000;
/** A process that is told to stop closes its sessions first, and its port within this time. */
const STOPPING_MS = 2_000;

/** Tracks what the monitoring session at one member (see MemberLinks) says about the time since its last status. */
export class SessionSigns {
  /** When the connection closed or reads went unanswered; null while the member answers. */
  silence: EstimatedStart | null = null;
  /** When a break was noticed that no status has followed yet. A member may return from it in another role. */
  #brokenAtMs: number | null = null;
  #heardAtMs = Number.NEGATIVE_INFINITY;
  /** When the last answered read was sent. */
  #askedAtMs = Number.NEGATIVE_INFINITY;

  silent(silence: EstimatedStart, nowMs: number): void {
    this.silence ??= silence;
    this.#brokenAtMs = nowMs;
  }

  heard(nowMs: number, askedAtMs: number): void {
    this.silence = null;
    this.#heardAtMs = nowMs;
    this.#askedAtMs = askedAtMs;
  }

  /** Dates a refusal that arrives before the end of the connection; null if `polled` dates it at least as closely. */
  refusedAt(nowMs: number, polled: EstimatedStart): EstimatedStart | null {
    const read = between(this.#askedAtMs, nowMs);
    return this.signAt(nowMs) !== 'broken' && read.resolutionMs < polled.resolutionMs ? read : null;
  }

  /** Notes that the member answered a `srvr` that was sent at `askedAtMs` with its status. */
  served(askedAtMs: number): void {
    if (this.#brokenAtMs === null || this.#brokenAtMs > askedAtMs) return;
    if (this.silence !== null) this.#heardAtMs = Number.NEGATIVE_INFINITY;
    this.silence = null;
    this.#brokenAtMs = null;
  }

  /** Notes that the member does not serve. Once its stop is over, the silence must not date a later failure. */
  absent(nowMs: number): void {
    if (nowMs - (this.#brokenAtMs ?? nowMs) > STOPPING_MS) this.silence = null;
  }

  signAt(nowMs: number): SessionSign {
    if (this.#brokenAtMs !== null) return 'broken';
    return nowMs - this.#heardAtMs < HEARD_MS ? 'held' : 'none';
  }
}
