import { hex64 } from '@vivarium/jute';
import type { ActivityDeps } from '../../main/record-ports.ts';
import type { ClientRegistry } from './client-registry.ts';
import type { EventLog } from './event-log.ts';

/**
 * Minimum time between two zxid entries in the event log, ms. They are written only if the dashboard does not receive
 * transactions from the leader.
 */
const MARK_MS = 30_000;
/** Interval of the timer that checks whether to write the newest zxid to the event log, ms. */
const LOOK_MS = 1_000;

export interface EventDeps extends Pick<ActivityDeps, 'watch' | 'members' | 'sources' | 'onAlert'> {
  readonly log: EventLog;
  readonly clients: ClientRegistry;
}

/**
 * Records member events and client addresses in the event log. If the dashboard does not receive transactions from the
 * leader (the observer tap is off), it also records ended sessions and, periodically, the newest zxid.
 *
 * @returns a function that stops recording
 */
export function watchEvents({ watch, members, sources, onAlert, log, clients }: EventDeps): () => void {
  const { hub, viewModel, quorumObserver } = watch;
  const gone = new GoneSessions();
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
  const ends = [
    hub.follow((changes) => {
      for (const change of changes ?? []) {
        if (change.kind === 'client') noteOwn(change.client.session);
        if (change.kind === 'standing' || change.kind === 'member') noteLeader();
      }
    }),
    members.listen((facts, atMs, failover) =>
      log.add({ kind: 'notice', facts, ...(failover === null ? {} : { failover }) }, atMs),
    ),
    watch.subscribe((event) => {
      if (event.type === 'sessionOpened') clients.note(BigInt(event.session), event.address);
      // If the dashboard receives transactions from the leader, its transaction index already has the closed session.
      if (event.type === 'sessionClosed' && quorumObserver.history === null)
        log.add({ kind: 'sessionEnded', session: event.session, how: event.cause });
    }),
    onAlert((alert) => log.add({ kind: 'alert', alert })),
    sources.listen((connections, isWhole) => {
      for (const { session, address } of connections) clients.note(session, address);
      if (viewModel.view().embedded || quorumObserver.history !== null || !isWhole) return;
      for (const session of gone.look(connections))
        log.add({ kind: 'sessionEnded', session: hex64(session), how: 'closed' });
    }),
  ];
  let marked: { readonly zxid: string; readonly atMs: number } | null = null;
  const timer = setInterval(() => {
    const zxid = viewModel.txnBuckets(1)[0]?.zxid ?? null;
    if (quorumObserver.history !== null || zxid === null || zxid === marked?.zxid) return;
    if (marked !== null && hub.nowMs - marked.atMs < MARK_MS) return;
    marked = { zxid, atMs: hub.nowMs };
    log.add({ kind: 'zxid', zxid: Number(zxid) });
  }, LOOK_MS);
  return () => {
    clearInterval(timer);
    for (const end of ends) end();
  };
}

/** Detects ended sessions. A session must be missing from two polls in a row, because clients move between members. */
class GoneSessions {
  /** Maps each known session id to whether it was missing from the last poll. */
  #known = new Map<bigint, boolean>();

  look(connections: readonly { readonly session: bigint }[]): bigint[] {
    const listed = new Set(connections.map(({ session }) => session));
    const gone = [...this.#known].flatMap(([id, isMissing]) => (isMissing && !listed.has(id) ? [id] : []));
    const waiting = [...this.#known.keys()].filter((id) => !listed.has(id) && !gone.includes(id));
    this.#known = new Map([
      ...[...listed].map((id) => [id, false] as const),
      ...waiting.map((id) => [id, true] as const),
    ]);
    return gone;
  }
}
