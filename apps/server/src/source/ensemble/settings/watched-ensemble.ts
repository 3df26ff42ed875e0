import type { EmbeddedEnsemble } from '@vivarium/host';
import type { PolledMember } from '@vivarium/observe';
import type { TreeCheck } from '../../../storage/state/tree-check.ts';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';
import type { AdminPorts } from '../../four-letter/admin-server.ts';
import type { QuorumObserverOptions } from '../quorum/quorum-observer.ts';

/** The settings with which an ensemble is observed. */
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
  readonly adminPorts?: AdminPorts | undefined;
  /**
   * Poll interval during an election, ms. Not set for embedded members, which are polled at a constant rate.
   *
   * If it is set, the dashboard also causes fewer log lines on the members. Each regular poll sends only one
   * four-letter command, and each member is also checked with reads over a session, which members do not log.
   */
  readonly busyPollMs?: number | undefined;
  /** Time span that one bar of the transaction timeline covers. Default: `pollIntervalMs`. */
  readonly txnBucketMs?: number;
  /** Audit logs of the members, which name the addresses of their clients. Default: none. */
  readonly auditLogs?: readonly string[];
  /** See `Source.serverLogs`. */
  readonly serverLogs?: readonly string[];
  /** See `Source.readsInBackground`. */
  readonly readsInBackground?: boolean;
  /** Set if no page shows the tree, so that the servers need not report each of its changes. */
  readonly isOneShot?: boolean;
  /** If set, the dashboard's session and the observer tap connect only after it resolves. Members are polled at once. */
  readonly readsAfter?: Promise<void> | undefined;
  /** Whether the canary, a periodic test write that measures write outages, is enabled at startup. */
  readonly canary: boolean;
  /** Detects that another ensemble has taken over the servers' addresses. Runs for each new ZooKeeper session. */
  readonly check?: TreeCheck | null;
  /** Whether to treat the members as embedded. Tests may set this flag without passing `ensemble`. */
  readonly embedded: boolean;
  /** The embedded ensemble, if the members run in this process. */
  readonly ensemble?: EmbeddedEnsemble;
  /** Data sources in addition to the status poll. Default: none. */
  readonly quorumObserver?: QuorumObserverOptions | undefined;
  /**
   * Whether to also monitor members that a `reconfig` adds. The dashboard then connects to addresses that it reads from
   * the ensemble's configuration. Default: false.
   */
  readonly follows?: boolean;
}
