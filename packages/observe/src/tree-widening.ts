import { BackOff } from './back-off.ts';

const WINDOW_MS = 1_000;
/** The ensemble is calm while its write rate is below this share of the event rate that the connection managed. */
const CALM_SHARE = 1 / 2;
/** Any usable link carries this many events per second. */
const CALM_RATE_MIN = 20;
/** Try again after this long even if the writes go on: the link may be faster, or the writes outside our chroot. */
const ANYWAY_MS = 900_000;

/**
 * Decides when to set the recursive watch again after it has fallen behind. A failed attempt costs the connection, so
 * this first compares the ensemble's write rate, which its zxids show for free, with what the connection delivered.
 */
export class WatchWidener {
  private readonly backOff = new BackOff();
  private window = { fromMs: 0, events: 0 };
  /** Events per second in the last complete window. While the connection is behind, that is its capacity. */
  private eventRate = 0;
  private narrowedAtMs = 0;
  private calmSinceMs = 0;
  private pauseMs = 0;
  private last: { readonly zxid: number; readonly atMs: number } | null = null;

  /** Counts one event of the recursive watch. */
  noteEvent(nowMs: number): void {
    const spanMs = nowMs - this.window.fromMs;
    if (spanMs >= WINDOW_MS) {
      this.eventRate = (1_000 * this.window.events) / spanMs;
      this.window = { fromMs: nowMs, events: 0 };
    }
    this.window.events += 1;
  }

  noteNarrowed(nowMs: number): void {
    this.narrowedAtMs = nowMs;
    this.pauseMs = this.backOff.next(nowMs);
    this.last = null;
  }

  /** Records the ensemble's newest zxid. A new epoch looks like a burst of writes, which suits an election. */
  noteZxid(zxid: number, nowMs: number): void {
    const { last } = this;
    const calmRate = Math.max(CALM_RATE_MIN, this.eventRate * CALM_SHARE);
    if (last === null || 1_000 * (zxid - last.zxid) > calmRate * (nowMs - last.atMs))
      this.calmSinceMs = nowMs;
    this.last = { zxid, atMs: nowMs };
  }

  /** Whether the zxids recorded so far justify an attempt. */
  get isDue(): boolean {
    if (this.last === null) return false;
    const { atMs } = this.last;
    return atMs - this.calmSinceMs >= this.pauseMs || atMs - this.narrowedAtMs >= ANYWAY_MS;
  }
}
