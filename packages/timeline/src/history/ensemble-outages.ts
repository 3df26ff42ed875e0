import type { EnsembleView } from '../model/ensemble-view.ts';
import type { OutageEvidence } from '../model/evidence.ts';
import { type FailoverRecord, gapBoundsOf, isElection, wasAlreadyOut } from '../model/failover.ts';
import { type Outage, type OutageDraft, outageState, outageTime, withEnd } from '../model/outage.ts';
import { estimateOutage } from '../model/outage-estimate.ts';
import { hasQuorum } from '../model/verdict.ts';
import { BLIP_MS, RESIGNED_MS } from '../model/waiting-times.ts';

/** Whether so many voters were out that the others were no quorum. */
export function hasLostQuorum({
  kind,
  members = [],
}: Pick<FailoverRecord['cause'], 'kind' | 'members'>): boolean {
  return kind === 'quorumLost' || (kind !== 'silent' && members.length > 0);
}

/** Returns the outages of the whole ensemble that the latest records describe, and ends one whose record is gone. */
export function ensembleOutages(view: EnsembleView, nowMs: number): OutageDraft[] {
  const known = (view.outages ?? []).filter(({ kind }) => kind === 'ensemble');
  const records = view.failovers.slice(-2).filter(({ isKept, cause }) => !isKept && cause.kind !== 'started');
  // Its record was withdrawn, or an earlier run has not stored it.
  const orphan = known.find(
    ({ end, electionId }) => end === null && records.every(({ id }) => id !== electionId),
  );
  const heir = orphan && records.find(({ cause }) => cause.kind === 'beforeStart');
  const drafts = records.flatMap((record) => {
    const last = record === heir ? orphan : known.findLast(({ electionId }) => electionId === record.id);
    const draft = ensembleOutageOf(record, last, isQuorumMissing(record, view, nowMs), view.evidence?.outage);
    const next = view.failovers[view.failovers.indexOf(record) + 1];
    const isStillOut = draft?.ending === 'unobserved' && next?.cause.kind === 'beforeStart';
    return isStillOut ? { ...draft, ending: 'changed' as const } : (draft ?? []);
  });
  if (orphan === undefined || heir !== undefined || hasQuorum(view.verdict) !== true) return drafts;
  return [...drafts, withEnd(orphan, outageTime(nowMs, orphan.start.min), 'unobserved')];
}

/** The cause of a running record can still change, so until it ends only the verdict counts. */
function isQuorumMissing(record: FailoverRecord, { verdict, gap }: EnsembleView, nowMs: number): boolean {
  if (record.state === 'ended') return hasLostQuorum(record.cause);
  const isLost = verdict.kind === 'noQuorum' && hasQuorum(verdict) === false;
  return isLost && gap !== null && nowMs - gap.sinceMs >= BLIP_MS;
}

/** Returns the outage that a record describes; null as long as it has neither lost the quorum nor ended. */
export function ensembleOutageOf(
  record: FailoverRecord,
  last: Outage | undefined,
  isQuorumLost: boolean,
  evidence?: OutageEvidence | null,
): OutageDraft | null {
  const { cause, state, startedMs, endedMs, gapSinceMs, gapMs, toEpoch, toLeader, isUnobserved } = record;
  const hasElected = state === 'ended' && isElection(record) && (toLeader !== null || toEpoch !== null);
  const hasDowntime = state === 'ended' && gapSinceMs !== null && (gapMs ?? record.gapBoundsMs) != null;
  if (last === undefined && !isQuorumLost && !hasElected && !hasDowntime) return null;
  const sinceMs = gapSinceMs ?? startedMs;
  const untilMs = gapMs === null ? endedMs : sinceMs + gapMs;
  const { min: leastMs = 0, max: mostMs = (untilMs ?? sinceMs) - sinceMs } = gapBoundsOf(record) ?? {};
  const servedMs = record.servedMs ?? untilMs ?? sinceMs;
  const earliestMs = Math.min(record.startBoundsMs?.min ?? sinceMs, sinceMs - (mostMs - leastMs));
  const latestMs = isUnobserved ? servedMs : (record.startBoundsMs?.max ?? servedMs - leastMs);
  const { latestStartMs = sinceMs } = record;
  const isContinued = cause.kind === 'beforeStart' && last !== undefined && !last.wasOutAtStart;
  // A record gets its bounds when the outage ends.
  const proven = record.earlierStart ?? (untilMs === null ? evidence : null);
  const start = proven
    ? outageTime(
        sinceMs,
        Math.min(proven.earliestMs, untilMs === null ? earliestMs : sinceMs),
        Math.max(proven.latestMs, latestStartMs),
      )
    : outageTime(sinceMs, earliestMs, Math.max(latestMs, latestStartMs));
  const outage: OutageDraft = {
    ...last,
    kind: 'ensemble',
    member: '',
    start: isContinued ? last.start : start,
    end: null,
    lengthMs: null,
    wasOutAtStart: cause.kind === 'beforeStart' && !isContinued ? true : undefined,
    isStartUnobserved: isUnobserved || record.startBoundsMs !== undefined ? true : undefined,
    electionId: record.id,
    isQuorumLost: isQuorumLost || last?.isQuorumLost ? true : undefined,
    electionCause: hasElected ? cause : undefined,
    pause: hasDowntime ? pauseOf(record) : undefined,
  };
  if (untilMs === null) return outage;
  const end = outageTime(untilMs, earliestMs + leastMs, servedMs);
  return withEnd(outage, end, gapMs === null || isUnobserved ? 'unobserved' : 'recovered');
}

/** ClickHouse Keeper shows no epoch, so the same leader may have been elected again unless the others kept serving. */
function pauseOf(record: FailoverRecord): Outage['pause'] {
  const { cause, fromEpoch, gapMs, suspension } = record;
  if (isElection(record) || (fromEpoch === null && cause.kind !== 'silent')) return undefined;
  const gapBoundsMs = gapBoundsOf(record) ?? undefined;
  return estimateOutage({ gapMs, gapBoundsMs, suspendedMs: suspension?.forMs }) ?? undefined;
}

/** Whether a record names a member's outage as its cause. A member that was already out has an outage of its own. */
export function isCauseOf(outage: OutageDraft, record: FailoverRecord): boolean {
  const { cause, lanes, startedMs, endedMs, fromLeader } = record;
  const { start, end } = outage;
  const id = lanes.find(({ name }) => name === outage.member)?.member;
  const state = outageState(outage);
  if (id === undefined || outage.isRepeat || state === 'unreachable' || record.isUnobserved) return false;
  // Such a record does not tell when an earlier run saw the member stop.
  if (cause.kind === 'beforeStart' && !outage.wasOutAtStart && start.atMs < startedMs) return false;
  if (start.atMs > (endedMs ?? start.atMs) || (end !== null && end.atMs < startedMs)) return false;
  // The other absent members were already out when the silence began.
  if (cause.kind === 'silent' && !cause.members?.includes(id)) return false;
  const absence = cause.absent?.find(({ member }) => member === id);
  // A record names only the first absence of each member. The others notice a failure up to this long afterward.
  const isFirst = start.atMs <= startedMs + Math.max(0, absence?.tMs ?? 0) + RESIGNED_MS;
  if (id === cause.member && id === fromLeader) return isFirst;
  const isNamed = absence !== undefined || id === cause.member || cause.members?.includes(id) === true;
  return isNamed && isFirst && !wasAlreadyOut(absence ?? { tMs: start.atMs - startedMs });
}
