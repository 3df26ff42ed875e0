// An event is news that needs no fix, so it has no end and no reminder. It travels through the queues of alerts as an
// `AlertView` whose `rule` is its kind, and whose `about` is the ID of the failover or the job.

import { ALERT_EVENTS, type AlertEventKind } from '@vivarium/config';
import type {
  AlertMessage,
  AlertView,
  FailoverSummary,
  JobPlan,
  JobView,
  MaintenanceWindow,
} from '@vivarium/contract';
import { windowOfElection } from '@vivarium/contract';
import { estimateOutage, isElection, MINUTE_MS, type OutageEstimate } from '@vivarium/timeline';
import { localize } from './localize.ts';

/** The polls after an election can still correct its record, ms. */
const SETTLE_MS = 5_000;
/** Longest wait for the measurement of the downtime, ms. */
const MEASURE_MS = 30_000;
/** A run also announces the failovers that ended this long before it, unless the last run has done so, ms. */
const CATCH_UP_MS = 10 * MINUTE_MS;
const PATHS_MAX = 2;
const PAGES: Readonly<Record<AlertEventKind, string>> = { failover: 'failover', approval: 'jobs' };
const ROUNDINGS = { exact: Math.round, about: Math.round, atLeast: Math.floor, atMost: Math.ceil };

export type AlertEvent = AlertView & { readonly rule: AlertEventKind; readonly about: string };

export function isEvent(alert: AlertView): alert is AlertEvent {
  return ALERT_EVENTS.some((kind) => kind === alert.rule);
}

/** Returns the page of an event, relative to its ensemble. */
export function eventPage({ rule, about }: AlertEvent): string {
  return `${PAGES[rule]}/${about}`;
}

/** Leaves out the job's reason and search text, because either can quote a value. */
export function approvalEvent(
  { id, kind, who }: Pick<JobView, 'id' | 'kind' | 'who'>,
  { paths, nodes, untilMs }: Pick<JobPlan, 'paths' | 'nodes' | 'untilMs'>,
  nowMs: number,
): AlertEvent {
  const named = [...paths.slice(0, PATHS_MAX), ...(paths.length > PATHS_MAX ? ['…'] : [])].join(', ');
  const until = new Date(untilMs).toISOString();
  const text = localize((t) => t.approval({ kind, who, paths: named, nodes, until }));
  return { rule: 'approval', about: id, level: 'advice', value: nodes, text, sinceMs: nowMs, endedMs: null };
}

/** Picks each completed failover once, when its downtime is known. */
export class FailoverEvents {
  readonly #fromMs: number;
  readonly #announced: Set<string>;

  /** @param messages those of earlier runs, newest first */
  constructor(messages: readonly AlertMessage[], nowMs: number, isTruncated: boolean) {
    const recent = messages.filter(({ atMs }) => atMs >= nowMs - CATCH_UP_MS);
    // The message about an older failover may have been dropped from a full list.
    const oldest = isTruncated ? messages.at(-1) : undefined;
    this.#fromMs = Math.max(nowMs - CATCH_UP_MS, oldest?.atMs ?? -Infinity);
    this.#announced = new Set(
      recent.flatMap(({ alert }) => (alert.rule === 'failover' && alert.about) || []),
    );
  }

  take(
    failovers: readonly FailoverSummary[],
    windows: readonly MaintenanceWindow[],
    nowMs: number,
  ): AlertEvent[] {
    const due = failovers.filter((each) => this.#isDue(each, nowMs));
    for (const { id } of due) this.#announced.add(String(id));
    return due.map((each) => failoverEvent(each, windowOfElection(windows, each, nowMs) !== undefined));
  }

  #isDue(failover: FailoverSummary, nowMs: number): boolean {
    const { id, cause, endedAtMs, toLeader, gapMs, gapSinceMs } = failover;
    if (endedAtMs === null || endedAtMs < this.#fromMs || this.#announced.has(String(id))) return false;
    if (toLeader === null || cause.kind === 'started' || !isElection(failover)) return false;
    return nowMs - endedAtMs >= (gapMs === null && gapSinceMs !== null ? MEASURE_MS : SETTLE_MS);
  }
}

function failoverEvent(failover: FailoverSummary, isPlanned: boolean): AlertEvent {
  const { id, members, fromLeader, toLeader, startedAtMs } = failover;
  const nameOf = (leader: number | null): string | null =>
    members?.find((each) => each.id === leader)?.name ?? null;
  const estimate = estimateOutage(failover);
  const text = localize((t) =>
    t.failover({
      from: fromLeader === toLeader ? null : nameOf(fromLeader),
      to: nameOf(toLeader) ?? `#${toLeader}`,
      downtime: estimate && t.downtime[estimate.kind](secondsOf(estimate)),
      isPlanned,
    }),
  );
  const isMeasured = estimate?.kind === 'exact' || estimate?.kind === 'about';
  const value = isMeasured ? Math.round(estimate.ms) : null;
  return {
    rule: 'failover',
    about: String(id),
    level: 'advice',
    value,
    text,
    sinceMs: startedAtMs,
    endedMs: null,
  };
}

/** Returns seconds to one decimal. A bound is rounded outward, so that it stays true. */
function secondsOf({ kind, ms }: OutageEstimate): number {
  return ms < 100 ? ROUNDINGS[kind](ms) / 1_000 : ROUNDINGS[kind](ms / 100) / 10;
}
