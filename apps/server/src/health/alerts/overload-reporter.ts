import type { EventLogger } from '../../base/log-event.ts';
import type { Alerts } from './alert-service.ts';

export interface OverloadOutputs {
  /** Returns the alerts of the running ensembles. They share their destinations, so one of them sends the alert. */
  readonly alerts: () => readonly Alerts[];
  readonly logEvent?: EventLogger | undefined;
  /** Used if there is no event log. */
  readonly print?: ((line: string) => void) | undefined;
}

/** Returns a function that takes the state of the process at intervals, and reports each start and end of an overload once. */
export function overloadReporter({
  alerts,
  logEvent,
  print,
}: OverloadOutputs): (sinceMs: number | null) => void {
  let wasOverloaded = false;
  return (sinceMs) => {
    const isOverloaded = sinceMs !== null;
    if (isOverloaded !== wasOverloaded) {
      if (logEvent !== undefined) logEvent(isOverloaded ? 'overloaded' : 'overload-ended', {});
      else
        print?.(
          isOverloaded
            ? 'Vivarium is overloaded. Give it more CPU time.'
            : 'Vivarium is no longer overloaded.',
        );
    }
    wasOverloaded = isOverloaded;
    const all = alerts();
    const sender = all.find((each) => each.isReportingOverload) ?? all.find((each) => each.mayReportOverload);
    sender?.reportOverload(sinceMs);
  };
}
