import type { FailoverBand, FailoverSummary, FailoverView } from '@vivarium/contract';
import { isVague } from '@vivarium/timeline';
import { LAG_MS, LEAD_MS, OUTAGE_ERROR_MS } from './pace.ts';
import { type Flaw, flawsOf, needless, wrong } from './reading.ts';
import {
  answers,
  between,
  isServing,
  isWell,
  type MemberTruth,
  polledQuorum,
  spareVoters,
  type Term,
  type Truth,
} from './truth.ts';

const LANE_STEP_MS = 250;

/** What happened during one event. */
export interface History {
  /** The epoch before the event, and all later ones. */
  readonly terms: readonly Term[];
  readonly truths: readonly Truth[];
  /** Returns the server id of the member with this id of the dashboard. */
  sidOf(id: number | null): number | undefined;
}

/** Grades the failover records that an event has left: each change of the epoch needs exactly one. */
export function* gradeRecords(records: readonly FailoverView[], history: History): Iterable<Flaw> {
  const elected = history.terms.slice(1);
  for (const { epoch } of elected) {
    const { length } = records.filter(({ summary }) => summary.toEpoch === epoch);
    if (length === 0) yield needless(`none leads to epoch ${epoch}`);
    if (length > 1) yield wrong(`${length} lead to epoch ${epoch}`);
  }
  for (const record of records) {
    const { summary } = record;
    const terms = termsOf(summary, history);
    if (terms === null) yield wrong(`one with the cause ${summary.cause.kind} matches no election`);
    else yield* gradeSummary(summary, terms, history);
    yield* gradeLanes(record, history);
    yield* gradeMarks(record, history);
  }
}

type Succession = readonly [before: Term, after: Term];

function termsOf({ toEpoch }: FailoverSummary, { terms }: History): Succession | null {
  const at = terms.findIndex(({ epoch }) => epoch === toEpoch);
  return at < 1 ? null : [terms[at - 1]!, terms[at]!];
}

function* gradeSummary(
  summary: FailoverSummary,
  terms: Succession,
  { truths, sidOf }: History,
): Iterable<Flaw> {
  const [before, after] = terms;
  const during = between(truths, before.lastWriteMs ?? before.sinceMs, after.sinceMs);
  const members = during.flatMap((truth) => truth.members);
  const wasInSight = (sid: number | null): boolean =>
    members.every((each) => each.sid !== sid || each.isInSight);

  const roles = [
    ['old leader', summary.fromLeader, before],
    ['winner', summary.toLeader, after],
  ] as const;
  for (const [role, id, { leader }] of roles) {
    if (leader === null) continue;
    if (id !== null && sidOf(id) !== leader) yield wrong(`the ${role} is ${sidOf(id)} instead of ${leader}`);
    if (id === null && wasInSight(leader)) yield needless(`the ${role} is not named`);
  }

  const faulty = new Set(members.flatMap(({ sid, fault }) => (fault === null ? [] : [sid])));
  const blamed = blamedBy(summary).map(sidOf);
  // Members may also give up a leader by themselves.
  const culprits = faulty.size > 0 ? [...faulty] : [before.leader];
  for (const sid of blamed) if (!culprits.includes(sid ?? 0)) yield wrong(`${sid} is blamed, but stayed up`);
  for (const sid of faulty)
    if (wasInSight(sid) && !blamed.includes(sid))
      yield blamed.length === 0 ? needless('nobody is blamed') : wrong(`the cause leaves out ${sid}`);

  const { kind } = summary.cause;
  const lackedMajority = during.some((truth) => spareVoters(truth, (each) => each.fault === null) < 0);
  const wasSilent = members.some((each) => each.sid === before.leader && !answers(each));
  if (
    kind === 'quorumLost'
      ? !lackedMajority
      : kind === 'leaderDeposed'
        ? wasSilent
        : blamed.length > 0 && !wasSilent
  )
    yield wrong(`the cause is ${kind}`);

  const [printed, realMs] = [printedOutage(summary), pauseMs(terms)];
  if (printed === null) {
    if (during.every((truth) => polledQuorum(truth) !== null)) yield needless('the outage has no length');
  } else if (realMs < printed.min - OUTAGE_ERROR_MS || realMs > printed.max + OUTAGE_ERROR_MS) {
    yield wrong(compareOutage(summary, terms));
  }
}

function blamedBy({ cause }: FailoverSummary): number[] {
  return cause.members ?? (cause.member === null ? [] : [cause.member]);
}

/** Returns the outage in the heading of a record, which is a range or one number. */
function printedOutage({ gapMs, gapBoundsMs }: FailoverSummary): { min: number; max: number } | null {
  return gapMs === null || isVague(gapBoundsMs) ? (gapBoundsMs ?? null) : { min: gapMs, max: gapMs };
}

function pauseMs([before, after]: Succession): number {
  return (after.firstWriteMs ?? after.sinceMs) - (before.lastWriteMs ?? before.sinceMs);
}

function compareOutage(summary: FailoverSummary, terms: Succession): string {
  const seconds = (ms: number): string => (ms / 1_000).toFixed(1);
  const printed = printedOutage(summary);
  const ends = new Set(printed === null ? ['?'] : [printed.min, printed.max].map(seconds));
  return `outage ${[...ends].join(' to ')} s, writer ${seconds(pauseMs(terms))} s`;
}

/** Returns each record's printed outage beside that of the writer. */
export function describeOutages(records: readonly FailoverView[], history: History): string[] {
  return records.flatMap(({ summary }) => {
    const terms = termsOf(summary, history);
    return terms === null ? [] : [compareOutage(summary, terms)];
  });
}

function* gradeLanes({ summary, lanes }: FailoverView, { truths, sidOf }: History): Iterable<Flaw> {
  const { startedAtMs, endedAtMs } = summary;
  for (const { member, bands } of lanes) {
    for (const band of bands) {
      const { fromTMs, toTMs } = band;
      const flawsIf = ({ members }: Truth): Flaw[] =>
        members.filter(({ sid }) => sid === sidOf(member)).flatMap((each) => gradePhase(band, each));
      const endMs = toTMs === null ? (endedAtMs ?? Date.now()) : startedAtMs + toTMs;
      for (let atMs = startedAtMs + fromTMs; atMs <= endMs; atMs += LANE_STEP_MS)
        yield* flawsOf({ atMs, lagMs: LAG_MS, flawsIf }, truths);
    }
  }
}

function gradePhase({ phase, mode }: FailoverBand, member: MemberTruth): Flaw[] {
  const text = `the lane of ${member.sid} says "${mode ?? phase}"`;
  switch (phase) {
    case 'unobserved':
      return member.isInSight && answers(member) ? [needless(text)] : [];
    case 'down':
    case 'paused':
      return answers(member) && member.fault === null ? [wrong(text)] : [];
    case 'broadcast':
      return isServing(member) && (mode ?? member.answer) === member.answer ? [] : [wrong(text)];
    default:
      // An election can fit between two polls of the witness, so any member that runs may be in one.
      return answers(member) || member.fault === null ? [] : [wrong(text)];
  }
}

/** A member can begin or cease to serve only at about a time at which it served. */
function* gradeMarks({ summary, marks }: FailoverView, { truths, sidOf }: History): Iterable<Flaw> {
  for (const { kind, member, tMs } of marks) {
    const sid = sidOf(member);
    if (sid === undefined || (kind !== 'roleEnded' && kind !== 'serving')) continue;
    const atMs = summary.startedAtMs + tMs;
    const near = between(truths, atMs - LAG_MS, kind === 'serving' ? atMs + LEAD_MS : atMs);
    const served = kind === 'serving' ? isWell : isServing;
    if (!near.some(({ members }) => members.some((each) => each.sid === sid && served(each))))
      yield wrong(`${sid} has the mark ${kind} at +${Math.round(tMs)} ms`);
  }
}
