import { type FailoverCause, type MaintenanceWindow, windowOfElection } from '@vivarium/contract';
import { isAnswering, isElection, seenCause, stateName } from '@vivarium/timeline';
import { LAST_ERRORS } from '../../engine/diagnostic-command.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { maintenance, NO_MAINTENANCE } from '../../facts/maintenance.ts';
import { missedElections, outages } from '../../facts/outages.ts';
import { status, unansweredGaps } from '../../facts/status.ts';
import type { CauseCount } from './en.ts';
import { localize } from './localize.ts';

/** Time in which leader changes are counted, ms. */
const WINDOW_MS = 600_000;
const UNOBSERVED: FailoverCause = { kind: 'beforeStart', member: null, text: '' };

export const leaderChanges = defineRule({
  id: 'leader-changes',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.leaderChanges.title),
  when: 'leader changes in 10 min exceed the limit, excluding those triggered through Vivarium or inside a maintenance window; Warning if stopped members explain them',
  limit: 2,
  alert: { forMs: 0, resolveAfterMs: 60_000 },
  command: LAST_ERRORS,
  needs: { status },
  uses: { outages, missedElections, maintenance },
  check(facts, context) {
    const { outages: recorded = [], missedElections: missed = [] } = facts;
    const { members, failovers } = facts.status;
    const { limit, startedMs } = context;
    const listed = failovers.filter(
      (each) =>
        each.cause.kind !== 'started' &&
        (each.toLeader !== null || each.toEpoch !== null) &&
        isElection(each),
    );
    // Only the latest elections keep their full record.
    const older = recorded.flatMap(({ electionId, electionCause: cause, start, end }) =>
      cause === undefined || failovers.some(({ id }) => id === electionId)
        ? []
        : { cause, startedAtMs: start.atMs, endedAtMs: end?.atMs ?? null, fromLeader: null },
    );
    const unseen = missed.map(({ sinceMs, untilMs }) => ({
      cause: UNOBSERVED,
      startedAtMs: sinceMs,
      endedAtMs: untilMs,
      fromLeader: null,
    }));
    const changes = [...older, ...listed, ...unseen].filter(({ startedAtMs }) =>
      context.isBefore(startedAtMs + WINDOW_MS),
    );
    // Ignore maintenance and actions taken through Vivarium, because they do not show that the ensemble is unstable.
    const outside = (windows: readonly MaintenanceWindow[]): FailoverCause[] =>
      changes
        .filter(
          (each) => windows.length === 0 || !windowOfElection(windows, each, each.endedAtMs ?? context.nowMs),
        )
        .map(({ cause }) => cause)
        .filter((cause) => seenCause(cause) !== 'deliberate');
    const { windows: all, alerting } = facts.maintenance ?? NO_MAINTENANCE;
    const alert = alerting.find(({ id }) => id === 'leader-changes');
    const uncovered = outside(all);
    // A window must not resolve an alert that fired before it. Its elections keep that alert, but never raise its level.
    const isKept = alert !== undefined && uncovered.length <= limit;
    const counted = isKept ? outside(all.filter(({ atMs }) => atMs < alert.sinceMs)) : uncovered;
    const causes = counted.map((cause) => seenCause(cause)).filter((cause) => cause !== 'deliberate');
    const counts = [...new Set(causes)].map(
      (cause): CauseCount => [cause, causes.filter((each) => each === cause).length],
    );
    const value = causes.length;
    const unplanned = counted.filter((cause) => !mayBePlanned(cause));
    if (value > limit)
      return {
        findings: [
          {
            ...aboutEnsemble(members),
            link: { page: 'failover', search: {} },
            value,
            level: unplanned.length > limit && (!isKept || alert.level === 'now') ? 'now' : 'soon',
            texts: localize((t) => t.leaderChanges.found(value, limit, counts)),
          },
        ],
      };
    if (!members.some(isAnswering)) return { gaps: unansweredGaps('srvr', members) };
    // Changes that an earlier run has recorded count too.
    const fromMs = Math.min(startedMs, ...changes.map(({ startedAtMs }) => startedAtMs));
    const countedMs = context.isBefore(fromMs + WINDOW_MS) ? context.roughNowMs - fromMs : WINDOW_MS;
    const summary = localize((t) => t.leaderChanges.summary(changes.length, countedMs));
    // The summary includes planned changes, to which the limit does not apply.
    if (changes.length > value) return { summary };
    return { summary, summaryLimit: localize((t) => t.leaderChanges.summary(limit, WINDOW_MS)) };
  },
});

/** Whether an election looks like one of a restart or an upgrade. */
function mayBePlanned(cause: FailoverCause): boolean {
  const seen = seenCause(cause);
  if (seen === 'quorumLost') return cause.absent?.every((each) => stateName(each) === 'down') === true;
  return seen === 'ended' || seen === 'exhausted' || seen === 'handedOver' || seen === 'deliberate';
}
