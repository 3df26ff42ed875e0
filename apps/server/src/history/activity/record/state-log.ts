import { changesOf, type EnsembleView, type StateChange } from '@vivarium/timeline';
import type { EarlierRuns } from '../../../source/ensemble/past/ensemble-past.ts';
import type { EventLog, LoggedEvent } from '../store/event-log.ts';

/** Copies the members' changes of state to the event log, where they outlast this process. */
export class StateLog {
  readonly #log: Pick<EventLog, 'add'>;
  /** A change that is corrected later is another object, and is stored again. */
  readonly #written = new WeakSet<StateChange>();
  #changes: EnsembleView['changes'];

  constructor(log: Pick<EventLog, 'add' | 'lastStoredMs'>) {
    this.#log = log;
    // The last run may have been killed.
    if (log.lastStoredMs !== null) log.add({ kind: 'statesEnd' }, log.lastStoredMs);
  }

  update(view: EnsembleView): void {
    if (view.changes === this.#changes) return;
    this.#changes = view.changes;
    for (const { id, name } of view.members)
      for (const change of changesOf(view, id).filter((each) => !this.#written.has(each))) {
        const { state, reason, mode, sinceMs } = change;
        this.#written.add(change);
        this.#log.add({ kind: 'state', name, state, reason, ...(mode && { mode }) }, Math.floor(sinceMs));
      }
  }

  close(): void {
    this.#log.add({ kind: 'statesEnd' });
  }
}

/** Returns what earlier runs observed, from their states and their events about lost sight; undefined if there were none. */
export function earlierRunsOf(events: readonly LoggedEvent[]): EarlierRuns | undefined {
  const end = events.findLastIndex(({ kind }) => kind === 'statesEnd');
  const unobserved: { sinceMs: number; untilMs: number }[] = [];
  let fromMs: number | undefined;
  let stoppedMs: number | undefined;
  for (const event of events.slice(0, end + 1)) {
    const { atMs } = event;
    if (event.kind === 'statesEnd') stoppedMs ??= atMs;
    else if (event.kind === 'state') {
      if (fromMs !== undefined && stoppedMs !== undefined)
        unobserved.push({ sinceMs: stoppedMs, untilMs: atMs });
      fromMs ??= atMs;
      stoppedMs = undefined;
    } else if (
      event.kind === 'notice' &&
      (event.facts?.what === 'suspended' || event.facts?.what === 'unobserved')
    )
      unobserved.push({ sinceMs: atMs - event.facts.forMs, untilMs: atMs });
  }
  return fromMs === undefined || stoppedMs === undefined
    ? undefined
    : { fromMs, untilMs: stoppedMs, unobserved };
}
