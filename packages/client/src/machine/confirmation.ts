/**
 * Tracks when the server last heard from us for certain: at the time at which we sent a request that it has answered. It
 * cannot end the session until a whole timeout after that. Watch events prove nothing, because they also arrive if only
 * our direction of the connection is broken.
 */
export class Confirmation {
  atMs = Number.NEGATIVE_INFINITY;
  /** Only one request at a time is timed, so that the others cost nothing. */
  private xid: number | null = null;
  private sentAtMs = 0;

  sent(xid: number, nowMs: number): void {
    if (this.xid !== null) return;
    this.xid = xid;
    this.sentAtMs = nowMs;
  }

  answered(xid: number): void {
    if (xid !== this.xid) return;
    this.xid = null;
    this.atMs = this.sentAtMs;
  }

  /** Starts over on a connection whose request for the session, sent at `sentAtMs`, was granted. */
  granted(sentAtMs: number): void {
    this.xid = null;
    this.atMs = sentAtMs;
  }
}
