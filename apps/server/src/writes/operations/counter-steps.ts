import { isTooFar, type Shortfall } from '../jobs/sequence-counters.ts';
import type { PlanDraft } from '../plans/plan-draft.ts';

/** Adds a step for each sequence counter that will be too low, and leaves out those that are too far behind. */
export function planCounters(draft: PlanDraft, shortfalls: readonly Shortfall[]): void {
  for (const shortfall of shortfalls) {
    const { path, wanted, mayBeContainer } = shortfall;
    if (isTooFar(shortfall)) draft.leaveOut('countersLost', path, String(wanted));
    else {
      draft.add({ op: 'counter', path, wanted, mayBeContainer });
      draft.report.add('countersDue');
    }
  }
}
