import { hex64 } from '@vivarium/jute';
import type { ApplicationRegistry } from '../../../features/applications/application-registry.ts';
import type { ApplicationChange } from '../../../features/applications/tracker/changes.ts';
import type { ApplicationState } from '../../../features/applications/tracker/state.ts';
import { ensembleAt, USUAL_TIMEOUT_MS } from '../../../source/ensemble/past/ensemble-at.ts';
import type { EnsemblePast } from '../../../source/ensemble/past/ensemble-past.ts';
import type { SessionEnds } from '../../../source/sessions/session-ends.ts';
import type { EventLog, LoggedChange } from '../store/event-log.ts';

/** A change is stored after this long, because the news of an election or an expiry can come after it, ms. */
const SETTLE_MS = 2_000;
/** Maximum number of changes of one kind that are stored from one read. The rest are only counted. */
const STORED_MAX = 50;
/** Without recursive watches, a change can be noticed this late, ms. */
const POLLED_LATE_MS = 60_000;

export interface ChangeRecorderDeps {
  readonly log: Pick<EventLog, 'add'>;
  readonly applications: Pick<ApplicationRegistry, 'states'>;
  readonly sessionEnds: Pick<SessionEnds, 'timeoutOf' | 'endOf'>;
  readonly past: () => EnsemblePast;
  readonly hasWatches: () => boolean;
}

interface ObservedChange {
  readonly change: ApplicationChange;
  readonly masked: LoggedChange['masked'];
  readonly more: number;
}

/** Logs each application change with the ensemble's state before it. */
export class ChangeRecorder {
  readonly #deps: ChangeRecorderDeps;
  #noticed: ObservedChange[] = [];

  constructor(deps: ChangeRecorderDeps) {
    this.#deps = deps;
  }

  add(changes: readonly ApplicationChange[]): void {
    const { states } = this.#deps.applications;
    for (const kind of new Set(changes.map((change) => change.kind))) {
      const all = changes.filter((change) => change.kind === kind);
      for (const [index, change] of all.slice(0, STORED_MAX).entries()) {
        const state = states.find(({ id }) => id === change.application);
        const more = index === STORED_MAX - 1 ? all.length - STORED_MAX : 0;
        this.#noticed.push({ change, masked: maskedOf(change, state), more });
      }
    }
  }

  /** Call about once a second. */
  step(nowMs: number): void {
    this.#store(this.#deps.past(), nowMs - SETTLE_MS);
  }

  /** Stores the pending changes. */
  flush(): void {
    this.#store(this.#deps.past(), Number.POSITIVE_INFINITY);
  }

  #store(past: EnsemblePast, untilMs: number): void {
    const { log, sessionEnds } = this.#deps;
    const due = this.#noticed.filter(({ change }) => change.atMs <= untilMs);
    this.#noticed = this.#noticed.filter(({ change }) => change.atMs > untilMs);
    for (const { change, masked, more } of due) {
      const { application, name, root, kind: what, text, session, atMs } = change;
      const id = session === null ? null : BigInt.asUintN(64, session);
      const how = id === null || what === 'joined' ? null : sessionEnds.endOf(id);
      const timeoutMs =
        (id === null ? null : sessionEnds.timeoutOf(id)) ?? this.#longestTimeoutMs(application);
      const zookeeper = ensembleAt(past, atMs, timeoutMs + this.#lateMs);
      const facts = {
        application,
        name,
        root,
        what,
        text,
        session: id === null ? null : hex64(id),
        how,
        more,
      };
      log.add(
        { kind: 'application', ...facts, ...(masked === undefined ? {} : { masked }), zookeeper },
        atMs,
      );
    }
  }

  get #lateMs(): number {
    return this.#deps.hasWatches() ? 0 : POLLED_LATE_MS;
  }

  /** Returns the longest session timeout among the processes of an application. An unknown one counts as usual. */
  #longestTimeoutMs(application: string): number {
    const { sessionEnds, applications: registry } = this.#deps;
    let longestMs = 0;
    for (const { id, model } of registry.states)
      for (const { sessions } of id === application ? (model.processes ?? []) : [])
        for (const session of sessions)
          longestMs = Math.max(
            longestMs,
            sessionEnds.timeoutOf(BigInt.asUintN(64, session)) ?? USUAL_TIMEOUT_MS,
          );
    return longestMs || USUAL_TIMEOUT_MS;
  }
}

/** Returns which value a name in a change was read from. A mask that is set later then still hides it. */
function maskedOf(
  { kind, path, maskedText: text }: ApplicationChange,
  state: ApplicationState | undefined,
): LoggedChange['masked'] {
  if (kind !== 'leader' && kind !== 'left' && kind !== 'joined') return undefined;
  // Without a model, or for a process that it has forgotten, assume that the name is a value.
  const role = state?.model.processes?.find((process) => process.path === path)?.role;
  const roles = state?.application.namedByData ?? [];
  const isValue = state === undefined || (role === undefined ? roles.length > 0 : roles.includes(role));
  return isValue || kind === 'leader' ? { text, path, isBelow: isValue } : undefined;
}
