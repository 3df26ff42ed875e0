import type { Identity, ZooKeeper } from '@vivarium/client';
import type { ConnectionView, FailoverView, StandingView } from '@vivarium/contract';
import type { EmbeddedEnsemble } from '@vivarium/host';
import { type Ask, askFourLetterWord, Canary, type PolledMember } from '@vivarium/observe';
import type { EnsembleView, TimelineEvent } from '@vivarium/timeline';
import type { TreeCheck } from '../../storage/state/tree-check.ts';
import { Hub } from '../../stream/hub.ts';
import type { ReplicaSource } from '../../tree/replica.ts';
import { preferReplica } from '../../tree/replica-tree.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { ZnodeReader } from '../../tree/znode-reader.ts';
import { EnsembleClients } from '../connection/ensemble-clients.ts';
import type { AdminPorts } from '../four-letter/admin-server.ts';
import { connectionView, dataSourcesOf } from './connections.ts';
import { connectedBy, DataSourceNews } from './data-source-news.ts';
import { feedFrom } from './embedded-feed.ts';
import { FailoverLog } from './failover-log.ts';
import { fillTxnBuckets } from './fill-txn-buckets.ts';
import { MemberNews } from './member-news.ts';
import { addressOf, observeMembers } from './observe-members.ts';
import { QuorumObserver, type QuorumObserverOptions } from './quorum-observer.ts';
import { ServerIds } from './server-ids.ts';
import { watchSetUp } from './set-up-watch.ts';
import { startQuorumObserver } from './start-quorum-observer.ts';
import { EnsembleViewModel } from './view-model.ts';
import { watchTree } from './watch-tree.ts';

/** Interval at which changes of the ensemble's state are sent to open pages, ms. */
const TELL_MS = 50;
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

/** An observed ensemble. Provides the state that pages show, and the ZooKeeper client through which they write. */
export interface EnsembleWatch {
  /** The polled members, with the ids that the page uses for them. Updated in place when server ids become known. */
  readonly members: readonly PolledMember[];
  /** Returns the local replica of the tree. Returns null if it is missing or outdated; reads then use `client`. */
  readonly replica: ReplicaSource;
  readonly quorumObserver: QuorumObserver;
  readonly auditLogs: readonly string[];
  readonly connection: () => Promise<ConnectionView>;
  readonly clients: EnsembleClients;
  readonly serverIds: ServerIds;
  readonly hub: Hub;
  readonly viewModel: EnsembleViewModel;
  /** Reads from the replica while it is fresh, otherwise from the ensemble. */
  readonly tree: TreeReader;
  /** Always reads from the ensemble: for writes, and after a watch event, which the replica may not have yet. */
  readonly ensembleTree: TreeReader;
  readonly reader: ZnodeReader;
  /** Returns the ZooKeeper client. Throws CONNECTIONLOSS if it is not connected, so that pages do not have to wait. */
  readonly client: () => ZooKeeper;
  /** Ids ("0x…") of the sessions kept open to each member in order to notice immediately when the member stops. */
  readonly linkSessions: () => readonly string[];
  readonly failover: (id: number) => FailoverView | null;
  readonly switchCanary: (enabled: boolean) => Promise<StandingView>;
  /**
   * Sets the permission check that runs before each periodic test write (the canary). No test write is sent before this
   * call. If the canary is enabled, this call starts it.
   */
  readonly guardCanary: (permit: () => Promise<boolean>) => void;
  /** Calls `listener` for each event from any data source. Returns a function that unsubscribes. */
  readonly subscribe: (listener: (event: TimelineEvent) => void) => () => void;
  /** Adds a member event that other code has observed, for example `watchKeepers`. */
  readonly accept: (event: TimelineEvent) => void;
  close(): Promise<void>;
}

/**
 * Observes an ensemble by polling its members' status and through a ZooKeeper client. Embedded members also report
 * their events directly.
 */
export async function watchEnsemble(
  watched: WatchedEnsemble,
  wallMs: () => number,
  ask: Ask = askFourLetterWord,
): Promise<EnsembleWatch> {
  const { pollIntervalMs, ensemble } = watched;
  const members = [...watched.members];
  const clients = watched.clients ?? EnsembleClients.plain(members);
  const kept = await FailoverLog.open(watched.quorumObserver?.directory ?? null, wallMs);
  const viewModel = new EnsembleViewModel(watched, wallMs(), kept.earlier);
  const hub = new Hub(viewModel, wallMs);
  const observer = observeMembers(watched, members, clients, ask, kept.earlier);
  let permitCanary = async (): Promise<boolean> => false;
  const canary = new Canary({
    permit: () => permitCanary(),
    candidates: () =>
      byLikelihood(
        observer.view,
        members.filter((member) => clients.reaches(member)),
      ),
    open: (candidate, options) => clients.openAt(candidate, options),
    // Embedded members' events are slightly delayed. Publish the canary's events on their stream to keep the order.
    onEvent: (event) => (ensemble === undefined ? observer.accept(event) : ensemble.publish(event)),
  });
  const news = new MemberNews(hub);
  let identities: readonly Identity[] = [];
  const quorumObserver = new QuorumObserver(watched.quorumObserver ?? NOTHING_WANTED, {
    accept: (event) => observer.accept(event),
    view: () => observer.view,
    identities: () => identities,
    wallMs,
  });
  const connected = connectedBy(watched);
  const means = new DataSourceNews(hub, connected);
  hub.seenBy(() => dataSourcesOf(observer.view, connected));
  const tell = (): void => {
    for (const change of viewModel.changes()) hub.publish(change);
    means.look(observer.view);
  };
  let wasLed = false;
  observer.subscribe(({ event }, view) => {
    viewModel.take(view);
    kept.update(view);
    news.look(event, view);
    quorumObserver.look(view);
    const isFailingOver = view.gap !== null || view.failovers.at(-1)?.state === 'running';
    if (isFailingOver) observer.hurry();
    canary.hurry(isFailingOver);
    const isLed = view.verdict.kind === 'led';
    if (isLed && !wasLed) canary.nudge();
    wasLed = isLed;
  });
  const telling = setInterval(tell, TELL_MS);
  const stopFilling = fillTxnBuckets(
    hub,
    viewModel,
    quorumObserver,
    watched.txnBucketMs ?? pollIntervalMs,
    wallMs,
  );
  const endFeed =
    ensemble === undefined ? null : feedFrom(ensemble, hub, wallMs, (event) => observer.accept(event));
  const tree = watchTree(clients, viewModel, hub, wallMs, {
    replica: () => quorumObserver.replica(),
    lastKnown: () => quorumObserver.lastKnown(),
    onState: (state, client) => watched.check?.take(state, client),
    onIdentities: (ids) => {
      identities = ids;
    },
    onLost: () => observer.hurry(),
  });
  // Members of this process report configuration problems themselves.
  const endSetUp =
    ensemble === undefined
      ? watchSetUp({ members, client: tree.client, onReasons: (reasons) => viewModel.derive(reasons) })
      : null;
  observer.start();
  const serverIds = new ServerIds(clients);
  const endSearch = startQuorumObserver(watched, {
    quorumObserver,
    client: tree.client,
    serverIds,
    observer,
    members,
    hub,
  });
  return {
    members,
    replica: () => quorumObserver.replica(),
    quorumObserver,
    auditLogs: watched.auditLogs ?? [],
    clients,
    serverIds,
    connection: () => connectionView(observer.view, connected, quorumObserver, (id) => observer.mntr(id)),
    hub,
    viewModel,
    tree: preferReplica(() => quorumObserver.replica(), tree.ensembleTree),
    ensembleTree: tree.ensembleTree,
    reader: tree.reader,
    client: tree.client,
    linkSessions: () => observer.sessions,
    failover: (id) => viewModel.failover(id),
    subscribe: (listener) => observer.subscribe(({ event }) => listener(event)),
    accept: (event) => observer.accept(event),
    async switchCanary(enabled) {
      if (enabled) await canary.start();
      else await canary.stop();
      return viewModel.standing();
    },
    guardCanary(permit) {
      permitCanary = permit;
      if (watched.canary) void canary.start();
    },
    async close() {
      clearInterval(telling);
      stopFilling();
      endSearch();
      endSetUp?.();
      const observed = observer.close();
      hub.close();
      await Promise.all([observed, canary.stop(), tree.stop(), quorumObserver.close(), kept.close()]);
      endFeed?.();
    },
  };
}

/**
 * Returns the members' addresses in the order in which to try them for the periodic test write. The leader is first,
 * because it acknowledges writes soonest. Voters that answer are next, then all other members.
 */
function byLikelihood(view: EnsembleView, members: readonly PolledMember[]): string[] {
  const rank = ({ id }: PolledMember): number => {
    const member = view.members.find((each) => each.id === id);
    if (view.verdict.kind === 'led' && view.verdict.leader === id) return 0;
    if (member === undefined || member.role === 'observer') return 2;
    return member.failure === null ? 1 : 3;
  };
  return [...members].sort((a, b) => rank(a) - rank(b)).map(({ host, port }) => addressOf(host, port));
}
