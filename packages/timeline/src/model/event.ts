import type { Reason } from '../reason/reason.ts';
import type { LaneFigures, MonitorFigures } from './figures.ts';
import type { StandingFault } from './standing-fault.ts';

/**
 * Events for everything that happens in or around a member. A member either emits them itself, or the dashboard derives
 * them by polling the member's status, querying its election port, or connecting as an observer. `foldEvent` builds the
 * view of the ensemble from the events, whether they are live, replayed or simulated.
 *
 * 64-bit ids other than zxids are lower-case hex text ("0x…"), so that every event can be serialized as JSON.
 */

/** Mode that `zkServer.sh status` prints, or `looking` during an election, when that script prints no mode. */
export type Mode = 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only' | 'looking';

export interface EventStamp {
  /** Sequence number: increases by one with each event from the same source. */
  readonly seq: number;
  /** Time of the event by its source's monotonic clock, ms. */
  readonly atMs: number;
  /** Time of the event by its source's wall clock, ms since 1970. */
  readonly wallMs: number;
  /** Server id of the member that the event is about; 0 for the whole ensemble. */
  readonly member: number;
  /** Data source that observed the event from outside; absent if the member itself reported the event. */
  readonly dataSource?: DataSourceName;
  /**
   * Estimated time of the change that the event reports, by the same clock as `atMs`: polling only shows that it
   * happened between two polls. Default: `atMs`.
   */
  readonly sinceAtMs?: number;
  /** Uncertainty of the event's time if it was observed from outside the member, ± ms. */
  readonly resolutionMs?: number;
  /** When the request that this event answers was sent. The answer was true at some moment between then and `atMs`. */
  readonly askedAtMs?: number;
}

/** A vote of the leader election. */
export interface VoteFacts {
  /** Server id of the leader voted for. */
  readonly leader: number;
  /** Last zxid in the log of the server voted for. */
  readonly zxid: number;
  readonly peerEpoch: number;
}

/** State of a member, as reported on its election port. */
export type PeerState = 'looking' | 'following' | 'leading' | 'observing';

/** Events of a member's progress through the Zab phases: election, discovery, synchronization, broadcast. */
export type EnsembleEventBody =
  | { readonly type: 'electionStarted'; readonly round: number; readonly reason: Reason }
  | { readonly type: 'voteSent'; readonly to: number; readonly round: number; readonly vote: VoteFacts }
  | {
      readonly type: 'voteReceived';
      readonly from: number;
      readonly round: number;
      /** State of the sender: looking, following, leading, observing. */
      readonly state: string;
      readonly vote: VoteFacts;
    }
  | {
      readonly type: 'elected';
      readonly round: number;
      readonly vote: VoteFacts;
      /** How the member found its leader: by the votes of this round, or by joining a leader that others follow. */
      readonly by: 'round' | 'joined';
    }
  /** State and vote that a member reported when the dashboard queried its election port. */
  | { readonly type: 'voteSeen'; readonly state: PeerState; readonly round: number; readonly vote: VoteFacts }
  | { readonly type: 'epochProposed'; readonly epoch: number; readonly by: readonly number[] }
  | { readonly type: 'epochAccepted'; readonly epoch: number }
  | {
      readonly type: 'learnerSyncing';
      readonly learner: number;
      readonly how: 'diff' | 'trunc' | 'snap';
      /** Transactions sent; 0 for a snapshot. */
      readonly txns: number;
    }
  | { readonly type: 'learnerSynced'; readonly learner: number }
  | { readonly type: 'learnerLost'; readonly learner: number; readonly reason: Reason }
  | { readonly type: 'epochEstablished'; readonly epoch: number }
  | { readonly type: 'roleEnded'; readonly reason: Reason }
  /** The complete list of configuration problems that the member reports; it replaces the previous list. */
  | { readonly type: 'faultsChanged'; readonly faults: readonly StandingFault[] };

/** State of a member's thread in the process that runs it. */
export type ThreadState = 'starting' | 'running' | 'paused' | 'killed';

/** A cut link between two members; `a` is the smaller id. */
export interface CutLink {
  readonly a: number;
  readonly b: number;
}

/** Events for faults that users inject (kill, pause, cut a link), and for the test writes that measure outages. */
export type FaultEventBody =
  | {
      readonly type: 'threadChanged';
      readonly state: ThreadState;
      /** Wall-clock time at which a paused member resumes automatically; null unless this is a timed pause. */
      readonly untilMs: number | null;
      readonly cause: 'asked' | 'restart' | 'failed';
      readonly reason: Reason;
    }
  /**
   * Network links between members were cut or restored. `cuts` lists all links that are now cut. The event's `member`
   * is the member that was isolated or rejoined, or 0 if the cause is `cut` or `heal`.
   */
  | {
      readonly type: 'linksChanged';
      readonly cuts: readonly CutLink[];
      readonly cause: 'cut' | 'heal' | 'isolate' | 'rejoin';
    }
  /** A periodic test write (the canary) was acknowledged. `sentAtMs` uses the same clock as `atMs`. */
  | { readonly type: 'writeAcknowledged'; readonly sentAtMs: number }
  | { readonly type: 'canaryChanged'; readonly enabled: boolean; readonly path: string };

/** Last zxid of the tree that the servers held before, and of the one that they hold instead. */
export interface ReplacedZxids {
  readonly expected: number;
  readonly found: number;
}

/** A server line of the ensemble's configuration, and the member of the view that it describes. */
export interface ConfiguredMember {
  /** Id of the member in the view. */
  readonly id: number;
  readonly server: number;
  readonly role: 'voter' | 'observer';
  readonly group?: number;
  readonly weight?: number;
  /** Present if the member is not polled. `address` is its client address, or "" if the line has none. */
  readonly unpolled?: { readonly name: string; readonly address: string };
}

export type EventBody =
  | EnsembleEventBody
  | FaultEventBody
  | { readonly type: 'modeChanged'; readonly mode: Mode; readonly reason: Reason }
  | { readonly type: 'connectionOpened'; readonly address: string }
  | { readonly type: 'connectionClosed'; readonly address: string; readonly reason: Reason }
  | {
      readonly type: 'sessionOpened';
      readonly session: string;
      readonly timeoutMs: number;
      readonly address: string;
      readonly cause: 'created' | 'reattached';
    }
  | { readonly type: 'sessionClosed'; readonly session: string; readonly cause: 'closed' | 'expired' }
  | {
      readonly type: 'committed';
      readonly zxid: number;
      readonly session: string;
      readonly cxid: number;
      /** Name of the operation: create, setData, multi, … */
      readonly op: string;
      /** Paths that the transaction changed. */
      readonly paths: readonly string[];
      /** Size of the transaction in bytes. */
      readonly bytes: number;
    }
  | { readonly type: 'snapshotStarted'; readonly zxid: number }
  | { readonly type: 'snapshotFinished'; readonly zxid: number; readonly bytes: number }
  | { readonly type: 'diskFailed'; readonly reason: Reason }
  /** `isUnbroken` is set if our session at the member has held since its previous status, so it joined no election. */
  | { readonly type: 'statusPolled'; readonly status: MemberStatus; readonly isUnbroken?: true }
  /** Our session at the member got no answer, or with `isClosed` lost its connection. The next poll shows why. */
  | { readonly type: 'sessionSilent'; readonly isClosed?: true }
  /** The member's metrics count one more election than at the previous reading. */
  | { readonly type: 'electionMeasured'; readonly figures: LaneFigures }
  | { readonly type: 'statusUnavailable'; readonly kind: FailureKind; readonly reason: Reason }
  /** Newest transaction of a member, read together with its status. */
  | { readonly type: 'zxidSeen'; readonly zxid: number }
  /** The member is in the connect string or in the configuration of the ensemble. */
  | {
      readonly type: 'memberListed';
      readonly name: string;
      readonly address: string;
      /** Present only if the ensemble's configuration is known. */
      readonly role?: 'voter' | 'observer';
    }
  | { readonly type: 'memberUnlisted'; readonly reason: Reason }
  /** Several servers answer at the member's address, as behind a load balancer, or only one does again. */
  | { readonly type: 'addressShared'; readonly isShared: boolean }
  /** The servers hold another tree than before, for example after a wipe. Null: that doubt is settled. */
  | { readonly type: 'treeDoubted'; readonly zxids: ReplacedZxids | null }
  /** The whole configuration; it replaces the previous one. `strays` are polled members that match no server line. */
  | {
      readonly type: 'membersConfigured';
      readonly members: readonly ConfiguredMember[];
      readonly strays: readonly number[];
    }
  /**
   * The observing process did not run for `forMs` before this event. `hasSlept` is true if the monotonic clock stood
   * still meanwhile, as in a suspended machine.
   */
  | { readonly type: 'suspended'; readonly forMs: number; readonly hasSlept: boolean }
  /** The wall clock of the observing process was set back by `byMs` just before this event. */
  | { readonly type: 'clockSetBack'; readonly byMs: number }
  /** The state of a data source changed, for the whole ensemble or for one member. */
  | {
      readonly type: 'dataSourceChanged';
      readonly dataSource: DataSourceName;
      readonly state: DataSourceState;
    };

export type TimelineEvent = EventStamp & EventBody;

/** Data sources through which an ensemble is observed. */
export type DataSourceName = 'status-poll' | 'election-probe' | 'observer-tap' | 'member-feed';
export type DataSourceState =
  /** An `off` state includes a reason if the data source was requested but is not available. */
  | { readonly name: 'off' }
  | { readonly name: 'off'; readonly reason: Reason }
  | { readonly name: 'on' }
  /** The data source is paused and resumes automatically. */
  | { readonly name: 'waiting'; readonly reason: Reason }
  | { readonly name: 'failed'; readonly reason: Reason };

/** Why a member gave no status. */
export type FailureKind =
  /** The connection was refused: nothing listens on the member's port. */
  | 'refused'
  /** The host name does not resolve, there is no route, or the connection broke before the response. */
  | 'unreachable'
  /** The connection was established, but the response was not complete before the timeout. */
  | 'timeout'
  /** The four-letter command is missing in 4lw.commands.whitelist. */
  | 'not-whitelisted'
  /** The process runs but serves no requests: it is electing or starting. */
  | 'not-serving'
  /** A program other than ZooKeeper answers on the port. */
  | 'not-zookeeper';

/** Status of a member, from `srvr`. */
export interface MemberStatus {
  /** Version text as `srvr` prints it: "3.9.5-…, built on …". */
  readonly version: string;
  readonly mode: Mode;
  readonly zxid: number;
  /** Set if the zxid is a plain counter that has no epoch and continues across elections, as in ClickHouse Keeper. */
  readonly hasPlainZxid?: true;
  readonly latencyMs: { readonly min: number; readonly avg: number; readonly max: number };
  readonly received: number;
  readonly sent: number;
  readonly connections: number;
  /** The connections without Vivarium's own and those that only send a command; absent if that is not known. */
  readonly clients?: number;
  /** Null if the member reported an impossible number. */
  readonly outstanding: number | null;
  readonly nodeCount: number;
  /** Number of sessions; only if the member reports it (`mntr`). */
  readonly sessions?: number;
  /** Uptime; only if the member reports it (`mntr`). */
  readonly uptimeMs?: number;
  /** Response time of the status request; missing if it was not measured. */
  readonly answerMs?: number;
  /** Additional metrics; only if the member answers `mntr`. */
  readonly figures?: MonitorFigures;
}
