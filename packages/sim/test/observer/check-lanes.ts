import {
  changesOf,
  type DrawnLanes,
  type DrawnState,
  type EnsembleView,
  type FailoverRecord,
  liveLanes,
  recordedLanes,
  type TimelineEvent,
} from '@vivarium/timeline';
import type { Report } from './invariants.ts';

/** Times differ by this much after they were converted between the clocks, ms. */
const ROUNDING_MS = 0.01;
const NOT_SERVING: readonly DrawnState[] = ['notServing', 'looking', 'discovery', 'syncing'];

/** A band, or an answer that was true at some moment between its request and its arrival. */
export interface Stretch {
  readonly member: number;
  readonly state: DrawnState;
  readonly fromMs: number;
  readonly toMs: number;
}

export function answerOf(event: TimelineEvent): Stretch[] {
  const { member, atMs, wallMs, askedAtMs = atMs } = event;
  const times = { member, fromMs: wallMs - (atMs - askedAtMs), toMs: wallMs };
  if (event.type === 'statusPolled') return [{ ...times, state: event.status.mode }];
  return event.type === 'statusUnavailable' && event.kind === 'not-serving'
    ? [{ ...times, state: 'notServing' }]
    : [];
}

/** Returns a record with the fields that the API's summary has under other names. */
export function summaryOf(record: FailoverRecord) {
  const { startedMs, endedMs, suspension } = record;
  return { ...record, startedAtMs: startedMs, endedAtMs: endedMs, suspendedMs: suspension?.forMs };
}

export function liveBands(view: EnsembleView): Stretch[] {
  const members = view.members.map((each) => ({ ...each, changes: changesOf(view, each.id) }));
  return bandsOf(liveLanes(members, view.failovers.map(summaryOf)), 0);
}

function bandsOf({ members }: DrawnLanes, zeroMs: number): Stretch[] {
  return members.flatMap(({ id, changes }) =>
    changes.map(({ state, tMs }, at) => ({
      member: id,
      state: NOT_SERVING.includes(state) ? 'notServing' : state,
      fromMs: zeroMs + tMs,
      toMs: zeroMs + (changes[at + 1]?.tMs ?? Number.POSITIVE_INFINITY),
    })),
  );
}

const overlapMs = (one: Stretch, other: Stretch): number =>
  Math.min(one.toMs, other.toMs) - Math.max(one.fromMs, other.fromMs);

/** Checks the live lanes and those of each record against all answers of a run. */
export function checkLanes(view: EnsembleView, answers: readonly Stretch[], report: Report): void {
  const live = liveBands(view);
  checkAnswers(live, answers, report);
  checkLeaders(live, answers, report);
  for (const record of view.failovers) {
    const { id, startedMs, endedMs } = record;
    const bands = bandsOf(recordedLanes({ ...record, summary: summaryOf(record) }), startedMs);
    const during = answers.filter(({ fromMs, toMs }) => fromMs > startedMs && toMs < (endedMs ?? 0));
    const about: Report = (invariant, message) => report(invariant, `record ${id}: ${message}`);
    checkAnswers(bands, during, about);
    checkLeaders(bands, answers, about);
  }
}

function checkAnswers(bands: readonly Stretch[], answers: readonly Stretch[], report: Report): void {
  for (const { member, state, fromMs, toMs } of bands)
    if (toMs < fromMs) report('O23', `member ${member} is ${state} from ${fromMs} back to ${toMs}`);
  for (const answer of answers) {
    const { member, state, toMs } = answer;
    const drawn = bands
      .filter((band) => band.member === member && overlapMs(band, answer) >= -ROUNDING_MS)
      .map((band) => band.state);
    const fitting = state === 'follower' || state === 'observer' ? [state, 'behind'] : [state];
    if (!drawn.some((each) => each === 'unknown' || fitting.includes(each)))
      report('O23', `member ${member} answered as ${state} at ${toMs}, and is drawn as ${drawn}`);
  }
}

export function checkLeaders(bands: readonly Stretch[], answers: readonly Stretch[], report: Report): void {
  const reigns = bands.filter(({ state }) => state === 'leader');
  for (const former of reigns)
    for (const next of reigns) {
      if (former.member === next.member || former.fromMs > next.fromMs) continue;
      if (overlapMs(former, next) <= ROUNDING_MS) continue;
      const hasAnswered = answers.some(
        (each) => each.member === former.member && each.state === 'leader' && overlapMs(each, next) >= 0,
      );
      if (!hasAnswered)
        report('O24', `members ${former.member} and ${next.member} both lead at ${next.fromMs}`);
    }
}
