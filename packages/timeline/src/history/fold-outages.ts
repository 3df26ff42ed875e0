import { isInSync, isStale, stateName } from '../model/condition.ts';
import type { EnsembleView, MemberView } from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import type { FailoverRecord } from '../model/failover.ts';
import {
  countEarlierOutages,
  isOutageOf,
  OUTAGES_KEPT,
  type Outage,
  type OutageDraft,
  outageState,
  outageTime,
  withEnd,
} from '../model/outage.ts';
import { BLIP_MS, LATE_MS, SHORT_STOP_MS } from '../model/waiting-times.ts';
import { ensembleOutages, isCauseOf } from './ensemble-outages.ts';
import { isServingState, memberOutages, timeOfChange } from './member-outages.ts';
import { changesOf } from './state-changes.ts';

/** Derives the records of outages from the members' changes and the recorded elections. A record that differs is revised. */
export function foldOutages(before: EnsembleView, recorded: EnsembleView, event: TimedEvent): EnsembleView {
  const after = withDoubtedLengths(before, recorded, event.wallMs);
  const { outages: known = [], members, failovers } = after;
  const nowMs = event.wallMs;
  const open = known.filter(({ end }) => end === null);
  const hasElectionChanged = before.failovers !== failovers;
  const drafts = members.flatMap((member) => {
    const isOpen = (kind: Outage['kind']) =>
      open.find((each) => each.kind === kind && isOutageOf(each, member));
    const behind = behindOutage(member, isOpen('behind'), after, nowMs);
    if (isServingIn(before, member) && isServingIn(after, member) && !isOpen('member')) return behind;
    const own = known.filter((each) => each.kind === 'member' && isOutageOf(each, member));
    return [...behind, ...memberOutages(member, own, after, nowMs)];
  });
  if (hasElectionChanged || after.gap !== null || open.some(({ kind }) => kind === 'ensemble'))
    drafts.push(...ensembleOutages(after, nowMs));
  const removed = open.filter((each) => each.kind !== 'ensemble' && hasLeft(each, after));
  drafts.push(...removed.map((each) => withEnd(each, outageTime(nowMs, each.start.min), 'removed')));
  if (drafts.length === 0 && !hasElectionChanged) return after;
  const drafted = new Set(drafts.map(({ id }) => id));
  // The cause of an election can become clear after the member's outage has ended.
  const recent = hasElectionChanged
    ? known.slice(-2 * members.length).filter(({ id }) => !drafted.has(id))
    : [];
  const revised = [...recent, ...drafts].map((each) => withElection(withClockJump(each, event), after));
  return revised.reduce((view, draft) => withRevision(view, draft, nowMs), after);
}

/**
 * A member may have served while Vivarium was not running, unless consecutive epochs prove that nobody did.
 * Only the next leader's epoch can prove it, so the fold waits for that leader only after a short stop.
 */
function withDoubtedLengths({ interrupted }: EnsembleView, view: EnsembleView, nowMs: number): EnsembleView {
  const { outages = [], outageCount, failovers } = view;
  const isLongStop = (view.watchedSinceMs ?? 0) - (interrupted?.untilMs ?? 0) > SHORT_STOP_MS;
  if (view.interrupted !== undefined && !isLongStop) return view;
  const stoppedMs = interrupted?.untilMs ?? Number.POSITIVE_INFINITY;
  const doubted = outages
    .slice(0, countEarlierOutages(outages, outageCount))
    .filter(
      ({ kind, end, mayHaveServed }) =>
        kind === 'member' && !mayHaveServed && (end === null || end.atMs > stoppedMs),
    );
  if (doubted.length === 0 || failovers.some(hasLastedThroughStop)) return view;
  return doubted.reduce(
    (next, each) => withRevision(next, { ...each, lengthMs: null, mayHaveServed: true }, nowMs),
    view,
  );
}

function hasLastedThroughStop(record: FailoverRecord): boolean {
  const { earlierStart, isKept, fromEpoch, toEpoch, state, gapMs } = record;
  if (state === 'ended' && gapMs === null) return false;
  return earlierStart !== undefined && !isKept && fromEpoch !== null && toEpoch === fromEpoch + 1;
}

function isServingIn(view: EnsembleView, { id }: MemberView): boolean {
  const last = changesOf(view, id).at(-1);
  return last !== undefined && isServingState(last);
}

function behindOutage(
  member: MemberView,
  open: Outage | undefined,
  view: EnsembleView,
  nowMs: number,
): OutageDraft[] {
  if (open === undefined && (stateName(member.condition) !== 'behind' || member.server === null)) return [];
  const changes = changesOf(view, member.id);
  const last = changes.at(-1);
  if (last === undefined) return [];
  if (open === undefined) {
    if (nowMs - last.sinceMs < LATE_MS) return [];
    const { name, server } = member;
    const times = { start: timeOfChange(last), end: null, lengthMs: null, changeAtMs: last.sinceAtMs };
    return [{ kind: 'behind', member: name, server: server ?? undefined, ...times, electionId: null }];
  }
  if (!isInSync(member) || isStale(member)) return [open];
  if (changes.some((each) => stateName(each) === 'behind'))
    return [withEnd(open, timeOfChange(last), 'recovered')];
  // The first responses of a run cannot show yet that a zxid still stands.
  if (nowMs - last.sinceMs < 2 * LATE_MS) return [open];
  return [withEnd(open, outageTime(nowMs, open.start.min), 'unobserved')];
}

/** Whether a member has left the ensemble. Its name alone can also be missing while the members are being found. */
function hasLeft(outage: Outage, { members }: EnsembleView): boolean {
  const listed = members.find((each) => isOutageOf(outage, each));
  if (listed !== undefined && listed.server !== null) return false;
  const servers = members.flatMap(({ server }) => server ?? []);
  if (outage.server !== undefined && servers.length > 0 && !servers.includes(outage.server)) return true;
  return (
    listed === undefined && members.length > 1 && members.every(({ condition }) => isServingState(condition))
  );
}

function withClockJump(outage: OutageDraft, event: TimedEvent): OutageDraft {
  const hasJumped = event.type === 'suspended' && event.hasSlept && event.forMs >= BLIP_MS;
  return hasJumped && outage.end === null ? { ...outage, spansClockJump: true } : outage;
}

function withElection(outage: OutageDraft, view: EnsembleView): OutageDraft {
  if (outage.kind !== 'member') return outage;
  const { failovers, outages = [], outageCount } = view;
  const latest = failovers.slice(-2).filter(({ isKept }) => !isKept);
  const isSettled = failovers.some((each) => each.id === outage.electionId && !latest.includes(each));
  if (
    isSettled ||
    (outage.end !== null && latest.every(({ startedMs }) => startedMs > (outage.end?.atMs ?? 0)))
  )
    return outage;
  // Only a continued record describes a stop that an earlier run saw. Their times cannot show this, because
  // the clock may have been set back between them.
  const earlier = outages.slice(0, countEarlierOutages(outages, outageCount));
  if (earlier.some(({ id }) => id === outage.id)) {
    const continued = latest.find(
      (each) =>
        each.id === outage.electionId ||
        (each.earlierStart !== undefined && outageState(outage) === 'silent' && isCauseOf(outage, each)),
    );
    return { ...outage, electionId: continued?.id ?? null };
  }
  return { ...outage, electionId: latest.find((record) => isCauseOf(outage, record))?.id ?? null };
}

/** Adds a new record, or replaces one whose content has changed by its next revision. */
function withRevision(view: EnsembleView, draft: OutageDraft, nowMs: number): EnsembleView {
  const { outages = [], outageCount = 0 } = view;
  const at = draft.id === undefined ? -1 : outages.findLastIndex(({ id }) => id === draft.id);
  const last = outages[at];
  if (last === undefined) {
    const id = `${Math.floor(nowMs).toString(36)}-${outageCount + 1}`;
    return {
      ...view,
      outages: latestOutages([...outages, { ...draft, id, revision: 1 }]),
      outageCount: outageCount + 1,
    };
  }
  const next = { ...last, ...draft, id: last.id, revision: last.revision };
  if (draft === last || JSON.stringify(next) === JSON.stringify(last)) return view;
  return { ...view, outages: outages.with(at, { ...next, revision: last.revision + 1 }) };
}

/** Returns the records that a view keeps of these, which are in the order of their creation. */
export function latestOutages(outages: readonly Outage[]): Outage[] {
  return outages.filter(({ end }, at) => end === null || at >= outages.length - OUTAGES_KEPT);
}
