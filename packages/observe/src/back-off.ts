const FIRST_MS = 30_000;
const LONGEST_MS = 600_000;

/** The pause of a data source that has fallen behind. It doubles each time, until the source has kept up for long. */
export class BackOff {
  private pauseMs = 0;
  private forgottenAtMs = Number.NEGATIVE_INFINITY;

  /** Records that the source fell behind at `nowMs`, and returns how long it must pause, ms. */
  next(nowMs: number): number {
    this.pauseMs = nowMs >= this.forgottenAtMs ? FIRST_MS : Math.min(2 * this.pauseMs, LONGEST_MS);
    this.forgottenAtMs = nowMs + this.pauseMs + 2 * LONGEST_MS;
    return this.pauseMs;
  }
}

/** Handshakes also fail for a moment while a server starts or changes its role, ms. */
const GRACE_MS = 2_000;
/** Just below the slowest pace of polls during an outage, so that none of those is skipped, ms. */
const APART_MAX_MS = 2_900;

/**
 * Spaces the connections to a server whose handshakes fail, because each one adds to its load. They are a quarter of
 * the time apart for which it has been failing. A closed port costs a server nothing, and is no such failure.
 */
export class HandshakeBackOff {
  private failingSinceMs: number | null = null;
  private dueAtMs = Number.NEGATIVE_INFINITY;

  isDue(nowMs: number): boolean {
    return nowMs >= this.dueAtMs;
  }

  failed(dialledAtMs: number): void {
    this.failingSinceMs ??= dialledAtMs;
    const failingMs = dialledAtMs - this.failingSinceMs;
    if (failingMs >= GRACE_MS) this.dueAtMs = dialledAtMs + Math.min(failingMs / 4, APART_MAX_MS);
  }

  /** Call after a handshake that succeeded, or at any other sign that the server may be back. */
  reset(): void {
    this.failingSinceMs = null;
    this.dueAtMs = Number.NEGATIVE_INFINITY;
  }
}
