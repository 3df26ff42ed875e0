import type { FailoverRecord } from '@vivarium/timeline';
import type { Report } from './invariants.ts';
import type { SetUp } from './set-up.ts';
import type { Period, Truth } from './truth.ts';

/** A state that lasts this long shows in any case: a poll interval or a timeout, and some round trips, ms. */
const VISIBLE_MS = 8_000;
/** A fault leads to an election within this time, ms. */
const LEAD_MS = 15_000;

/** Checks the cause, lanes and marks of a record that was taken with all members in sight. */
export function checkCausesAndLanes(
  record: FailoverRecord,
  truth: Truth,
  setUp: SetUp,
  report: Report,
): void {
  const about: Report = (invariant, message) => report(invariant, `record ${record.id}: ${message}`);
  checkCause(record, truth, setUp, about);
  const lanes = record.lanes.filter(({ member }) => setUp.voters + setUp.observers >= member);
  checkLanes({ ...record, lanes }, truth, about);
}

function checkCause(record: FailoverRecord, truth: Truth, { voters }: SetUp, report: Report): void {
  const { cause, startedMs, gapSinceMs, gapMs, endedMs } = record;
  const periods = truth.between(startedMs - LEAD_MS, endedMs ?? startedMs);
  const blamed = cause.kind === 'leaderDeposed' ? [] : (cause.members ?? [cause.member ?? []].flat());
  // A member that answers throughout can rightly be blamed, as in a slower form of the incident `stuckMember`:
  // 1. Member 1 of three restarts and cannot reach the others. It answers, but does not serve.
  // 2. Member 2 is killed more than `LEAD_MS` later, and the leader resigns.
  // 3. That kill alone would have stopped nothing, so O19 demands that the cause names both.
  const wasOutBefore = (id: number): boolean =>
    cause.members?.includes(id) === true &&
    truth
      .between(startedMs - VISIBLE_MS, startedMs)
      .some(({ members }) => members[id - 1]?.mode === 'looking');
  for (const id of blamed)
    if (periods.every(({ members }) => members[id - 1]?.answers) && !wasOutBefore(id))
      report('O11', `member ${id} answered throughout, and is blamed (${cause.kind})`);
  const untilMs = (gapSinceMs ?? 0) + (gapMs ?? 0);
  const isLong = ({ fromMs, toMs }: Period): boolean =>
    Math.min(toMs, untilMs) - Math.max(fromMs, startedMs) > 2 * VISIBLE_MS;
  for (const { members } of periods.filter(isLong)) {
    const gone = members.slice(0, voters).flatMap(({ answers }, at) => (answers ? [] : [at + 1]));
    // Silent members that return with a leader of their own may have served all the time.
    const isWitnessed =
      gone.length < voters &&
      (!gone.includes(record.toLeader ?? 0) || members.some(({ mode }) => mode === 'killed'));
    if (isWitnessed && gone.length > voters / 2 && !gone.every((id) => cause.members?.includes(id)))
      report('O11', `members ${gone} ended the quorum, and the cause is ${cause.kind} of ${blamed}`);
  }
  const wasKilled = truth
    .between(startedMs, untilMs - 2_000)
    .some(({ members }) => members[(cause.member ?? 0) - 1]?.mode === 'killed');
  if (cause.kind === 'leaderDeposed' && wasKilled) report('O11', 'a killed leader is said to have answered');
}

function checkLanes(
  { lanes, marks, startedMs, endedMs }: FailoverRecord,
  truth: Truth,
  report: Report,
): void {
  const around = (id: number, tMs: number) =>
    truth
      .between(startedMs + tMs - VISIBLE_MS, startedMs + tMs + VISIBLE_MS)
      .flatMap(({ members }) => members[id - 1] ?? []);
  for (const { member, bands } of lanes)
    for (const { phase, mode, fromTMs, toTMs } of bands) {
      const real = around(member, (fromTMs + (toTMs ?? (endedMs ?? 0) - startedMs)) / 2);
      const isFalse =
        phase === 'down'
          ? real.every(({ answers }) => answers)
          : phase === 'broadcast' && !real.some((each) => each.answers && each.mode === (mode ?? each.mode));
      if (isFalse) report('O11', `member ${member} was not ${mode ?? phase} from ${fromTMs} to ${toTMs}`);
    }
  for (const { kind, member, tMs } of marks) {
    const hasServed = around(member, tMs).some(({ answers, mode }) => answers && mode !== 'looking');
    if ((kind === 'roleEnded' || kind === 'serving') && !hasServed)
      report('O11', `member ${member} did not serve near its mark ${kind} at ${tMs}`);
  }
}
