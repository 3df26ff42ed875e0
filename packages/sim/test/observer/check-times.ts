import {
  changesOf,
  type EnsembleView,
  estimateOutage,
  type FailoverRecord,
  isElection,
  liveLanes,
  type OutageEstimate,
  startBoundsOf,
} from '@vivarium/timeline';
import { liveBands, summaryOf } from './check-lanes.ts';
import type { Report } from './invariants.ts';
import type { TrueMember, Truth } from './truth.ts';

/** The error of a single time or length, as in the suite of sentences, ms. */
const SLACK_MS = 1_500;

const IS_TRUE: Readonly<Record<string, (member: TrueMember) => boolean>> = {
  leader: ({ mode }) => mode === 'leader',
  follower: ({ mode }) => mode === 'follower',
  notServing: ({ mode }) => mode === 'looking' || mode === 'killed',
  down: ({ answers }) => !answers,
  silent: ({ answers }) => !answers,
};

/** Checks when each band and each record is said to begin, and the length of each outage, against the truth. */
export function checkTimes(view: EnsembleView, truth: Truth, report: Report): void {
  for (const { member, state, fromMs, toMs } of liveBands(view)) {
    const isTrue = IS_TRUE[state];
    const around = truth.between(fromMs - SLACK_MS, fromMs + SLACK_MS);
    if (isTrue && toMs > fromMs && !around.flatMap(({ members }) => members[member - 1] ?? []).some(isTrue))
      report('O25', `member ${member} was not ${state} at ${fromMs}`);
  }
  const members = view.members.map((each) => ({ ...each, changes: changesOf(view, each.id) }));
  for (const { state, tMs } of liveLanes(members, view.failovers.map(summaryOf)).writes) {
    const around = truth.between(tMs - SLACK_MS, tMs + SLACK_MS);
    if (state === 'blocked' && around.every(({ leader }) => leader !== null))
      report('O25', `writes worked at ${tMs}, and are drawn as stopped`);
  }
  for (const record of view.failovers.filter(isElection)) {
    const summary = summaryOf(record);
    const electedMs = truth.epochs.get(record.toEpoch ?? 0)?.atMs ?? record.endedMs ?? 0;
    const outage = truth.outages.findLast(({ fromMs }) => fromMs <= electedMs);
    if (outage === undefined) continue;
    const { startedMs, isUnobserved } = record;
    const { min, max } = startBoundsOf(summary) ?? { min: startedMs - SLACK_MS, max: startedMs + SLACK_MS };
    const trueMs = isUnobserved ? electedMs : outage.fromMs;
    if (trueMs < min || trueMs > max) report('O25', `the failover of ${trueMs} is dated ${min} to ${max}`);
    const told = estimateOutage(summary);
    const lengthMs = outage.toMs - outage.fromMs;
    if (told !== null && !fits(told, lengthMs, record))
      report('O25', `an outage of ${lengthMs} ms is told as ${told.kind} ${told.ms}`);
  }
}

function fits(
  { kind, ms }: OutageEstimate,
  trueMs: number,
  { isUnobserved, suspension }: FailoverRecord,
): boolean {
  const excessMs = ms - trueMs;
  if (isUnobserved) return false;
  if (kind === 'atLeast') return excessMs <= SLACK_MS;
  return kind === 'atMost' && suspension === undefined
    ? excessMs >= -SLACK_MS
    : Math.abs(excessMs) <= SLACK_MS;
}
