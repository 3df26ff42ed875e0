import type { ClientBaseline, ClientHistory, ClientRecovery } from '../model/client-recovery.ts';
import { clientCountOf, sumOfCounts } from '../model/clients.ts';
import { isMute, servesClients, stateName } from '../model/condition.ts';
import type { EnsembleView, MemberView } from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import { MINUTE_MS } from '../model/time-units.ts';
import { LATE_MS } from '../model/waiting-times.ts';
import { hasNoClients, isFormerLeader, mayLackMembers } from './client-counts.ts';
import { completeTotals, withTotal } from './client-levels.ts';
import { compareClients, withRecent } from './client-verdict.ts';
import { baselineFor, type Outage } from './outage-baseline.ts';

/** Clients are observed for this long after a member's last change: three of the longest default session timeouts, ms. */
export const OBSERVED_MS = 2 * MINUTE_MS;
const RECOVERIES_KEPT = 10;

const EMPTY: ClientHistory = { totals: [], serving: [], recoveries: [] };

/** Follows the total of clients, and compares it after each outage of a member, or failover, with the total before. */
export function foldClientRecovery(
  before: EnsembleView,
  view: EnsembleView,
  event: TimedEvent,
): EnsembleView {
  const record = view.failovers.find(({ id, isKept }) => id > (before.lastFailoverId ?? 0) && !isKept);
  const isPoll = event.type === 'statusPolled' || event.type === 'statusUnavailable';
  if (!isPoll && record === undefined && before.changes === view.changes) return view;

  const nowMs = event.wallMs;
  const known = view.clients ?? EMPTY;
  const members = view.members.filter(({ server }) => server !== null);
  const absent = members.filter((member) => isAbsent(member, nowMs));
  const lost = absent.filter(({ id }) => known.serving.includes(id));
  const returned = members.filter(
    (member) => isServing(member) && !isFormerLeader(member) && !known.serving.includes(member.id),
  );
  const counts = members
    .filter(({ clientCounts }) => clientCounts !== undefined)
    .map((member) => (absent.includes(member) ? 0 : clientCountOf(member)));
  const isFirstCount = members.some((member) => isServing(member) && isUncounted(member) && !member.isShared);
  const total = {
    sinceMs: event.type === 'suspended' ? nowMs - event.forMs : nowMs,
    count: isFirstCount ? null : sumOfCounts(counts),
  };

  let history = withChanges(known, { totals: withTotal(known.totals, total) });
  if (lost.length + returned.length > 0) {
    const stayed = known.serving.filter((id) => !lost.some((member) => member.id === id));
    const observation = history.observation && { ...history.observation, changedMs: nowMs };
    history = { ...history, serving: [...stayed, ...returned.map(({ id }) => id)], observation };
  }
  const startsMs = lost.map(({ condition }) => condition.sinceMs ?? nowMs);
  if (record !== undefined && record.cause.kind !== 'started')
    startsMs.push(record.startBoundsMs?.min ?? record.startedMs);
  if (startsMs.length > 0) {
    const isPartlyCounted =
      mayLackMembers({ ...view, members }) ||
      members.some((member) => isUncounted(member) && !absent.includes(member));
    history = withOutage(history, {
      sinceMs: Math.min(...startsMs),
      noticedMs: nowMs,
      lost,
      isPartlyCounted,
    });
  }
  history = withVerdict(history, members, nowMs);
  return history === known ? view : { ...view, clients: history };
}

function isServing(member: MemberView): boolean {
  return servesClients(member) && member.condition.state !== 'silent';
}

/** Whether a member has closed its connections, or has been silent for long enough to get an event. */
function isAbsent(member: MemberView, nowMs: number): boolean {
  const { state, sinceMs } = member.condition;
  return hasNoClients(member) || (state === 'silent' && nowMs - (sinceMs ?? nowMs) >= LATE_MS);
}

function isUncounted({ clientCounts }: MemberView): boolean {
  return clientCounts === undefined;
}

/** Begins a recovery. If the clients of the previous outage are not back yet, the outage extends that one instead. */
function withOutage(history: ClientHistory, outage: Outage): ClientHistory {
  const { baseline, extendsPrevious } = baselineFor(history, outage);
  if (baseline === null) return history;
  const observation = { baseline, changedMs: outage.noticedMs };
  if (extendsPrevious) return { ...history, observation };

  const { recoveries } = history.observation === undefined ? history : finish(history, outage.sinceMs);
  // The start identifies a recovery, so it must differ from the previous one.
  const sinceMs = Math.max(outage.sinceMs, (recoveries.at(-1)?.sinceMs ?? 0) + 1);
  const begun = newRecovery(baseline, sinceMs, outage.noticedMs);
  return { ...history, recoveries: [...recoveries, begun].slice(-RECOVERIES_KEPT), observation };
}

function newRecovery(baseline: ClientBaseline, sinceMs: number, nowMs: number): ClientRecovery {
  return {
    sinceMs,
    members: [],
    verdict: 'counting',
    before: withRecent(baseline.steady, baseline),
    after: null,
    fluctuation: baseline.fluctuation,
    transient: 0,
    unconfirmed: 0,
    hasSilentMember: false,
    backMs: null,
    asOfMs: nowMs,
    isFinal: false,
  };
}

function withVerdict(history: ClientHistory, members: readonly MemberView[], nowMs: number): ClientHistory {
  const { observation, recoveries } = history;
  const last = recoveries.at(-1);
  if (observation === undefined || last === undefined) return history;
  const { baseline, changedMs } = observation;
  const mute = members.filter((member) => isMute(member.condition.state) && isAbsent(member, nowMs));
  const lost = mute.filter(({ condition }) => (condition.sinceMs ?? 0) >= baseline.atMs);
  const added = lost.map(({ name }) => name).filter((name) => !last.members.includes(name));
  const named = added.length === 0 ? last : { ...last, members: [...last.members, ...added] };
  // Clients cannot return before a member serves, however long that takes.
  if (members.every(hasNoClients) && named.verdict !== 'unknown')
    return withRecovery(history, withChanges(named, { verdict: 'counting', after: 0, unconfirmed: 0 }));
  if (!members.some(isServing)) return withRecovery(history, named);

  const endMs = changedMs + OBSERVED_MS;
  const blindMs = blindSinceMs(history, endMs, nowMs);
  if (blindMs !== null && blindMs > changedMs) return finish(history, blindMs);
  const totals = completeTotals(history.totals, nowMs);
  const hasSilentMember = mute.some(({ condition }) => stateName(condition) === 'silent');
  const ofLostMembers = members
    .filter(({ name }) => named.members.includes(name))
    .map(({ clientCounts = [] }) => clientCounts);
  const comparison = compareClients(last, { totals, baseline, changedMs, nowMs, ofLostMembers });
  const compared = comparison === null ? named : withChanges(named, { ...comparison, hasSilentMember });
  const next = withRecovery(history, compared === named ? named : { ...compared, asOfMs: nowMs });
  // New connections get the time to prove that they last.
  const isPending = ['counting', 'more'].includes(compared.verdict) || compared.unconfirmed > 0;
  return nowMs >= endMs + (isPending ? MINUTE_MS : 0) ? finish(next, nowMs) : next;
}

/** Returns since when the total had been unknown at `atMs`, as in a sleep; null if it was known, or `atMs` is ahead. */
function blindSinceMs({ totals }: ClientHistory, atMs: number, nowMs: number): number | null {
  const total = nowMs < atMs ? undefined : totals.findLast(({ sinceMs }) => sinceMs <= atMs);
  return total?.count === null ? total.sinceMs : null;
}

function finish(history: ClientHistory, asOfMs: number): ClientHistory {
  const last = history.recoveries.at(-1);
  if (last === undefined) return history;
  return { ...withRecovery(history, { ...last, asOfMs, isFinal: true }), observation: undefined };
}

function withRecovery(history: ClientHistory, recovery: ClientRecovery): ClientHistory {
  if (recovery === history.recoveries.at(-1)) return history;
  return { ...history, recoveries: history.recoveries.with(-1, recovery) };
}

/** Returns the same object if no field changes, so that readers can compare by identity. */
function withChanges<T extends object>(known: T, changes: Partial<T>): T {
  const keys = Object.keys(changes) as (keyof T)[];
  return keys.every((key) => changes[key] === known[key]) ? known : { ...known, ...changes };
}
