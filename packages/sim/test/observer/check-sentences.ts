import type { EnsembleView, FailoverRecord } from '@vivarium/timeline';
import type { Report } from './invariants.ts';
import type { Period, Truth } from './truth.ts';

/** A record begins at most this long after its fault, if the members report it, ms. */
const EARLIER_MS = 50;
/** A slow disk delays a commit by up to this time, ms. */
const IN_FLIGHT_MS = 500;

/** The conditions under which the ensemble was watched. */
export interface Sight {
  readonly fromMs: number;
  readonly voters: number;
  /** The error that polling may cause in a time, ms. */
  readonly slackMs: number;
}

interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

const lengthIn = (one: Span, other: Span): number =>
  Math.min(one.toMs, other.toMs) - Math.max(one.fromMs, other.fromMs);

/** Checks the facts from which pages build their sentences and lanes, in a run with all members in sight. */
export function checkSentences(
  { failovers, unobserved = [] }: EnsembleView,
  truth: Truth,
  visibility: Sight,
  report: Report,
): void {
  for (const { fromMs, toMs } of truth.outages) {
    const seen = {
      fromMs: Math.max(fromMs, visibility.fromMs) + visibility.slackMs,
      toMs: toMs - visibility.slackMs,
    };
    if (seen.toMs <= seen.fromMs) continue;
    const records = failovers.filter((each) => lengthIn(stoppedIn(each), seen) > 0);
    const toldMs = records.reduce((sum, each) => sum + lengthIn(stoppedIn(each), seen), 0);
    // A record may begin with the last commit in an outage. A counter-example to "it begins with the fault":
    // 1. A write is under way when the leader or its quorum fails. By the truth, the outage begins here.
    // 2. A member that still runs commits the write. In the incident of seed 319, that is 7 ms later.
    // 3. One sync in a hundred takes up to 176 ms, so a commit that waits for it comes after the slack.
    const stoppedMs = Math.max(seen.fromMs, truth.lastCommitMs(Math.min(toMs, fromMs + IN_FLIGHT_MS)));
    if (toldMs < seen.toMs - stoppedMs - 1)
      report(
        'O18',
        `writes stopped from ${fromMs} to ${toMs}, and records show ${Math.round(toldMs)} ms of it`,
      );
    if (
      unobserved.some(
        (each) => each.hadWrites && lengthIn({ fromMs: each.sinceMs, toMs: each.untilMs ?? toMs }, seen) > 0,
      )
    )
      report('O18', `writes are said to have worked between ${fromMs} and ${toMs}`);
    if (records.length > 0) checkCause(records, seen, truth, visibility, report);
  }
  for (const record of failovers) checkElecting(record, truth, visibility, report);
}

/** Returns the time in which a record does not show writes as working. */
function stoppedIn({ gapSinceMs, gapMs, startedMs, endedMs }: FailoverRecord): Span {
  const fromMs = gapSinceMs ?? startedMs;
  return { fromMs, toMs: gapMs === null ? (endedMs ?? Number.POSITIVE_INFINITY) : fromMs + gapMs };
}

function checkCause(
  records: readonly FailoverRecord[],
  seen: Span,
  truth: Truth,
  visibility: Sight,
  report: Report,
): void {
  const named = records.flatMap(({ cause }) => [
    cause.member,
    ...(cause.members ?? []),
    ...(cause.absent ?? []).map(({ member }) => member),
  ]);
  const kinds = records.map(({ cause }) => cause.kind);
  const beganMs = seen.fromMs - visibility.slackMs;
  for (let id = 1; id <= visibility.voters; id++) {
    const own = ({ members }: Period) => members[id - 1];
    const wasGone = truth.between(seen.fromMs, seen.toMs).some((each) => own(each)?.answers === false);
    const before = truth.between(beganMs - 5_000, beganMs - 1);
    const wasStuck = beganMs > visibility.fromMs && before.every((each) => own(each)?.mode === 'looking');
    if ((wasGone || wasStuck) && !named.includes(id))
      report('O19', `the cause (${kinds}) omits member ${id}`);
    const wasFine = truth
      .between(beganMs - 5_000, seen.toMs + visibility.slackMs)
      .every((each) => own(each)?.answers);
    if (wasFine && !wasStuck && beganMs > visibility.fromMs && named.includes(id))
      report('O19', `the cause (${kinds}) blames member ${id}`);
    if (wasGone && kinds.includes('leaderDeposed'))
      report('O19', `the loss of member ${id} is called a partition`);
  }
}

/** The first band is also drawn before the record's start, so it must be the state from before the fault. */
function checkElecting(
  { lanes, startedMs, endedMs, cause }: FailoverRecord,
  truth: Truth,
  { slackMs }: Sight,
  report: Report,
): void {
  if (cause.kind === 'started') return;
  for (const { member, bands } of lanes)
    for (const [at, { phase, fromTMs, toTMs }] of bands.entries()) {
      const atMs =
        startedMs + (at === 0 ? -EARLIER_MS : (fromTMs + (toTMs ?? (endedMs ?? 0) - startedMs)) / 2);
      const around = truth.between(atMs - slackMs, atMs + (at === 0 ? 0 : slackMs));
      if (phase === 'election' && around.every(({ members }) => members[member - 1]?.isInTouch))
        report('O20', `member ${member} served at ${atMs}, and is drawn as electing`);
    }
}
