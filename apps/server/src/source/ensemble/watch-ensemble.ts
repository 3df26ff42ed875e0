import type { Identity } from '@vivarium/client';
import type { EmbeddedEnsemble } from '@vivarium/host';
import type { Ask, PolledMember } from '@vivarium/observe';
import type { TreeCheck } from '../../storage/state/tree-check.ts';
import type { Hub } from '../../stream/hub.ts';
import { HIDES_NOTHING, type Hides } from '../../tree/masked-tree.ts';
import { preferReplica } from '../../tree/replica-tree.ts';
import { EnsembleClients } from '../connection/ensemble-clients.ts';
import type { AdminPorts } from '../four-letter/admin-server.ts';
import type { LiveSource } from '../source.ts';
import { connectionView, dataSourcesOf } from './connections.ts';
import { connectedBy, DataSourceNews } from './data-source-news.ts';
import { feedFrom } from './embedded-feed.ts';
import { EpochNudge } from './epoch-nudge.ts';
import { FailoverLog } from './failover-log.ts';
import { fillTxnBuckets } from './fill-txn-buckets.ts';
import { LostTreeWatch } from './lost-tree-watch.ts';
import { MemberNews } from './member-news.ts';
import { observeMembers } from './observe-members.ts';
import { idsOf, QuorumObserver, type QuorumObserverOptions } from './quorum-observer.ts';
import { UnobservedLog } from './unobserved-log.ts';
import { EnsembleViewModel } from './view-model.ts';
import { openProvenMembers, watchMembers } from './watch-members.ts';
import { watchTree } from './watch-tree.ts';

/** Interval at which changes of the ensemble's state are sent to open pages, ms. */
const PUBLISH_MS = 50;
/** The tap's lag and the problems of the configuration change without an event. */
const IDLE_PUBLISH_MS = 500;
const NOTHING_WANTED: QuorumObserverOptions = { probe: false, tap: false, directory: '' };

export interface WatchedEnsemble {
  /** The members to poll; at least one. */
  readonly members: readonly PolledMember[];
  /** Factory for all ZooKeeper clients of this ensemble. Default: `EnsembleClients.plain(members)`. */
  readonly clients?: EnsembleClients;
  readonly label: string;
  /** Numbers of voters and observers, shown in the label of the embedded ensemble. */
  readonly embeddedSize?: { readonly voters: number; readonly observers: number };
  readonly pollIntervalMs: number;
  /** HTTP admin ports, used as a fallback for four-letter commands that members refuse. Default: no fallback. */
  readonly adminPorts?: AdminPorts;
  /**
   * Poll interval during an election, ms. Not set for embedded members, which are polled at a constant rate.
   *
   * If it is set, the dashboard also causes fewer log lines on the members. Each regular poll sends only one
   * four-letter command, and each member is also checked with reads over a session, which members do not log.
   */
  readonly busyPollMs?: number;
  /** Time span that one bar of the transaction timeline covers. Default: `pollIntervalMs`. */
  readonly txnBucketMs?: number;
  /** Audit logs of the members, which name the addresses of their clients. Default: none. */
  readonly auditLogs?: readonly string[];
  /** See `Source.serverLogs`. */
  readonly serverLogs?: readonly string[];
  /** See `Source.readsInBackground`. */
  readonly readsInBackground?: boolean;
  /** Whether the canary, a periodic test write that measures latency, is enabled at startup. */
  readonly canary: boolean;
  /** Detects that another ensemble has taken over the servers' addresses. Runs for each new ZooKeeper session. */
  readonly check?: TreeCheck | null;
  /** Whether to treat the members as embedded. Tests may set this flag without passing `ensemble`. */
  readonly embedded: boolean;
  /** The embedded ensemble, if the members run in this process. */
  readonly ensemble?: EmbeddedEnsemble;
  /** Data sources in addition to the status poll. Default: none. */
  readonly quorumObserver?: QuorumObserverOptions;
  /**
   * Whether to also monitor members that a `reconfig` adds. The dashboard then connects to addresses that it reads from
   * the ensemble's configuration. Default: false.
   */
  readonly follows?: boolean;
}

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
  hub: Hub,
  wallMs: () => number,
  ask?: Ask,
  hides: Hides = HIDES_NOTHING,
): Promise<EnsembleWatch> {
  const { pollIntervalMs, ensemble, embedded } = watched;
  const members = [...watched.members];
  const clients = watched.clients ?? EnsembleClients.plain(members);
  const directory = watched.quorumObserver?.directory ?? null;
  const failovers = await FailoverLog.open(directory, wallMs);
  const unobserved = await UnobservedLog.open(directory);
  const proven = await openProvenMembers(watched, clients);
  const viewModel = new EnsembleViewModel(watched, wallMs(), failovers.earlier, unobserved.earlier);
  const observer = observeMembers(watched, members, clients, ask ?? clients.ask, failovers.earlier);
  const news = new MemberNews(hub);
  let identities: readonly Identity[] = [];
  const quorumObserver = new QuorumObserver(watched.quorumObserver ?? NOTHING_WANTED, {
    accept: (event) => observer.accept(event),
    view: () => observer.view,
    identities: () => identities,
    route: clients.route,
    wallMs,
  });
  const connected = connectedBy(watched);
  const sourceNews = new DataSourceNews(hub, connected);
  let due: NodeJS.Timeout | undefined;
  const publish = (): void => {
    due = undefined;
    for (const change of viewModel.changes()) hub.publish(change);
    sourceNews.update(observer.view, quorumObserver.lag);
  };
  observer.subscribe(({ event }, view) => {
    viewModel.update(view);
    failovers.update(view);
    unobserved.update(view);
    news.update(event, view);
    quorumObserver.update(view);
    due ??= setTimeout(publish, PUBLISH_MS).unref();
  });
  const publishing = setInterval(publish, IDLE_PUBLISH_MS);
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
    hides,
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
      identities: () => idsOf(identities),
      canReconfigure: !embedded,
    },
    status: {
      members,
      serverIds,
      membership,
      viewModel,
      hasMemberEvents: embedded,
      isFreeToAsk: embedded,
      mntr: (id) => observer.mntr(id),
      inTurn: (member, word, send) =>
        watched.busyPollMs === undefined ? send(member, word) : observer.inTurn(member.id, word, send),
      dataSources: () => dataSourcesOf(observer.view, connected, quorumObserver.lag),
      connection: () => connectionView(observer.view, connected, quorumObserver, (id) => observer.mntr(id)),
      ownSessions: () => [viewModel.session ?? [], observer.sessions].flat().map(BigInt),
      subscribe: (listener) => observer.subscribe(({ event }) => listener(event)),
      // Events of embedded members are slightly delayed. Publish others on their stream to keep the order.
      report: (event) => (ensemble === undefined ? observer.accept(event) : ensemble.publish(event)),
    },
    async close() {
      clearInterval(publishing);
      clearTimeout(due);
      stopFilling();
      stop();
      nudge.stop();
      await Promise.all([observer.close(), tree.stop(), quorumObserver.close(), failovers.close()]);
      await Promise.all([clients.own.sessions.stop(), unobserved.close(wallMs()), proven.close()]);
      endFeed?.();
    },
  };
}
