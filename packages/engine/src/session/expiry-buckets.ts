import type { Session } from './session.ts';

/**
 * Groups sessions by the tick in which they expire. Because of the rounding to ticks, extending a session
 * usually leaves it in its bucket and costs nothing. Source: Apache's ExpiryQueue.
 */
export class ExpiryBuckets {
  private readonly tickTimeMs: number;
  private readonly buckets = new Map<number, Set<Session>>();
  private nextMs = 0;

  constructor(tickTimeMs: number) {
    this.tickTimeMs = tickTimeMs;
  }

  start(nowMs: number): void {
    this.nextMs = this.bucketOf(nowMs);
  }

  /** Extends a session: moves it to the bucket of sessions that expire `timeoutMs` from now. */
  touch(session: Session, nowMs: number, timeoutMs: number): void {
    const expiresMs = this.bucketOf(nowMs + timeoutMs);
    if (expiresMs === session.expiresMs) return;
    if (session.expiresMs !== 0) this.buckets.get(session.expiresMs)?.delete(session);
    session.expiresMs = expiresMs;
    let bucket = this.buckets.get(expiresMs);
    if (bucket === undefined) {
      bucket = new Set();
      this.buckets.set(expiresMs, bucket);
    }
    bucket.add(session);
  }

  remove(session: Session): void {
    if (session.expiresMs !== 0) this.buckets.get(session.expiresMs)?.delete(session);
    session.expiresMs = 0;
  }

  /** Removes and returns the sessions that have expired by `nowMs`, bucket by bucket and in insertion order. */
  takeExpired(nowMs: number): Session[] {
    const expired: Session[] = [];
    while (this.nextMs <= nowMs) {
      const bucket = this.buckets.get(this.nextMs);
      if (bucket !== undefined) {
        this.buckets.delete(this.nextMs);
        for (const session of bucket) {
          session.expiresMs = 0;
          expired.push(session);
        }
      }
      this.nextMs += this.tickTimeMs;
    }
    return expired;
  }

  private bucketOf(atMs: number): number {
    return (Math.floor(atMs / this.tickTimeMs) + 1) * this.tickTimeMs;
  }
}
