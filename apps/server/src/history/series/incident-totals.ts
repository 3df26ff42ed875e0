// Records of incidents are corrected, withdrawn and dropped, but Prometheus reads any fall of a counter as a reset, and
// then counts its whole value again. So these totals start at 0 in each run and never fall. If an outage of 12 s is
// corrected to 11 s, the total stays at 12 s, and the next outage adds a second less.

import type { MissedElection } from '@vivarium/contract';
import {
  clientExpiries,
  type EnsembleView,
  estimateOutage,
  hasQuorum,
  isElection,
  MINUTE_MS,
  type Outage,
  type SessionRecords,
} from '@vivarium/timeline';
import { failoverSummaryOf } from '../../source/ensemble/views/failover-views.ts';

/** Expiries are counted after this time, in which they can turn out to be Vivarium's own or never committed, ms. */
const EXPIRY_DELAY_MS = 30_000;
/** Records of sessions are no longer corrected at this age, and are summed up well before they are dropped, ms. */
const SETTLED_MS = 15 * MINUTE_MS;

export interface IncidentRecords {
  readonly view: () => EnsembleView;
  readonly sessions: () => SessionRecords;
  /** Whether a data source shows every expiry. */
  readonly seesExpiries: () => boolean;
  readonly missedElections: () => readonly MissedElection[];
  readonly wallMs: () => number;
}

export interface IncidentFigures {
  /** Null until the state of the ensemble has been known once. */
  readonly downtimeMs: number | null;
  /** Null while no data source shows expiries. */
  readonly expiredSessions: number | null;
  /** Includes earlier runs; null if none is recorded. */
  readonly lastFailoverMs: number | null;
}

/** Sums up the stored outages and session ends of one ensemble. */
export class IncidentTotals {
  readonly #records: IncidentRecords;
  /** The downtime that each outage in the view contributes, by its ID. */
  #lengthsMs = new Map<string, number>();
  #droppedMs = 0;
  #downtimeMs: number | null = null;
  /** Earlier downtime is left out. A run that began above the last one's total would hide the counter's reset. */
  #startedMs: number;
  readonly #earlierOutages: ReadonlySet<string>;
  #settled: { readonly untilMs: number; readonly count: number };
  #expired = 0;

  constructor(records: IncidentRecords) {
    this.#records = records;
    const nowMs = records.wallMs();
    this.#startedMs = nowMs;
    const ended = (records.view().outages ?? []).filter(({ end }) => end !== null);
    this.#earlierOutages = new Set(ended.map(({ id }) => id));
    this.#settled = { untilMs: nowMs, count: 0 };
  }

  /** Call this at least every few minutes, so that no record is dropped before it is counted. */
  update(): IncidentFigures {
    const { view, seesExpiries, missedElections, wallMs } = this.#records;
    this.#addDowntime(view(), wallMs());
    this.#addExpiries(wallMs());
    return {
      downtimeMs: this.#downtimeMs,
      expiredSessions: seesExpiries() ? this.#expired : null,
      lastFailoverMs: findLastFailover(view(), missedElections()),
    };
  }

  #addDowntime({ outages = [], failovers, verdict }: EnsembleView, nowMs: number): void {
    const isServing = hasQuorum(verdict);
    // The clock may have been set back.
    this.#startedMs = Math.min(this.#startedMs, nowMs);
    const lengthsMs = new Map<string, number>();
    for (const outage of outages) {
      const { id, kind, end } = outage;
      if (kind !== 'ensemble' || this.#earlierOutages.has(id)) continue;
      const isUnknown = end === null && isServing !== false;
      const lengthMs = isUnknown ? (this.#lengthsMs.get(id) ?? 0) : this.#lengthOf(outage, nowMs);
      lengthsMs.set(id, Math.min(lengthMs, findStatedLeastMs(outage, failovers) ?? lengthMs));
    }
    for (const [id, ms] of this.#lengthsMs) if (!lengthsMs.has(id)) this.#droppedMs += ms;
    this.#lengthsMs = lengthsMs;
    if (this.#downtimeMs === null && isServing === null) return;
    const totalMs = lengthsMs.values().reduce((sum, ms) => sum + ms, this.#droppedMs);
    this.#downtimeMs = Math.max(this.#downtimeMs ?? 0, totalMs);
  }

  /** Returns the measured length of an outage, or else the shortest possible one. */
  #lengthOf({ start, end, lengthMs, spansClockJump }: Outage, nowMs: number): number {
    if (spansClockJump) return 0;
    const [fromMs, untilMs] =
      lengthMs === null ? [start.max, end?.min ?? nowMs] : [start.atMs, start.atMs + lengthMs];
    return Math.max(0, untilMs - Math.max(fromMs, this.#startedMs));
  }

  #addExpiries(nowMs: number): void {
    const records = this.#records.sessions();
    const { untilMs, count } = this.#settled;
    // The clock was set back, and the records have moved with it.
    if (nowMs < untilMs) this.#settled = { untilMs: nowMs, count: this.#expired };
    else if (nowMs - untilMs >= 2 * SETTLED_MS) {
      const settledMs = nowMs - SETTLED_MS;
      this.#settled = { untilMs: settledMs, count: count + countExpiries(records, untilMs, settledMs) };
    }
    const recent = countExpiries(records, this.#settled.untilMs, nowMs - EXPIRY_DELAY_MS);
    this.#expired = Math.max(this.#expired, this.#settled.count + recent);
  }
}

/** Returns the length that Failover gives for an outage, if it gives only a lower bound. */
function findStatedLeastMs({ electionId }: Outage, failovers: EnsembleView['failovers']): number | null {
  const record = failovers.find(({ id, state }) => id === electionId && state === 'ended');
  const estimate = record && estimateOutage(failoverSummaryOf(record));
  return estimate?.kind === 'atLeast' ? estimate.ms : null;
}

/** Returns the number of other programs' sessions that expired in a period. */
function countExpiries(records: SessionRecords, fromMs: number, untilMs: number): number {
  const isInside = ({ atMs }: { readonly atMs: number }): boolean => atMs >= fromMs && atMs < untilMs;
  const expiries = clientExpiries(records.expiries, records.ends).filter(isInside);
  const named = records.ends.filter((end) => end.how === 'expired' && !end.isOwn && isInside(end));
  return Math.max(sumOf(expiries), sumOf(named));
}

function sumOf(records: readonly { readonly count: number }[]): number {
  return records.reduce((sum, { count }) => sum + count, 0);
}

/** An election that Vivarium did not see is dated by the latest possible time. */
function findLastFailover({ failovers }: EnsembleView, missed: readonly MissedElection[]): number | null {
  const last = failovers.findLast(
    (each) => each.cause.kind !== 'started' && (each.toLeader ?? each.toEpoch) !== null && isElection(each),
  );
  const seenMs = last?.isUnobserved ? last.endedMs : last?.startedMs;
  const times = [seenMs, missed.at(-1)?.untilMs].filter((ms) => typeof ms === 'number');
  return times.length === 0 ? null : Math.max(...times);
}
