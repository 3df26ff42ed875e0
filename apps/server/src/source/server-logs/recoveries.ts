import type { LogEvent, LogProblem, LogRecovery } from './log-event.ts';

type Kind = LogProblem['kind'];

export const LOADING: readonly Kind[] = ['cannot-load', 'epoch-files', 'snapshot-skipped'];
/** Faults of one process, which are no longer recent once another has started. */
export const OF_PROCESS: readonly Kind[] = ['oversized-transaction', 'disk-full', 'out-of-memory'];
const OF_OUTAGE: readonly Kind[] = [
  ...LOADING,
  ...OF_PROCESS,
  'epoch-ahead',
  'peer-unreachable',
  'cannot-listen',
];
export const ENDED_BY: Readonly<Record<LogRecovery['kind'], readonly Kind[]>> = {
  starting: ['digest-mismatch', 'cannot-listen'],
  loaded: LOADING,
  joining: OF_OUTAGE,
  serving: OF_OUTAGE,
  'purge-on': ['purge-off'],
};

/** Whether an event shows that a problem is over. */
export function ends(event: LogEvent['kind'], problem: Kind): boolean {
  return event in ENDED_BY && ENDED_BY[event as LogRecovery['kind']].includes(problem);
}
