import type { ClientRecovery } from '@vivarium/timeline';
import type { TimedNotice } from './open-faults.ts';

/** Turns the verdicts on clients into events: one for each new verdict, and a last one if clients stayed missing. */
export class ClientNotices {
  /** The last reported state of each recovery, by its start. */
  readonly #reported = new Map<number, ClientRecovery>();

  /** Returns the events for the changes since the last call. */
  update(recoveries: readonly ClientRecovery[]): TimedNotice[] {
    const news = recoveries.filter((recovery) => isNews(this.#reported.get(recovery.sinceMs), recovery));
    for (const recovery of news) this.#reported.set(recovery.sinceMs, recovery);
    for (const sinceMs of this.#reported.keys())
      if (sinceMs < (recoveries[0]?.sinceMs ?? 0)) this.#reported.delete(sinceMs);
    return news.map((recovery) => ({ facts: { what: 'clientsCounted', recovery }, atMs: recovery.asOfMs }));
  }
}

function isNews(reported: ClientRecovery | undefined, recovery: ClientRecovery): boolean {
  const { verdict, before, transient, isFinal } = recovery;
  if (verdict === 'counting' || verdict === 'unknown' || before + transient === 0) return false;
  if (reported === undefined) return true;
  return !reported.isFinal && (reported.verdict !== verdict || (verdict === 'missing' && isFinal));
}
