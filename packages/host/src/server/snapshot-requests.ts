import { setTimeout as delay } from 'node:timers/promises';
import type { Zxid } from '@vivarium/jute';

/** Delay before asking for a snapshot again if the member is still writing another one, ms. */
const AGAIN_MS = 50;

interface Run {
  readonly stored: Promise<Zxid>;
  readonly resolve: (zxid: Zxid) => void;
  readonly reject: (cause: Error) => void;
}

/** Takes snapshots on request. The member writes one at a time, so a request may have to wait. */
export class SnapshotRequests {
  private readonly order: () => void;
  private run: Run | null = null;

  /**
   * @param order asks the member for a snapshot. Unless the member is busy, this must lead to a synchronous call of
   * `started`.
   */
  constructor(order: () => void) {
    this.order = order;
  }

  /**
   * Resolves with the zxid of a snapshot that was started after this call.
   *
   * @param signal aborts the wait for an earlier snapshot to finish
   */
  async take(signal: AbortSignal): Promise<Zxid> {
    for (;;) {
      const before = this.run;
      this.order();
      if (this.run !== null && this.run !== before) return this.run.stored;
      await delay(AGAIN_MS, null, { signal });
    }
  }

  started(): void {
    this.end(new Error('another snapshot replaced it'));
    let resolve: Run['resolve'] = () => {};
    let reject: Run['reject'] = () => {};
    const stored = new Promise<Zxid>((whenStored, whenFailed) => {
      resolve = whenStored;
      reject = whenFailed;
    });
    // Avoid an unhandled rejection: most snapshots are automatic, so nobody awaits this promise.
    stored.catch(() => {});
    this.run = { stored, resolve, reject };
  }

  stored(zxid: Zxid): void {
    this.run?.resolve(zxid);
    this.run = null;
  }

  /** Rejects the request that waits for the running snapshot. Call it when that snapshot will not be finished. */
  end(cause: Error): void {
    this.run?.reject(cause);
    this.run = null;
  }
}
