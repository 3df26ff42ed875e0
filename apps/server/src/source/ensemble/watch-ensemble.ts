import type { Identity } from '@vivarium/client';
import type { Ask } from '@vivarium/observe';
import { repeat } from '@vivarium/observe';
import type { EarlierRecords } from '@vivarium/timeline';
import type { StreamHub } from '../../stream/hub.ts';
import { MASKS_NOTHING, type MaskPredicate } from '../../tree/masked-tree.ts';
import { preferReplica } from '../../tree/replica-tree.ts';
import { EnsembleClients } from '../connection/ensemble-clients.ts';
import { storeOwnSessions } from '../connection/own-sessions-file.ts';
import type { LiveSource } from '../source.ts';
import { FailoverLog } from './past/failover-log.ts';
import { UnobservedLog } from './past/unobserved-log.ts';
import { idsOf, QuorumObserver, type QuorumObserverOptions } from './quorum/quorum-observer.ts';
import type { WatchedEnsemble } from './settings/watched-ensemble.ts';
import { feedFrom } from './status/embedded-feed.ts';
import { EpochNudge } from './status/epoch-nudge.ts';
import { observeMembers } from './status/status-poll.ts';
import { LostTreeWatch } from './tree/lost-tree-watch.ts';
import { watchTree } from './tree/watch-tree.ts';
import { connectionView, dataSourcesOf } from './views/connection-view.ts';
import { connectedBy, DataSourcePublisher } from './views/data-source-publisher.ts';
import { fillTxnBuckets } from './views/fill-txn-buckets.ts';
import { MemberEventPublisher } from './views/member-event-publisher.ts';
import { EnsembleViewModel } from './views/view-model.ts';
import { openProvenMembers, watchMembers } from './watch-members.ts';

/** Interval at which changes of the ensemble's state are sent to open pages, ms. */
const PUBLISH_MS = 50;
/** The tap's lag and the problems of the configuration change without an event. */
const IDLE_PUBLISH_MS = 500;
const NOTHING_WANTED: QuorumObserverOptions = { probe: false, tap: false, directory: '' };

export interface EnsembleWatch extends Pick<LiveSource, 'tree' | 'znodes' | 'status' | 'writer'> {
  readonly transactions: QuorumObserver;
  close(): Promise<void>;
}

/**
 * Observes an ensemble by polling its members' status and through a ZooKeeper client. Embedded members also report
 * their events directly.
 */
export async function watchEnsemble(
  watched: WatchedEnsemble,
  hub: StreamHub,
  wallMs: () => number,
  ask?: Ask,
  isMasked: MaskPredicate = MASKS_NOTHING,
  logged: EarlierRecords = {},
): Promise<EnsembleWatch> {
  const { pollIntervalMs, ensemble, embedded, readsAfter } = watched;
  const members = [...watched.members];
  const clients = watched.clients ?? EnsembleClients.plain(members);
  const directory = watched.quorumObserver?.directory ?? null;
  const failovers = await FailoverLog.open(directory, wallMs);
  const unobserved = await UnobservedLog.open(directory);
  const stopStoringSessions = await storeOwnSessions(clients.own.sessions, directory);
  const proven = await openProvenMembers(watched, clients);
  const earlier = failovers.restore(logged);
  const viewModel = new EnsembleViewModel(watched, wallMs(), earlier, unobserved.earlier);
  const observer = observeMembers(watched, members, clients, ask ?? clients.ask, earlier);
  const memberEvents = new MemberEventPublisher(hub);
  let identities: readonly Identity[] = [];
  const quorumObserver = new QuorumObserver(watched.quorumObserver ?? NOTHING_WANTED, {
    accept: (event) => observer.accept(event),
    view: () => observer.view,
    identities: () => identities,
    route: clients.route,
    readsAfter,
    wallMs,
  });
  const connected = connectedBy(watched);
  const sourcePublisher = new DataSourcePublisher(hub, connected);
  let due: NodeJS.Timeout | undefined;
  const publish = (): void => {
    due = undefined;
    for (const change of viewModel.changes()) hub.publish(change);
    sourcePublisher.update(observer.view, quorumObserver.lag);
  };
  observer.subscribe((_entry, view) => {
    viewModel.update(view);
    failovers.update(view);
    unobserved.update(view);
    memberEvents.update(view);
    quorumObserver.update(view);
    due ??= setTimeout(publish, PUBLISH_MS).unref();
  });
  const stopPublishing = repeat(IDLE_PUBLISH_MS, publish);
  const stopFilling = fillTxnBuckets(
    hub,
    viewModel,
    quorumObserver,
    watched.txnBucketMs ?? pollIntervalMs,
    wallMs,
  );
  const endFeed =
    ensemble === undefined ? null : feedFrom(ensemble, hub, wallMs, (event) => observer.accept(event));
  const lostTree = new LostTreeWatch(observer, watched.check ?? null, () => {
    quorumObserver.distrustReplica();
    tree.replaceSession();
  });
  const nudge = new EpochNudge(clients, () => observer.view);
  const tree = watchTree(clients, viewModel, hub, wallMs, {
    replica: () => quorumObserver.replica(),
    lastKnown: () => quorumObserver.lastKnown(),
    isMasked,
    readsAfter,
    isOneShot: watched.isOneShot,
    onState: (state, client) => {
      proven.session = client;
      lostTree.update(state, client);
      nudge.update(state);
    },
    onIdentities: (ids) => {
      identities = ids;
    },
    onLost: () => observer.hurry(),
  });
  const { membership, serverIds, stop } = watchMembers(watched, {
    members,
    clients,
    client: tree.client,
    proven,
    observer,
    quorumObserver,
    viewModel,
    hub,
  });
  return {
    tree: preferReplica(() => quorumObserver.replica(), tree.ensembleTree),
    znodes: tree.reader,
    transactions: quorumObserver,
    writer: {
      client: tree.client,
      clients,
      tree: tree.ensembleTree,
      onSize: tree.onSize,
      identities: () => idsOf(identities),
      canReconfigure: !embedded,
    },
    status: {
      members,
      serverIds,
      membership,
      viewModel,
      hasMemberEvents: embedded,
      isCheapToQuery: embedded,
      mntr: (id) => observer.mntr(id),
      connectionError: (member) => observer.connectionError(member),
      inTurn: (member, word, send) =>
        watched.busyPollMs === undefined ? send(member, word) : observer.inTurn(member.id, word, send),
      dataSources: () => dataSourcesOf(observer.view, connected, quorumObserver.lag),
      connection: () =>
        connectionView(observer.view, { ...connected, label: viewModel.label }, quorumObserver, (id) =>
          observer.mntr(id),
        ),
      ownSessions: () => [viewModel.session ?? [], observer.sessions].flat().map(BigInt),
      subscribe: (listener) => observer.subscribe(({ event }) => listener(event)),
      pollOnce: () => observer.pollOnce(),
      checkClock: () => observer.checkClock(),
      // Events of embedded members are slightly delayed. Publish others on their stream to keep the order.
      report: (event) => (ensemble === undefined ? observer.accept(event) : ensemble.publish(event)),
    },
    async close() {
      stopPublishing();
      clearTimeout(due);
      stopFilling();
      stop();
      nudge.stop();
      await Promise.all([observer.close(), tree.stop(), quorumObserver.close(), failovers.close()]);
      await Promise.all([clients.own.sessions.stop(), unobserved.close(wallMs()), proven.close()]);
      await stopStoringSessions();
      endFeed?.();
    },
  };
}
