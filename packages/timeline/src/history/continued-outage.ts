// Continues the record of an outage that was open when Vivarium stopped.
//
// - The *interrupted* outage is what the earlier run has stored.
// - The *sequel* is the `beforeStart` record that this run derives from its own polls. Only the fold sees it.
//
// For example, quorum is lost in epoch 4, and Vivarium restarts 40 s later. The view lists the interrupted record with
// the sequel appended to it. If the next leader has epoch 5, nobody led in between, and the record has the whole length.
// If it has epoch 6, the interrupted record ends at an unknown time, and the sequel is listed as an outage of its own.
// If the leader of epoch 5 already serves at the start, the record names it, and has only the length that was observed.

import { type EnsembleView, isEmbedded } from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import {
  FAILOVERS_KEPT,
  type FailoverCause,
  type FailoverRecord,
  type InterruptedOutage,
  type Lane,
} from '../model/failover.ts';
import { hasQuorum } from '../model/verdict.ts';
import { BLIP_MS, HUNG_MS, PROMPT_MS, SHORT_STOP_MS, STRAGGLERS_MS } from '../model/waiting-times.ts';
import { addMark } from './failover-marks.ts';
import { unobservedLane } from './failover-unnoticed.ts';
import { boundsOf, latestStartOf } from './fold-outage-bounds.ts';
import {
  hasSilenceEnded,
  hasStayedSilent,
  isSilence,
  noticedCause,
  openSilenceOf,
} from './interrupted-silence.ts';
import { changesOf } from './state-changes.ts';

/** Returns what a later run needs to continue the running record; null if it shows no outage yet. */
export function interruptedOutageOf(view: EnsembleView, nowMs: number): InterruptedOutage | null {
  const { failovers, interrupted, evidence, members } = view;
  const last = failovers.at(-1);
  if (isEmbedded(view)) return null;
  if (interrupted !== undefined && isSilence(interrupted) && interrupted.sequel === undefined)
    return interrupted;
  const addresses = Object.fromEntries(members.map(({ id, address }) => [id, address]));
  if (last?.state !== 'running' || last.gapSinceMs === null) {
    const silence = openSilenceOf(view, nowMs);
    return silence && { ...silence, addresses, untilMs: nowMs };
  }
  const { clients: _clients, ...record } = last;
  if (interrupted !== undefined) {
    const { sequel, ...earlier } = interrupted;
    if (view.watchedSinceMs === undefined) return earlier;
    const leastMs = Math.max(earlier.leastMs, sequel === undefined ? 0 : observedMs(sequel, nowMs));
    return { ...earlier, record, untilMs: nowMs, leastMs };
  }
  const isProven =
    last.gapMs === null
      ? last.cause.absent !== undefined || nowMs - last.gapSinceMs >= BLIP_MS
      : last.toEpoch !== null;
  if (!isProven) return null;
  if (last.gapMs !== null) return { record: last, addresses, untilMs: nowMs, leastMs: 0 };
  const outage = evidence?.outage;
  const leastMs = outage ? boundsOf(outage, nowMs).min : observedMs(last, nowMs);
  const earlierStart = {
    earliestMs: Math.min(last.gapSinceMs, outage?.earliestMs ?? nowMs, last.startBoundsMs?.min ?? nowMs),
    latestMs: Math.max(last.gapSinceMs, outage ? Math.min(outage.latestMs, outage.provenMs - leastMs) : 0),
  };
  return {
    record: { ...record, ...(outage && latestStartOf(outage)), earlierStart },
    addresses,
    untilMs: nowMs,
    leastMs,
  };
}

/** Returns how long a `beforeStart` outage has certainly lasted. The latest poll can be a moment old. */
function observedMs({ gapSinceMs, gapMs, suspension }: FailoverRecord, nowMs: number): number {
  return Math.max(0, (gapMs ?? nowMs - (gapSinceMs ?? nowMs)) - (suspension?.forMs ?? 0) - BLIP_MS);
}

/** Returns the view with the sequel in place of the interrupted record. */
export function withSequel(view: EnsembleView, { record, sequel }: InterruptedOutage): EnsembleView {
  const earlier = view.failovers.filter(({ id }) => id !== record.id);
  return { ...view, failovers: sequel === undefined ? earlier : [...earlier, sequel] };
}

/** Puts the interrupted record back into `after`, which is the result of an event on `withSequel(before)`. */
export function withInterrupted(before: EnsembleView, after: EnsembleView, event: TimedEvent): EnsembleView {
  const { interrupted, ...resolved } = after;
  if (interrupted === undefined) return after;
  const kept = after.failovers.filter(({ isKept }) => isKept);
  const own = after.failovers.filter(({ isKept }) => !isKept);
  const [sequel] = own;
  const listing = (...records: FailoverRecord[]) => [...kept, ...records].slice(-FAILOVERS_KEPT);
  if (
    sequel === undefined ? isLedAgain(interrupted, after, event) : !mayContinue(interrupted, sequel, after)
  ) {
    const ended = isWorthKeeping(interrupted, after) ? [endedUnseen(interrupted, sequel, after, event)] : [];
    return { ...resolved, failovers: listing(...ended, ...own) };
  }
  if (sequel === interrupted.sequel && before.watchedSinceMs === after.watchedSinceMs)
    return { ...after, failovers: before.failovers };
  if (sequel === undefined)
    return isSilence(interrupted) ? after : { ...after, failovers: listing(withStop(interrupted, after)) };
  const failovers = listing(joined(interrupted, sequel, after), ...own.slice(1));
  if (sequel.state === 'ended') return { ...resolved, failovers };
  return { ...after, failovers, interrupted: { ...interrupted, sequel } };
}

/** Followers often respond just before their leader, and only the leader is certain to show the epoch. */
function isLedAgain(interrupted: InterruptedOutage, view: EnsembleView, { wallMs }: TimedEvent): boolean {
  const { verdict, watchedSinceMs } = view;
  // The members serve during a silence, until they notice it.
  if (isSilence(interrupted) && wallMs - (watchedSinceMs ?? wallMs) < HUNG_MS)
    return hasSilenceEnded(interrupted, silentIdsOf(interrupted, view), view);
  if (verdict.kind === 'led') return true;
  const serves = hasQuorum(verdict) === true || verdict.kind === 'split';
  return serves && wallMs - Math.max(watchedSinceMs ?? wallMs, firstServedMs(view)) >= STRAGGLERS_MS;
}

/** Returns when the first of the members that serve now was seen to do so. */
function firstServedMs(view: EnsembleView): number {
  const times = view.members
    .filter(({ failure, mode }) => failure === null && mode !== null)
    .flatMap(({ id }) => changesOf(view, id).at(-1) ?? [])
    .map(({ seenMs, sinceMs }) => seenMs ?? sinceMs);
  return times.length === 0 ? 0 : Math.min(...times);
}

/** A sequel that begins before the stop shows that the clock was set back, so no length can be computed. */
function mayContinue(interrupted: InterruptedOutage, sequel: FailoverRecord, view: EnsembleView): boolean {
  const { record, untilMs } = interrupted;
  const { cause, startedMs, toEpoch } = sequel;
  const isSameOutage = isSilence(interrupted)
    ? hasStayedSilent(interrupted, silentIdsOf(interrupted, view), sequel, view)
    : cause.kind === 'beforeStart' && startedMs >= untilMs;
  if (!isSameOutage) return false;
  const { fromEpoch } = record;
  if (toEpoch === null ? sequel.state === 'running' : toEpoch - 1 === fromEpoch) return true;
  if ((record.suspension?.forMs ?? 0) + startedMs - untilMs > SHORT_STOP_MS) return false;
  return fromEpoch === null || toEpoch === null || (toEpoch === fromEpoch + 2 && mayHaveUsedEpoch(record));
}

/** Whether a voter may have outlived its leader, and so have begun an epoch that no poll has shown. That can take 10 ms. */
function mayHaveUsedEpoch({ cause: { absent = [] }, fromLeader }: FailoverRecord): boolean {
  const leader = absent.find(({ member }) => member === fromLeader);
  return leader !== undefined && absent.some((each) => each !== leader && each.tMs > leader.tMs - BLIP_MS);
}

/** An unchanged epoch refutes an outage that the members have noticed, and the first moment of one does not show its cause. */
function isWorthKeeping({ record, leastMs }: InterruptedOutage, view: EnsembleView): boolean {
  if (successorOf(record, view) !== null) return true;
  if (view.outages?.some(({ kind, electionId }) => kind === 'ensemble' && electionId === record.id))
    return true;
  return leastMs >= BLIP_MS && (record.cause.kind === 'silent' || !hasLeaderStayed(record, view));
}

function hasLeaderStayed({ fromEpoch }: FailoverRecord, { verdict, epoch }: EnsembleView): boolean {
  return verdict.kind === 'led' && epoch !== null && epoch === fromEpoch;
}

/** Returns the present leader if it has the epoch after the record's, so that nobody has led in between. */
function successorOf({ fromEpoch }: FailoverRecord, { verdict, epoch }: EnsembleView): number | null {
  return verdict.kind === 'led' && fromEpoch !== null && epoch === fromEpoch + 1 ? verdict.leader : null;
}

/** Returns the IDs by which this run knows the members of an interrupted silence. */
function silentIdsOf(interrupted: InterruptedOutage, view: EnsembleView): number[] {
  const { members: silent = [] } = interrupted.record.cause;
  return view.members.map(({ id }) => id).filter((id) => silent.includes(recordedId(id, interrupted, view)));
}

/** Marks the time in which Vivarium did not run, in the record and in each lane. */
function withStop({ record, untilMs }: InterruptedOutage, { watchedSinceMs }: EnsembleView): FailoverRecord {
  const { sinceMs = untilMs, forMs = 0 } = record.suspension ?? {};
  const stoppedMs = Math.max(0, (watchedSinceMs ?? untilMs) - untilMs);
  const fromTMs = untilMs - record.startedMs;
  return {
    ...record,
    suspension: { sinceMs, forMs: forMs + stoppedMs, untilAtMs: 0, hasSlept: true },
    lanes: record.lanes.map((lane) => withBands(lane, [{ phase: 'unobserved', fromTMs, toTMs: null }])),
  };
}

function withBands(lane: Lane, later: Lane['bands']): Lane {
  const [first] = later;
  if (first === undefined) return lane;
  const bands = lane.bands.map((band) => ({ ...band, toTMs: band.toTMs ?? first.fromTMs }));
  return { ...lane, bands: [...bands, ...later] };
}

function endedUnseen(
  interrupted: InterruptedOutage,
  sequel: FailoverRecord | undefined,
  view: EnsembleView,
  { wallMs }: TimedEvent,
): FailoverRecord {
  const { record, leastMs: min, untilMs } = interrupted;
  const servedMs = Math.max(untilMs, sequel?.servedMs ?? wallMs);
  const max = Math.max(min, servedMs - (record.earlierStart?.earliestMs ?? record.startedMs));
  const ended: FailoverRecord = {
    ...withStop(interrupted, view),
    state: 'ended',
    toLeader: isSilence(interrupted) && hasLeaderStayed(record, view) ? record.fromLeader : record.toLeader,
    endedMs: Math.max(untilMs, sequel?.startedMs ?? wallMs),
    servedMs,
    gapBoundsMs: { min, max },
  };
  return sequel === undefined ? withSuccessor(ended, interrupted, view) : ended;
}

/** Names the leader that was elected while Vivarium did not run. */
function withSuccessor(
  record: FailoverRecord,
  interrupted: InterruptedOutage,
  view: EnsembleView,
): FailoverRecord {
  const leader = view.members.find(({ id }) => id === successorOf(record, view));
  if (leader === undefined) return record;
  const toLeader = recordedId(leader.id, interrupted, view);
  const isDrawn = record.lanes.some(({ member }) => member === toLeader);
  // A silence may have ended unseen, unless the silent leader was replaced soon afterward.
  const isCause =
    isSilence(interrupted) &&
    record.cause.member !== null &&
    toLeader !== record.fromLeader &&
    (record.suspension?.forMs ?? 0) <= SHORT_STOP_MS;
  return {
    ...record,
    cause: isCause ? noticedCause(record) : record.cause,
    toEpoch: view.epoch,
    toLeader,
    lanes: isDrawn ? record.lanes : [...record.lanes, { ...unobservedLane(leader), member: toLeader }],
  };
}

function joined(interrupted: InterruptedOutage, sequel: FailoverRecord, view: EnsembleView): FailoverRecord {
  const record = withStop(interrupted, view);
  const shiftMs = sequel.startedMs - record.startedMs;
  const shifted = (tMs: number | null): number | null => (tMs === null ? null : tMs + shiftMs);
  const idOf = (id: number): number => recordedId(id, interrupted, view);
  const later = sequel.lanes.map(
    (lane): Lane => ({
      ...lane,
      member: idOf(lane.member),
      bands: lane.bands.map((band) => ({
        ...band,
        fromTMs: band.fromTMs + shiftMs,
        toTMs: shifted(band.toTMs),
      })),
    }),
  );
  const lanes = record.lanes.map((lane) => {
    const next = later.find(({ member }) => member === lane.member);
    return next === undefined ? lane : withBands({ ...next, ...lane }, next.bands);
  });
  const { suspension } = record;
  const next: FailoverRecord = {
    ...record,
    ...measuredOutage(interrupted, sequel),
    ...(suspension && {
      suspension: { ...suspension, forMs: suspension.forMs + (sequel.suspension?.forMs ?? 0) },
    }),
    cause: joinedCause(
      isSilence(interrupted) ? noticedCause(record) : record.cause,
      sequel.cause,
      shiftMs,
      idOf,
    ),
    state: sequel.state,
    endedMs: sequel.endedMs,
    toEpoch: sequel.toEpoch,
    toLeader: sequel.toLeader === null ? null : idOf(sequel.toLeader),
    round: sequel.round ?? record.round,
    establishedTMs: shifted(sequel.establishedTMs),
    lanes: [...lanes, ...later.filter(({ member }) => lanes.every((each) => each.member !== member))],
  };
  return sequel.marks.reduce((marked, mark) => {
    if (mark.kind === 'gapOpened') return marked;
    const moved = { ...mark, tMs: mark.tMs + shiftMs, member: mark.member && idOf(mark.member) };
    return addMark(marked, moved.kind === 'gapClosed' ? { ...moved, gapMs: next.gapMs ?? 0 } : moved);
  }, next);
}

/** Server IDs cannot be read without a quorum, so this run may know a member by another ID and name. */
function recordedId(id: number, { record, addresses }: InterruptedOutage, { members }: EnsembleView): number {
  const member = members.find((each) => each.id === id);
  const lane =
    record.lanes.find(({ name }) => name === member?.name) ??
    record.lanes.find((each) => member?.address !== '' && addresses[each.member] === member?.address);
  return lane?.member ?? Math.max(0, ...record.lanes.map((each) => each.member)) + id;
}

/** Only consecutive epochs prove that writes were also stopped while Vivarium did not run. */
function measuredOutage(
  { record, leastMs }: InterruptedOutage,
  sequel: FailoverRecord,
): Partial<FailoverRecord> {
  const { gapSinceMs, gapMs, gapBy, toEpoch } = sequel;
  if (gapSinceMs === null || gapMs === null) return {};
  const sinceMs = record.gapSinceMs ?? record.startedMs;
  const { earliestMs = sinceMs, latestMs = sinceMs } = record.earlierStart ?? {};
  const untilMs = gapSinceMs + gapMs;
  const servedMs = Math.max(untilMs, sequel.servedMs ?? untilMs);
  // The end is dated halfway between two polls, and members vote for an epoch a moment before they serve.
  const blurMs = servedMs - untilMs + BLIP_MS;
  const isUnbroken = record.fromEpoch !== null && toEpoch === record.fromEpoch + 1;
  const min = isUnbroken ? untilMs - blurMs - latestMs : Math.max(leastMs, observedMs(sequel, untilMs));
  return {
    gapMs: untilMs - sinceMs,
    gapBy,
    gapBoundsMs: { min: Math.max(0, min), max: servedMs - earliestMs },
    servedMs,
  };
}

/** Adds the stops that this run has seen. A voter that it found out already has an outage of its own. */
function joinedCause(
  earlier: FailoverCause,
  later: FailoverCause,
  shiftMs: number,
  idOf: (id: number) => number,
): FailoverCause {
  const { absent: named = [] } = earlier;
  const added = (later.absent ?? [])
    .filter(({ member, tMs }) => tMs > PROMPT_MS && named.every((each) => each.member !== idOf(member)))
    .map((each) => ({ ...each, member: idOf(each.member), tMs: each.tMs + shiftMs }));
  const cause = added.length === 0 ? earlier : { ...earlier, absent: [...named, ...added] };
  if (later.members === undefined) return cause;
  const members = [...new Set([...(earlier.members ?? []), ...later.members.map(idOf)])];
  return {
    ...cause,
    kind: earlier.kind === 'beforeStart' ? 'beforeStart' : 'quorumLost',
    member: null,
    members,
  };
}
