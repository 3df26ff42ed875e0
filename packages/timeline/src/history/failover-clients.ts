import type { ClientRecovery } from '../model/client-recovery.ts';
import { type ClientCount, clientCountOf, type RecordedClients } from '../model/clients.ts';
import type { EnsembleView, MemberView } from '../model/ensemble-view.ts';
import type { FailoverRecord } from '../model/failover.ts';
import { withCount } from './client-counts.ts';
import { changesOf } from './state-changes.ts';

/** Copies into each record its client totals before and after, and each member's counts. */
export function withClients(view: EnsembleView): readonly FailoverRecord[] {
  const { failovers: records, clients: history } = view;
  if (history === undefined || history.recoveries.length === 0) return records;
  const next = records.map((record, at) => {
    if (record.isKept) return record;
    const known = record.id > (view.lastFailoverId ?? 0) ? clientsBefore(record, view) : record.clients;
    if (known?.recovery === undefined || known.recovery.isFinal) return record;
    const { sinceMs } = known.recovery;
    const recovery = history.recoveries.find((each) => each.sinceMs === sinceMs) ?? known.recovery;
    let clients = recovery === known.recovery ? known : { ...known, recovery };
    const isNews = isRecovering(known.recovery, recovery) || known.recovery.verdict !== recovery.verdict;
    const isLast = at === records.length - 1;
    const needsCounts = isNews || record.state === 'running' || isOutdated(known, view, recovery.fluctuation);
    // Current counts say nothing about an outage that another one has followed.
    if (isLast && needsCounts) clients = withCounts(clients, record, view);
    return clients === record.clients ? record : { ...record, clients };
  });
  return next.every((each, at) => each === records[at]) ? records : next;
}

/** Whether the total has risen from below its level before the outage. */
function isRecovering({ before, after }: ClientRecovery, next: ClientRecovery): boolean {
  return (after ?? -1) < Math.min(before, next.after ?? -1);
}

/** Whether the recorded counts no longer show the present level. Noise alone does not rewrite a record. */
function isOutdated({ counts }: RecordedClients, view: EnsembleView, fluctuation: number): boolean {
  const changes = serversOf(view).map((member) => {
    const recorded = counts[member.id]?.at(-1);
    return recorded === undefined ? 0 : (clientCountOf(member) ?? 0) - (recorded.count ?? 0);
  });
  return Math.abs(sumOf(changes)) > fluctuation;
}

function serversOf({ members }: EnsembleView): MemberView[] {
  return members.filter(({ server }) => server !== null);
}

function clientsBefore({ cause }: FailoverRecord, view: EnsembleView): RecordedClients | undefined {
  const sinceMs = view.clients?.observation?.calmMs;
  if (sinceMs === undefined || cause.kind === 'started' || cause.kind === 'beforeStart') return undefined;
  const members = serversOf(view);
  const counts = members.map(
    ({ clientCounts = [] }) => clientCounts.findLast((each) => each.sinceMs <= sinceMs)?.count ?? null,
  );
  return {
    recovery: view.clients?.recoveries.at(-1),
    counts: Object.fromEntries(members.map(({ id }, at) => [id, [{ sinceMs, count: counts[at] ?? null }]])),
  };
}

function withCounts(known: RecordedClients, record: FailoverRecord, view: EnsembleView): RecordedClients {
  const members = serversOf(view);
  const counts = Object.fromEntries(
    members.map((member) => [member.id, extended(known.counts[member.id] ?? [], member)]),
  );
  if (members.every(({ id }) => counts[id]?.at(-1) === known.counts[id]?.at(-1))) return known;
  const laterChanges = record.state === 'ended' ? changesAfter(record, view) : {};
  return { ...known, counts: { ...known.counts, ...counts }, laterChanges };
}

function changesAfter({ lanes, startedMs }: FailoverRecord, view: EnsembleView) {
  const later = lanes.map(({ member, bands }) => {
    const lastMs = Math.ceil(startedMs + (bands.at(-1)?.fromTMs ?? 0));
    return [member, changesOf(view, member).filter(({ sinceMs }) => sinceMs > lastMs)] as const;
  });
  return Object.fromEntries(later);
}

function extended(known: readonly ClientCount[], { clientCounts = [] }: MemberView): readonly ClientCount[] {
  const last = known.at(-1);
  if (last === undefined) return known;
  const unseen = clientCounts.slice(clientCounts.indexOf(last) + 1);
  return unseen
    .filter(({ sinceMs }) => sinceMs >= last.sinceMs)
    .reduce<readonly ClientCount[]>(withCount, known);
}

function sumOf(counts: readonly (number | null)[]): number {
  return counts.reduce<number>((sum, count) => sum + (count ?? 0), 0);
}
