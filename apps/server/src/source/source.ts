import type { ZooKeeper } from '@vivarium/client';
import type { Capability, ConnectionView, DataSourceView } from '@vivarium/contract';
import type { EmbeddedEnsemble } from '@vivarium/host';
import type { Answer, Ask, HistoryReader, PastTree, PolledMember } from '@vivarium/observe';
import type { TimelineEvent } from '@vivarium/timeline';
import type { SizeListener } from '../tree/noting-tree.ts';
import type { TreeReader } from '../tree/tree-reader.ts';
import type { ZnodeReader } from '../tree/znode-reader.ts';
import type { EnsembleClients } from './connection/ensemble-clients.ts';
import type { MembershipTracker } from './ensemble/members/membership.ts';
import type { ServerIds } from './ensemble/members/server-ids.ts';
import type { QuorumObserver } from './ensemble/quorum/quorum-observer.ts';
import type { EnsembleViewModel } from './ensemble/views/view-model.ts';
import type { SessionSources } from './sessions/session-sources.ts';

/**
 * A tree of znodes that pages can show, and what else is known or possible where it comes from. Services ask for the
 * capability that they need, never for the kind of source.
 */
export interface Source {
  /** On a running ensemble, reads from the replica while it is fresh, otherwise from the members. */
  readonly tree: TreeReader;
  /** Reads znodes in the form that pages get. */
  readonly znodes: ZnodeReader;
  /** Present if the tree never changes and is held in memory. */
  readonly snapshot?: Pick<PastTree, 'reader' | 'counts' | 'timeMs'>;
  readonly status?: Status;
  readonly transactions?: Transactions;
  readonly sessions?: SessionSources;
  readonly writer?: Writer;
  /** Log files of the members, each as `FILE` or `HOST:PORT=FILE`. */
  readonly serverLogs?: readonly string[];
  /** If false, the tree is read only while somebody waits for the result. Default: true. */
  readonly readsInBackground?: boolean;
  /** Kills, pauses and cuts off members. */
  readonly controls?: EmbeddedEnsemble;
  /** Closes a session at the member with this client port. Resolves to false if the member does not know it. */
  readonly closeSession?: (port: number, session: bigint) => Promise<boolean>;
  /** Present if the tree is for experiments: the demo may connect, and writes need no review by default. */
  readonly sandbox?: { readonly connectString: string };
}

/** A running ensemble. */
export type LiveSource = Source & Required<Pick<Source, 'status' | 'transactions' | 'sessions' | 'writer'>>;

/** A tree at one moment. */
export type SnapshotSource = Source & Required<Pick<Source, 'snapshot'>>;

/** The state of the members. */
export interface Status {
  /** The polled members, with the ids that the page uses for them. Updated in place when server ids become known. */
  readonly members: readonly PolledMember[];
  readonly serverIds: ServerIds;
  readonly membership: Pick<MembershipTracker, 'offer' | 'tryPorts' | 'refresh' | 'settled'>;
  readonly viewModel: EnsembleViewModel;
  /** Whether members report their own events, such as opened and closed sessions. */
  readonly hasMemberEvents: boolean;
  /** False if requests are costly, for example because members log each four-letter command. */
  readonly isCheapToQuery: boolean;
  /** Returns a member's last answer to the poll's `mntr`; null before the first. */
  mntr(id: number): Answer | null;
  /** See `EnsembleObserver.connectionError`. */
  connectionError(member: PolledMember): string | null;
  /** Sends a command with `ask` in place of a poll, so that the member's log gets no additional line. */
  inTurn(member: PolledMember, word: string, ask: Ask): Promise<Answer>;
  dataSources(): DataSourceView[];
  connection(): Promise<ConnectionView>;
  /** Returns the dashboard's own session ids: the one for reads and writes, and those that monitor the members. */
  ownSessions(): bigint[];
  /** Calls `listener` for each event from any data source. Returns a function that unsubscribes. */
  subscribe(listener: (event: TimelineEvent) => void): () => void;
  /** See `EnsembleObserver.pollOnce`. */
  pollOnce(): void;
  /** See `EnsembleObserver.checkClock`. */
  checkClock(): void;
  /** Adds an event that other code has observed. */
  report(event: TimelineEvent): void;
}

/** The committed transactions, and the replica of the tree that they keep up to date. Null values mean "no tap". */
export type Transactions = Pick<
  QuorumObserver,
  | 'listen'
  | 'history'
  | 'replica'
  | 'reader'
  | 'tree'
  | 'counts'
  | 'epoch'
  | 'lag'
  | 'lastKnown'
  | 'maxBufferBytes'
  | 'wantsTap'
>;

/** The last known tree and the history that leads to it. A source of files has them without any live transactions. */
export interface RecordedHistory extends Pick<Transactions, 'tree' | 'reader'> {
  readonly history: HistoryReader | null;
}

/** The dashboard's own connection to the ensemble. */
export interface Writer {
  /** Returns the ZooKeeper client. Throws CONNECTIONLOSS if it is not connected, so that pages do not have to wait. */
  readonly client: () => ZooKeeper;
  /** Always reads from the members: for writes, and after a watch event, which the replica may not have yet. */
  readonly tree: TreeReader;
  /** Reports the size of each znode that is read from the members. */
  readonly onSize: (listener: SizeListener) => void;
  /** Opens further sessions. */
  readonly clients: EnsembleClients;
  /** Returns the ids under which ACLs name this connection, except digests. */
  readonly identities: () => readonly { readonly scheme: string; readonly id: string }[];
  /** Whether the members accept a `reconfig` from the page. */
  readonly canReconfigure: boolean;
}

/** Returns the capabilities that pages ask for. */
export function capabilitiesOf({ status, writer, controls, closeSession, sandbox }: Source): Capability[] {
  const has: Record<Capability, boolean> = {
    controls: controls !== undefined,
    reconfig: writer?.canReconfigure === true,
    closeSessions: closeSession !== undefined,
    sandbox: sandbox !== undefined,
    memberEvents: status?.hasMemberEvents === true,
    freeQueries: status?.isCheapToQuery === true,
  };
  return (Object.keys(has) as Capability[]).filter((each) => has[each]);
}
