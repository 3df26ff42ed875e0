import {
  type EnsembleView,
  estimateOutage,
  type FailoverRecord,
  gapBoundsOf,
  isElection,
  isVague,
} from '@vivarium/timeline';
import type { Faults, Stage } from './faults.ts';
import { type HiddenResignation, hiddenResignations } from './hidden-resignations.ts';
import type { Report } from './invariants.ts';
import type { SetUp } from './set-up.ts';
import type { Outage, Truth } from './truth.ts';

/** A leader serves one round trip before its followers do, and they apply a commit that much later, ms. */
const SLACK_MS = 50;
/** With sight, the bounds of an outage after a kill are this close, plus a fiftieth of its length, ms. */
const PRECISION_MS = 500;

/** A leader that serves for less than this may fall between two polls, ms. */
const UNSEEN_MS = 200;

/** The zxid of a steady flow of writes is read within this time of each commit, ms. */
const FLOW_MS = 5_000;

/** Checks a record that has ended. `noticedMs` is when the observer created it. */
export function checkRecord(
  record: FailoverRecord,
  noticedMs: number,
  stage: Stage,
  faults: Faults,
  report: Report,
): void {
  const { truth } = stage;
  const about: Report = (invariant, message) => report(invariant, `record ${record.id}: ${message}`);
  checkElection(record, truth, about);
  checkOutage(record, noticedMs, stage, faults, about);
  checkConsistency(record, about);
  checkFigures(record, truth, about);
}

function checkElection(record: FailoverRecord, { epochs }: Truth, report: Report): void {
  const { fromEpoch, toEpoch, fromLeader, toLeader, startedMs, endedMs } = record;
  if (!isElection(record)) {
    const next = epochs.get((fromEpoch ?? 0) + 1)?.atMs ?? Number.POSITIVE_INFINITY;
    if (next > startedMs && next < startedMs + (record.gapMs ?? 5_000)) report('O2', 'an election is denied');
    return;
  }
  for (const [epoch, leader] of [
    [fromEpoch, fromLeader],
    [toEpoch, toLeader],
  ] as const) {
    if (epoch === null) continue;
    const real = epochs.get(epoch)?.leader;
    if (real === undefined || (leader ?? real) !== real)
      report('O1', `${real} led epoch ${epoch}, not ${leader}`);
  }
  const earliestMs = record.isUnobserved === true ? startedMs : startedMs - (gapBoundsOf(record)?.max ?? 0);
  const isInTime = (atMs: number): boolean => atMs >= earliestMs - SLACK_MS && atMs <= (endedMs ?? atMs);
  if (![...epochs].some(([epoch, { atMs }]) => epoch === (toEpoch ?? epoch) && isInTime(atMs)))
    report('O1', `epoch ${toEpoch} did not begin between ${startedMs} and ${endedMs}`);
}

function checkOutage(
  record: FailoverRecord,
  noticedMs: number,
  stage: Stage,
  faults: Faults,
  report: Report,
): void {
  const { truth, setUp } = stage;
  const bounds = gapBoundsOf(record);
  if (bounds === null) {
    const outage = truth.outages.findLast(({ fromMs }) => fromMs <= noticedMs);
    const trueMs = outage === undefined ? 0 : outage.toMs - outage.fromMs;
    if (record.cause.kind !== 'beforeStart') {
      if (isElection(record)) report('O3', 'the outage has no bounds');
    } else if ((record.gapMs ?? 0) > trueMs + setUp.pauseMs + 500)
      report('O3', `writes stopped for ${trueMs} ms, not at least ${record.gapMs}`);
    return;
  }
  // The next outage may have begun by the time that an election is noticed.
  const electedMs = truth.epochs.get(record.toEpoch ?? 0)?.atMs ?? noticedMs;
  const isOwn = record.isUnobserved === true || electedMs >= record.startedMs;
  const withinMs = isOwn ? Math.min(noticedMs, electedMs) : noticedMs;
  const outage = outageAt(withinMs, record, truth, setUp);
  const isRelated = outage !== undefined && outage.toMs >= record.startedMs - bounds.max;
  const trueMs = isRelated ? (abortedMs(record, truth) ?? outage.toMs) - outage.fromMs : 0;
  const isLate = (record.gapSinceMs ?? noticedMs) < noticedMs - 2_000;
  const idleMs = isRelated && isLate ? idleBeforeMs(record, outage, truth, faults) : 0;
  const longestMs = trueMs + idleMs + setUp.pauseMs;
  const shortestMs = isRelated ? trueMs - hiddenMs(record, outage, hiddenResignations(stage, faults)) : 0;
  if (!isRelated || longestMs < bounds.min - SLACK_MS || shortestMs > bounds.max + SLACK_MS)
    report('O3', `writes stopped for ${trueMs} ms, not ${bounds.min} to ${bounds.max}`);
  const told = estimateOutage(record);
  if (told !== null && (told.ms < 1 || told.kind === 'exact' || record.gapMs === 0))
    report('O14', `an outage of ${bounds.min} to ${bounds.max} ms is told as ${told.kind} ${told.ms}`);
  const printedMs = isVague(bounds) ? null : told?.kind === 'about' ? told.ms : record.gapMs;
  const errorMs = printedMs === null ? 0 : Math.max(shortestMs - printedMs, printedMs - longestMs);
  if (errorMs > Math.max(1_500, trueMs / 3))
    report('O14', `writes stopped for ${trueMs} ms, not about ${printedMs}`);
}

/**
 * Returns for how long nothing was written before an outage, if the record had a reason to count from earlier.
 * A counter-example to comparing with the outage alone:
 * 1. The clients stop writing, or nobody writes and the way to the leader fails. Some seconds later the leader is cut off.
 * 2. In another run, the leader is cut off or paused at the first of these moments, and syncLimit is that much longer.
 * 3. Both runs give the same answers at the same times, and O14 demands the whole length of the second.
 * An earlier outage after which nothing was written looks the same.
 */
function idleBeforeMs(record: FailoverRecord, { fromMs }: Outage, truth: Truth, faults: Faults): number {
  const sinceMs = record.gapSinceMs ?? fromMs;
  const writtenMs = truth.lastCommitMs(fromMs);
  const hadReason =
    writtenMs >= sinceMs - FLOW_MS ||
    faults.hadSightFault(sinceMs, fromMs) ||
    truth.outages.some(({ toMs }) => toMs >= sinceMs && toMs <= fromMs);
  return hadReason ? fromMs - writtenMs : 0;
}

/** Returns how long an outage had lasted when the leader resigned, if the record takes that for the end of its process. */
function hiddenMs({ cause }: FailoverRecord, outage: Outage, hidden: readonly HiddenResignation[]): number {
  const resignation = hidden.find(
    ({ member, fromMs }) =>
      fromMs >= outage.fromMs &&
      fromMs <= outage.toMs &&
      cause.absent?.some((each) => each.member === member && each.reason === 'closed'),
  );
  return (resignation?.fromMs ?? outage.fromMs) - outage.fromMs;
}

/**
 * Returns when the winner began to serve, if its followers were killed between their acknowledgement and their first
 * request. The rest of that outage belongs to the next record. A counter-example to comparing with the whole outage:
 * 1. A quorum acknowledges the new leader, which answers `srvr` as the leader of the new epoch.
 * 2. Its followers are killed before they serve, so by the truth the outage goes on.
 * 3. If they were killed a few ms later, the truth would have two outages, and every poll the same answer.
 */
function abortedMs({ toEpoch }: FailoverRecord, truth: Truth): number | undefined {
  const atMs = truth.epochs.get(toEpoch ?? 0)?.atMs ?? 0;
  const around = truth.between(atMs - UNSEEN_MS, atMs + UNSEEN_MS);
  const lastMs = truth.outages.findLast(({ fromMs }) => fromMs <= atMs)?.toMs ?? 0;
  const running = around.map(({ members }) => members.filter(({ answers }) => answers).length);
  return lastMs > atMs + 1_000 && (running.at(-1) ?? 0) < (running[0] ?? 0) ? atMs : undefined;
}

/**
 * Returns the outage at a time, together with the next if the record goes on and no poll fitted between both. A
 * counter-example to comparing with the first alone, as in the incident of seed 183:
 * 1. A poll finds that no member serves.
 * 2. A leader is elected, and is killed 100 ms later, before the next poll.
 * 3. That poll again finds that no member serves. The skipped epoch proves nothing, because a failed attempt uses one too.
 */
function outageAt(
  atMs: number,
  { gapSinceMs, gapMs, toEpoch, endedMs }: FailoverRecord,
  { outages, epochs }: Truth,
  { pauseMs }: SetUp,
): Outage | undefined {
  const at = outages.findLastIndex(({ fromMs }) => fromMs <= atMs);
  const [outage, next] = [outages[at], outages[at + 1]];
  if (outage === undefined || next === undefined) return outage;
  // A record that ends with the leader between both, while the next outage lasts, has told them apart.
  const electedMs = epochs.get(toEpoch ?? 0)?.atMs ?? next.fromMs;
  if (electedMs < next.fromMs && (endedMs ?? next.toMs) < next.toMs) return outage;
  // For up to `pauseMs` after an election, members still say that they do not serve.
  const isOne =
    next.fromMs - outage.toMs < UNSEEN_MS + pauseMs &&
    (gapSinceMs ?? 0) + (gapMs ?? 0) > next.fromMs + UNSEEN_MS;
  return isOne ? { ...outage, toMs: next.toMs } : outage;
}

function checkConsistency(record: FailoverRecord, report: Report): void {
  const { gapMs, marks, lanes, fromEpoch, toEpoch } = record;
  const bounds = gapBoundsOf(record);
  const times = marks
    .filter(({ kind }) => kind === 'gapOpened' || kind === 'gapClosed')
    .map(({ tMs }) => tMs);
  const [openedMs = 0, closedMs = 0] = times;
  if (times.length !== (gapMs === null ? 0 : 2) || Math.abs(closedMs - openedMs - (gapMs ?? 0)) > 1)
    report('O4', `an outage of ${gapMs} ms has marks at ${times}`);
  if (gapMs !== null && bounds !== null && (gapMs < bounds.min - 1 || gapMs > bounds.max + 1))
    report('O4', `an outage of ${gapMs} ms is outside its own bounds`);
  if (fromEpoch !== null && toEpoch !== null && toEpoch <= fromEpoch) report('O4', 'the epoch does not rise');
  for (const { member, bands } of lanes) {
    const isWhole = bands.every(
      ({ fromTMs, toTMs }, at) => fromTMs === (bands[at - 1]?.toTMs ?? 0) && (toTMs ?? fromTMs) >= fromTMs,
    );
    if (!isWhole || bands.length === 0) report('O4', `the lane of member ${member} has a hole`);
  }
}

function checkFigures(record: FailoverRecord, { elections }: Truth, report: Report): void {
  const fromMs = record.startedMs - (gapBoundsOf(record)?.max ?? 0);
  for (const { member, figures } of record.lanes) {
    if (!figures?.electionMs) continue;
    const own = elections.filter(
      ({ sid, atMs }) => sid === member && atMs >= fromMs && atMs <= (record.endedMs ?? atMs),
    );
    if (!own.some(({ ms }) => ms === figures.electionMs))
      report('O10', `member ${member} had no election of ${figures.electionMs} ms`);
  }
}

/** Checks that an outage in full sight was measured closely, so that wide bounds are no way out. */
export function checkPrecision(
  records: readonly FailoverRecord[],
  outage: Outage,
  setUp: SetUp,
  report: Report,
): void {
  const precisionMs = PRECISION_MS + 12 * setUp.roundTripMs + setUp.pauseMs;
  const record = records.find(({ startedMs }) => Math.abs(startedMs - outage.fromMs) < precisionMs);
  const bounds = record === undefined ? null : gapBoundsOf(record);
  if (bounds === null || bounds.max - bounds.min > precisionMs + (outage.toMs - outage.fromMs) / 50)
    report(
      'O7',
      `the outage between ${outage.fromMs} and ${outage.toMs} is recorded as ${bounds?.min} to ${bounds?.max}`,
    );
}

/** Checks that each epoch after `first`, up to `last`, belongs to exactly one record. */
export function checkEpochs(
  records: readonly FailoverRecord[],
  first: number,
  last: number,
  report: Report,
): void {
  for (let epoch = first + 1; epoch <= last; epoch++) {
    const { length } = records.filter(
      ({ fromEpoch, toEpoch }) => toEpoch !== null && (fromEpoch ?? first) < epoch && epoch <= toEpoch,
    );
    if (length !== 1) report('O2', `epoch ${epoch} is in ${length} records`);
  }
}

export function checkSpans({ unobserved = [] }: EnsembleView, { epochs }: Truth, report: Report): void {
  for (const { sinceMs, untilMs, hadElection } of unobserved) {
    if (untilMs === null || hadElection === null) continue;
    const hasElection = [...epochs.values()].some(({ atMs }) => atMs >= sinceMs && atMs <= untilMs);
    if (hasElection && !hadElection) report('O9', `the election between ${sinceMs} and ${untilMs} is denied`);
  }
}
