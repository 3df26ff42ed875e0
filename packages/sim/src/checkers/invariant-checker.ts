import type { InvariantId } from '../run/violation.ts';

export type ViolationReporter = (invariant: InvariantId, message: string) => void;

/**
 * Collects violations and counts how often each invariant was checked. A check is counted only in a situation in which
 * the invariant could have been violated.
 */
export class InvariantChecker {
  readonly looks = new Map<InvariantId, number>();
  readonly report: ViolationReporter;

  constructor(report: ViolationReporter) {
    this.report = report;
  }

  looked(invariant: InvariantId, times = 1): void {
    this.looks.set(invariant, (this.looks.get(invariant) ?? 0) + times);
  }
}
