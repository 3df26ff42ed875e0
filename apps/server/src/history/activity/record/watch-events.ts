import type { AlertView } from '@vivarium/contract';
import { repeat } from '@vivarium/observe';
import type { SessionEnds } from '../../../source/sessions/session-ends.ts';
import type { SessionSources } from '../../../source/sessions/session-sources.ts';
import type { Status, Transactions } from '../../../source/source.ts';
import type { StreamHub } from '../../../stream/hub.ts';
import type { ClientRegistry } from '../store/client-registry.ts';
import type { EventLog } from '../store/event-log.ts';

/**
 * Minimum time between two zxid entries in the event log, ms. They are written only if the dashboard does not receive
 * transactions from the leader.
 */
const MARK_MS = 30_000;
/** Interval of the timer that checks whether to write the newest zxid to the event log, ms. */
const CHECK_MS = 1_000;

export interface EventSources {
  readonly hub: StreamHub;
  readonly status: Status;
  readonly transactions: Transactions;
  readonly sessions: SessionSources;
  readonly sessionEnds: SessionEnds;
  readonly alerts: { onAlert(listener: (alert: AlertView) => void): () => void };
}

/**
 * Records alerts and client addresses in the event log. If the dashboard does not receive transactions from the
 * leader (the observer tap is off), it also records the newest zxid periodically.
 *
 * @returns a function that stops recording
 */
export function watchEvents(
  { hub, status, transactions, sessions, alerts }: EventSources,
  log: EventLog,
  clients: ClientRegistry,
): () => void {
  const { viewModel } = status;
  const noteOwn = (session: string | null): void => {
    if (session !== null) clients.isOwn(BigInt(session));
  };
  noteOwn(viewModel.view().client.session);
  const ends = [
    hub.follow((changes) => {
      for (const change of changes) if (change.kind === 'client') noteOwn(change.client.session);
    }),
    status.subscribe((event) => {
      if (event.type === 'sessionOpened') clients.note(BigInt(event.session), event.address);
    }),
    alerts.onAlert((alert) => log.add({ kind: 'alert', alert })),
    sessions.listen((connections) => {
      for (const { session, address } of connections) clients.note(session, address);
    }),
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
