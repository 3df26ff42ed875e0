import { changesOf, type EnsembleView, type StateChange } from '@vivarium/timeline';
import type { EventLog } from '../store/event-log.ts';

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
