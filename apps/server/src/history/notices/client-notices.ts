import type { ClientRecovery } from '@vivarium/timeline';
import type { TimedNotice } from './outage-notices.ts';

/** Reports the client totals of each outage once, when they are final. */
export class ClientNotices {
  /** Start of the latest outage whose record was final. */
  #reportedMs = Number.NEGATIVE_INFINITY;

  /** Follows the records, which move with a clock that is set back. */
  setClockBack(byMs: number): void {
    this.#reportedMs -= byMs;
  }

  /** Returns the events for the records that have become final since the last call. */
  update(recoveries: readonly ClientRecovery[]): TimedNotice[] {
    const finished = recoveries.filter(({ isFinal, sinceMs }) => isFinal && sinceMs > this.#reportedMs);
    this.#reportedMs = finished.at(-1)?.sinceMs ?? this.#reportedMs;
    return finished
      .filter(({ before, after }) => after !== null && before + after > 0)
      .map((recovery) => ({ facts: { what: 'clientsCounted', recovery }, atMs: recovery.asOfMs }));
  }
}
