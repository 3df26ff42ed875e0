import type { AlertView } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import { repeat } from '@vivarium/observe';
import { putNewest } from '../../../base/put-newest.ts';
import type { End, SessionEnds } from '../../../source/sessions/session-ends.ts';
import type { SessionSources } from '../../../source/sessions/session-sources.ts';
import type { Status, Transactions } from '../../../source/source.ts';
import type { StreamHub } from '../../../stream/hub.ts';
import type { ClientRegistry } from '../store/client-registry.ts';
import type { EventLog } from '../store/event-log.ts';
import { StateLog } from './state-log.ts';

/**
 * Minimum time between two zxid entries in the event log, ms. They are written only if the dashboard does not receive
 * transactions from the leader.
 */
const MARK_MS = 30_000;
/** Interval of the timer that checks whether to write the newest zxid to the event log, ms. */
const CHECK_MS = 1_000;
/** Number of sessions whose last sighting is kept in memory. */
const SEEN_MAX = 100_000;

export interface EventSources {
  readonly hub: StreamHub;
  readonly status: Status;
  readonly transactions: Transactions;
  readonly sessions: SessionSources;
  readonly sessionEnds: SessionEnds;
  readonly alerts: { onAlert(listener: (alert: AlertView) => void): () => void };
}

/**
 * Records leaders, alerts and client addresses in the event log. If the dashboard does not receive transactions from the
 * leader (the observer tap is off), it also records ended sessions and, periodically, the newest zxid.
 *
 * @returns a function that stops recording
 */
export function watchEvents(
  { hub, status, transactions, sessions, sessionEnds, alerts }: EventSources,
  log: EventLog,
  clients: ClientRegistry,
): () => void {
  const { viewModel } = status;
  const noteOwn = (session: string | null): void => {
    if (session !== null) clients.isOwn(BigInt(session));
  };
  noteOwn(viewModel.view().client.session);
  const epochs = new Set(log.events.map((event) => (event.kind === 'leader' ? event.epoch : null)));
  const noteLeader = (): void => {
    const { verdict, members: all } = viewModel.current;
    const leader = verdict.kind === 'led' ? all.find(({ id }) => id === verdict.leader) : undefined;
    if (leader === undefined || leader.epoch === null || epochs.has(leader.epoch)) return;
    epochs.add(leader.epoch);
    log.add({ kind: 'leader', name: leader.name, epoch: leader.epoch });
  };
  noteLeader();
  const states = new StateLog(log);
  states.update(viewModel.current);
  const seenAt = new Map<string, number>();
  const noteSeen = (session: bigint, atMs: number): void => {
    const id = hex64(session);
    if (atMs > (seenAt.get(id) ?? 0)) putNewest(seenAt, id, atMs, SEEN_MAX);
  };
  const logEnd = (kind: 'sessionEnded' | 'sessionCause', session: bigint, how: End): void => {
    const id = hex64(session);
    const timeoutMs = sessionEnds.timeoutOf(session) ?? undefined;
    log.add({ kind, session: id, how, seenAtMs: seenAt.get(id), timeoutMs });
  };
  const ends = [
    () => states.close(),
    hub.follow((changes) => {
      states.update(viewModel.current);
      for (const change of changes) {
        if (change.kind === 'client') noteOwn(change.client.session);
        if (change.kind === 'standing' || change.kind === 'member') noteLeader();
      }
    }),
    status.subscribe((event) => {
      if (event.type === 'sessionOpened') clients.note(BigInt(event.session), event.address);
    }),
    alerts.onAlert((alert) => log.add({ kind: 'alert', alert })),
    sessions.listen((connections, _isWhole, { replies }) => {
      for (const { session, address } of connections) clients.note(session, address);
      for (const { list, atMs } of replies) for (const { session } of list) noteSeen(session, atMs);
    }),
    sessions.onDump((dumps) => {
      for (const { list, atMs } of dumps)
        for (const session of [...list.expiries.keys(), ...list.timeouts.keys()]) noteSeen(session, atMs);
    }),
    // Activity shows `closed` as "disconnected", which is also all that is known of an end without a cause.
    sessionEnds.listen((session, how) => logEnd('sessionEnded', session, how ?? 'closed')),
    sessionEnds.onCause((session, how) => logEnd('sessionCause', session, how)),
  ];
  let marked: { readonly zxid: string; readonly atMs: number } | null = null;
  const stopChecks = repeat(CHECK_MS, () => {
    const zxid = viewModel.txnBuckets(1)[0]?.zxid ?? null;
    if (transactions.history !== null || zxid === null || zxid === marked?.zxid) return;
    if (marked !== null && hub.nowMs - marked.atMs < MARK_MS) return;
    marked = { zxid, atMs: hub.nowMs };
    log.add({ kind: 'zxid', zxid: Number(zxid) });
  });
  return () => {
    stopChecks();
    for (const end of ends) end();
  };
}
