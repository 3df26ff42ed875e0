import type { FailoverSummary } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { ApplicationRegistry } from '../../../features/applications/application-registry.ts';
import type { ApplicationChange } from '../../../features/applications/tracker/changes.ts';
import {
  type ApplicationState,
  isComplete,
  isOverdue,
  isUpToDate,
} from '../../../features/applications/tracker/state.ts';
import { EXPIRY_LATE_MS, ensembleAt, USUAL_TIMEOUT_MS } from '../../../source/ensemble/past/ensemble-at.ts';
import type { EnsemblePast } from '../../../source/ensemble/past/ensemble-past.ts';
import type { SessionEnds } from '../../../source/sessions/session-ends.ts';
import type { EventLog, LoggedChange } from '../store/event-log.ts';

/** A change is stored after this long, because the news of an election or an expiry can come after it, ms. */
const SETTLE_MS = 2_000;
/** Maximum number of changes of one kind that are stored from one read. The rest are only counted. */
const STORED_MAX = 50;
/** Without recursive watches, a change can be noticed this late, ms. */
const POLLED_LATE_MS = 60_000;
/** If the applications are not read this long after the last session could expire, the cost stays unknown, ms. */
const GIVE_UP_MS = 120_000;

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

/**
 * Logs each application change with the ensemble's state before it, and marks the elections that were fully observed.
 */
export class ChangeRecorder {
  readonly #deps: ChangeRecorderDeps;
  #noticed: ObservedChange[] = [];
  /** When each application was first read whole, by id. */
  readonly #readFromMs = new Map<string, number>();
  /** The elections whose effects are still being observed, each with the applications that were known before it. */
  readonly #watched = new Map<number, readonly string[]>();
  #lastElection: number;

  constructor(deps: ChangeRecorderDeps) {
    this.#deps = deps;
    this.#lastElection = deps.past().elections.at(-1)?.id ?? 0;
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
    const past = this.#deps.past();
    this.#store(past, nowMs - SETTLE_MS);
    const { states } = this.#deps.applications;
    for (const { id, readAtMs, coverage } of states)
      if (!this.#readFromMs.has(id) && isComplete(coverage)) this.#readFromMs.set(id, readAtMs);
    for (const election of past.elections) this.#follow(election, states, nowMs);
    for (const id of this.#watched.keys())
      if (!past.elections.some((each) => each.id === id)) this.#watched.delete(id);
  }

  /** Stores the pending changes. */
  flush(): void {
    this.#store(this.#deps.past(), Number.POSITIVE_INFINITY);
  }

  /** Returns the number of applications that are watched after an election; undefined if that is over. */
  watchedAfter(failover: number): number | undefined {
    return this.#watched.get(failover)?.length;
  }

  #store(past: EnsemblePast, untilMs: number): void {
    const { log, sessionEnds } = this.#deps;
    const due = this.#noticed.filter(({ change }) => change.atMs <= untilMs);
    this.#noticed = this.#noticed.filter(({ change }) => change.atMs > untilMs);
    for (const { change, masked, more } of due) {
      const { application, name, root, kind: what, text, session, wasVacant, atMs } = change;
      const id = session === null ? null : BigInt.asUintN(64, session);
      const how = id === null || what === 'joined' ? null : sessionEnds.endOf(id);
      const timeoutMs =
        (id === null ? null : sessionEnds.timeoutOf(id)) ?? this.#longestTimeoutMs([application]);
      const zookeeper = ensembleAt(past, atMs, timeoutMs + this.#lateMs);
      const facts = {
        application,
        name,
        root,
        what,
        text,
        session: id === null ? null : hex64(id),
        wasVacant,
        how,
        more,
      };
      log.add(
        { kind: 'application', ...facts, ...(masked === undefined ? {} : { masked }), zookeeper },
        atMs,
      );
    }
  }

  #follow(
    { id, startedAtMs, endedAtMs }: FailoverSummary,
    states: readonly ApplicationState[],
    nowMs: number,
  ): void {
    if (id > this.#lastElection) {
      this.#lastElection = id;
      const isKnown = states.every((state) => (this.#readFromMs.get(state.id) ?? nowMs) < startedAtMs);
      if (isKnown)
        this.#watched.set(
          id,
          states.map((state) => state.id),
        );
    }
    const applications = this.#watched.get(id);
    if (applications === undefined || endedAtMs === null) return;
    const untilMs = endedAtMs + this.#longestTimeoutMs(applications) + this.#lateMs + EXPIRY_LATE_MS;
    // A change that the index finds later is not attributed to the election, so its effects remain unknown.
    const isBehind = states.some((each) => applications.includes(each.id) && isOverdue(each));
    const isRead = applications.every((application) => {
      const state = states.find((each) => each.id === application);
      return state !== undefined && isUpToDate(state) && state.readAtMs > untilMs;
    });
    const isOver = isRead && nowMs > untilMs && this.#noticed.every(({ change }) => change.atMs > untilMs);
    if (isOver)
      this.#deps.log.add({ kind: 'electionWatched', failover: id, applications: applications.length }, nowMs);
    if (isOver || nowMs > untilMs + (isBehind ? 0 : GIVE_UP_MS)) this.#watched.delete(id);
  }

  get #lateMs(): number {
    return this.#deps.hasWatches() ? 0 : POLLED_LATE_MS;
  }

  /** Returns the longest session timeout among the processes of some applications. An unknown one counts as usual. */
  #longestTimeoutMs(applications: readonly string[]): number {
    const { sessionEnds, applications: registry } = this.#deps;
    let longestMs = 0;
    for (const { id, model } of registry.states)
      for (const { sessions } of applications.includes(id) ? (model.processes ?? []) : [])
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
