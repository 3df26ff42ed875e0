import type { StandingFault } from '@vivarium/timeline';

/** Maximum number of tracked faults of one kind. Only a peer that forges ids or addresses could cause more. */
const FAULTS_MAX = 64;

interface Report<Fault> {
  readonly count: number;
  readonly lastMs: number;
  readonly fault: Fault;
}

/**
 * Filters out transient faults. A fault becomes active after `least` reports that are at most `spanMs` apart, and
 * expires `spanMs` after the last report.
 */
export class RepeatedFaults<Key, Fault extends StandingFault> {
  private readonly least: number;
  private readonly spanMs: number;
  private readonly reports = new Map<Key, Report<Fault>>();

  /** @param least number of reports after which a fault is no longer considered transient */
  constructor(least: number, spanMs: number) {
    this.least = least;
    this.spanMs = spanMs;
  }

  get all(): readonly Fault[] {
    return [...this.reports.values()].filter(({ count }) => count >= this.least).map(({ fault }) => fault);
  }

  /** Returns the fault with this key if it is active. */
  get(key: Key): Fault | undefined {
    const known = this.reports.get(key);
    return known !== undefined && known.count >= this.least ? known.fault : undefined;
  }

  /** Counts one occurrence of a fault. With `isCertain`, the fault becomes active at once. */
  report(key: Key, fault: Fault, nowMs: number, isCertain = false): void {
    const known = this.reports.get(key);
    if (known === undefined && this.reports.size >= FAULTS_MAX) return;
    const isRecent = known !== undefined && nowMs - known.lastMs <= this.spanMs;
    const count = isCertain ? this.least : (isRecent ? known.count : 0) + 1;
    this.reports.set(key, { count, lastMs: nowMs, fault });
  }

  forget(key: Key): void {
    this.reports.delete(key);
  }

  /** Removes expired faults; returns true if there were any. */
  tick(nowMs: number): boolean {
    const before = this.reports.size;
    for (const [key, { lastMs }] of this.reports) if (nowMs - lastMs > this.spanMs) this.reports.delete(key);
    return this.reports.size < before;
  }
}
