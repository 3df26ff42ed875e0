import Type, { type Static } from 'typebox';
import { connectionProblem, settingsPlace } from '../connections/connection.ts';
import { dataSourceName } from '../connections/data-sources.ts';
import { clientRecovery } from '../failover/client-recovery.ts';
import { failoverSummary } from '../failover/failover.ts';
import { hex64, noExtraKeys, orNull, sessionName, wallMs, znodePath } from '../scalars.ts';
import { clientCounts, memberCondition, removedMember, stateChange } from './member-condition.ts';
import { spareAddress, uncountedServer } from './non-members.ts';
import { reasonData } from './reason.ts';
import { verdictView } from './verdict.ts';

/** Mode as printed by `zkServer.sh status` after "Mode: ". */
export const modeView = Type.Union([
  Type.Literal('leader'),
  Type.Literal('follower'),
  Type.Literal('observer'),
  Type.Literal('standalone'),
  Type.Literal('read-only'),
  Type.Literal('looking'),
]);

/** A vote in a leader election: the proposed leader, and the fields by which votes are compared. */
export const voteView = Type.Object(
  { leader: Type.Integer(), zxid: hex64, epoch: Type.Integer(), round: Type.Integer() },
  noExtraKeys,
);

/** The plain numbers among a member's metrics from `mntr`. A field is absent if the member does not report it. */
const memberFigures = Type.Partial(
  Type.Object({
    /** When the member's process first served, ms since 1970. An election does not change it. */
    startedMs: Type.Number(),
    dataBytes: Type.Number(),
    watches: Type.Number(),
    ephemerals: Type.Number(),
    openFiles: Type.Number(),
    openFilesMax: Type.Number(),
    /** Present only while the member is the leader. */
    followersInSync: Type.Number(),
  }),
);

/** State of a member. If it stops answering, the last known values are kept; `polledAtMs` shows their age. */
export const memberView = Type.Object(
  {
    id: Type.Integer(),
    name: Type.String(),
    address: Type.String(),
    embedded: Type.Boolean(),
    condition: memberCondition,
    /** Its changes of the last five minutes, and the one before them, oldest first; at most 50. */
    changes: Type.Optional(Type.Array(stateChange)),
    /** Why the member gives no status; null while it is up. */
    reason: orNull(reasonData),
    mode: orNull(modeView),
    version: orNull(Type.String()),
    zxid: orNull(hex64),
    connections: orNull(Type.Integer()),
    /** Its clients in the last five minutes. `connections` also counts Vivarium's. */
    clientCounts: Type.Optional(clientCounts),
    /** Number of sessions; null if the member does not report it (`srvr` does not). */
    sessions: orNull(Type.Integer()),
    outstanding: orNull(Type.Integer()),
    /** Uptime at the last poll, which Apache's servers count from their last election; null if it is not reported. */
    uptimeMs: orNull(Type.Number()),
    /** Response time of `srvr`. */
    answerMs: orNull(Type.Number()),
    nodeCount: orNull(Type.Integer()),
    received: orNull(Type.Integer()),
    sent: orNull(Type.Integer()),
    latencyMs: orNull(
      Type.Object({ min: Type.Number(), avg: Type.Number(), max: Type.Number() }, noExtraKeys),
    ),
    /** Metrics from `mntr`. */
    figures: Type.Optional(memberFigures),
    /** When the member last answered a status poll; null if it never has. */
    polledAtMs: orNull(wallMs),
    /** Role in the configuration; null if unknown. */
    role: orNull(Type.Union([Type.Literal('voter'), Type.Literal('observer')])),
    /**
     * Server id in the configuration. Null for an address that matches no server line, which is not counted as a voter.
     * Absent while the configuration is unknown.
     */
    server: Type.Optional(orNull(Type.Integer())),
    /** Present if there is no configuration, and this address has never answered and is presumed to have no vote. */
    isDoubted: Type.Optional(Type.Literal(true)),
    /** From the `group.G` and `weight.N` lines; absent if the configuration has none. */
    group: Type.Optional(Type.Integer()),
    weight: Type.Optional(Type.Integer()),
    /** False for a member of the configuration that is not polled. Unless others report on it, its `state` is unknown. */
    isPolled: Type.Optional(Type.Literal(false)),
    /** Current epoch; null if unknown. */
    epoch: orNull(Type.Integer()),
    /** Number of committed transactions by which this member is behind the leader; null if there is no leader. */
    lagTxns: orNull(Type.Integer()),
    /** The member's current Zab phase; null if the member is only polled, which does not reveal the phase. */
    phase: orNull(
      Type.Union([
        Type.Literal('election'),
        Type.Literal('discovery'),
        Type.Literal('synchronization'),
        Type.Literal('broadcast'),
      ]),
    ),
    /** The member's vote during an election; null otherwise. */
    vote: orNull(voteView),
    /** How the leader last synchronized this member, and how many transactions it sent (0 for a snapshot). */
    sync: orNull(
      Type.Object(
        {
          how: Type.Union([Type.Literal('diff'), Type.Literal('trunc'), Type.Literal('snap')]),
          txns: Type.Integer(),
          done: Type.Boolean(),
        },
        noExtraKeys,
      ),
    ),
    /** State of the thread that runs an embedded member; null for external members. */
    thread: orNull(
      Type.Union([
        Type.Literal('starting'),
        Type.Literal('running'),
        Type.Literal('paused'),
        Type.Literal('killed'),
      ]),
    ),
    /** When a paused member resumes automatically; null if it must be resumed by hand. */
    pausedUntilMs: orNull(wallMs),
    /** Whether all network links between this member and the others are cut. */
    isolated: Type.Boolean(),
    /**
     * Present if several servers answer at `address`, as behind a load balancer. The mode `follower` then means only
     * that one of them serves, and the figures of a single server are null.
     */
    isShared: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type MemberView = Static<typeof memberView>;

/** The dashboard's own ZooKeeper session, through which the tree is read and written. */
export const clientView = Type.Object(
  {
    state: Type.Union([Type.Literal('connecting'), Type.Literal('connected'), Type.Literal('lost')]),
    session: orNull(sessionName),
    sinceMs: wallMs,
    /** Set while the session is on a member in read-only mode. */
    isReadOnly: Type.Optional(Type.Literal(true)),
    /** Set while the dashboard watches only the open znodes, because it could not keep up with all changes. */
    narrowedSinceMs: Type.Optional(wallMs),
    /** Set while changes of znodes after this time may be missing, because the session is slow or disconnected. */
    behindSinceMs: Type.Optional(wallMs),
    /**
     * Why the dashboard cannot connect, or cannot read over its connection. Absent if there is no problem or the reason
     * is unknown.
     */
    problem: Type.Optional(connectionProblem),
  },
  noExtraKeys,
);
export type ClientView = Static<typeof clientView>;

/** A cut link between two members; `a` is the smaller id. */
export const cutLink = Type.Object({ a: Type.Integer(), b: Type.Integer() }, noExtraKeys);
export type CutLink = Static<typeof cutLink>;

const seen = {
  seenBy: Type.Array(Type.Integer()),
  /**
   * How the configuration problem was detected. `member-feed`: a member in this process reported it. `srvr`: from the
   * extra lines that Vivarium members append to `srvr`. `conf`: inferred from the members' replies to `conf`. `config`:
   * inferred from /zookeeper/config.
   */
  dataSource: Type.Optional(
    Type.Union([
      Type.Literal('member-feed'),
      Type.Literal('srvr'),
      Type.Literal('conf'),
      Type.Literal('config'),
    ]),
  ),
};

/**
 * A problem in the ensemble's configuration, which lasts until somebody changes the configuration. `seenBy` lists the
 * members that report the problem or whose configuration shows it.
 */
export const reasonView = Type.Union([
  /** The number of voters is even. An ensemble with one voter fewer would tolerate just as many failures. */
  Type.Object({ kind: Type.Literal('evenVoters'), voters: Type.Integer(), ...seen }, noExtraKeys),
  /** Two servers use the same server id. `address` is the address that one of them reports. */
  Type.Object(
    { kind: Type.Literal('sidTwice'), sid: Type.Integer(), address: orNull(Type.String()), ...seen },
    noExtraKeys,
  ),
  /**
   * Member `by` and the members in `seenBy` have different `server.<sid>` lines. `theirs` is the line of member `by`,
   * `ours` that of the members in `seenBy`; null means that the line is missing.
   */
  Type.Object(
    {
      kind: Type.Literal('listsDiffer'),
      by: Type.Integer(),
      sid: Type.Integer(),
      theirs: orNull(Type.String()),
      ours: orNull(Type.String()),
      ...seen,
    },
    noExtraKeys,
  ),
  /**
   * The members in `seenBy` have no connection with the member at the address `at`, because one side does not accept
   * the certificate or the login of the other.
   */
  Type.Object(
    {
      kind: Type.Literal('memberRefused'),
      at: Type.String(),
      reason: reasonData,
      ...seen,
    },
    noExtraKeys,
  ),
]);
export type ReasonView = Static<typeof reasonView>;

/** A time in which it was unknown whether the ensemble served. */
export const unobservedSpan = Type.Object(
  {
    sinceMs: wallMs,
    /** Null while the span lasts. */
    untilMs: orNull(wallMs),
    /** Whether the epoch changed meanwhile; null while that is unknown. */
    hadElection: orNull(Type.Boolean()),
    /** Whether the zxid rose meanwhile. False proves nothing, because nobody may have tried to write. */
    hadWrites: Type.Boolean(),
  },
  noExtraKeys,
);

/** Status of the ensemble as a whole: health, leader, epoch, cut links and write outage. */
export const standingView = Type.Object(
  {
    verdict: verdictView,
    /** Configuration problems of the ensemble. They do not affect `verdict`. */
    reasons: Type.Array(reasonView),
    /** Highest established epoch; null if unknown. */
    epoch: orNull(Type.Integer()),
    leader: orNull(Type.Integer()),
    cuts: Type.Array(cutLink),
    /** Start of the current write outage; null while writes are acknowledged, and while that is unknown. */
    gapSinceMs: orNull(wallMs),
    /** The latest times in which the ensemble was not observed, oldest first; absent if there were none. */
    unobserved: Type.Optional(Type.Array(unobservedSpan)),
    /** The clients after the latest outages since Vivarium started, oldest first; absent if there were none. */
    clientRecoveries: Type.Optional(Type.Array(clientRecovery)),
    /** The latest members that have left the ensemble, with their history until then; absent if there are none. */
    removedMembers: Type.Optional(Type.Array(removedMember)),
    /** Addresses that did not serve before the members behind them were found; absent if there are none. */
    formerAddresses: Type.Optional(
      Type.Array(Type.Object({ address: Type.String(), changes: Type.Array(stateChange) }, noExtraKeys)),
    ),
    /** Absent if every address of the connect string is a member. */
    spareAddresses: Type.Optional(Type.Array(spareAddress)),
    /** Absent if the leader counts every server that the server of the dashboard's session lists. */
    uncountedServers: Type.Optional(Type.Array(uncountedServer)),
    /** The host of members that are not observed because they share it, and their client ports are unknown. */
    portsUnknownAt: Type.Optional(Type.String()),
    /** Present while the servers hold another tree than before, as after a wipe, and nobody has accepted it. */
    otherTree: Type.Optional(
      Type.Object({ sinceMs: wallMs, expectedZxid: hex64, foundZxid: hex64 }, noExtraKeys),
    ),
    /** The dashboard's test session, which keeps writing to a znode to measure write outages; null if there is none. */
    canary: orNull(
      Type.Object(
        {
          enabled: Type.Boolean(),
          path: znodePath,
          /** Time and latency of the last acknowledged write. */
          lastAckAtMs: orNull(wallMs),
          latencyMs: orNull(Type.Number()),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
/** Status of the ensemble as a whole. */
export type StandingView = Static<typeof standingView>;

/** Number of voters and observers of the embedded ensemble. The page uses them to translate the English `label`. */
export const embeddedSize = Type.Object({ voters: Type.Integer(), observers: Type.Integer() }, noExtraKeys);

/**
 * Something that only some ensembles allow.
 * - `controls`: members can be killed, paused and cut off.
 * - `reconfig`: members can be added and removed.
 * - `closeSessions`: sessions of other clients can be closed.
 * - `sandbox`: the tree is for experiments, so the demo may write to it.
 * - `memberEvents`: members report their own events and faults.
 * - `freeQueries`: requests cost the members nothing, so pages may repeat them without asking the user.
 */
const capability = Type.Union([
  Type.Literal('controls'),
  Type.Literal('reconfig'),
  Type.Literal('closeSessions'),
  Type.Literal('sandbox'),
  Type.Literal('memberEvents'),
  Type.Literal('freeQueries'),
]);
export type Capability = Static<typeof capability>;

export const ensembleView = Type.Object(
  {
    label: Type.String(),
    embeddedSize: Type.Optional(embeddedSize),
    embedded: Type.Boolean(),
    /** The source of the connection settings, so that advice can name the right setting. */
    configuredIn: Type.Optional(settingsPlace),
    /** Set if Kubernetes lists the members, so that the user has given no addresses. */
    isKube: Type.Optional(Type.Literal(true)),
    /** Present in the stream's reset message. */
    capabilities: Type.Optional(Type.Array(capability)),
    /**
     * How and how often the members are polled, which limits the precision of their metrics. `txnBucketMs` is the time
     * that one bar of the transaction timeline covers. It is present only if it differs from `intervalMs`.
     */
    poll: Type.Object(
      {
        command: Type.String(),
        /** The four-letter commands used for polling. The field `command` has the same information as English text. */
        commands: Type.Optional(Type.Array(Type.String())),
        intervalMs: Type.Integer(),
        txnBucketMs: Type.Optional(Type.Integer()),
      },
      noExtraKeys,
    ),
    /** How the dashboard is notified of znode changes. */
    watchKind: Type.Union([Type.Literal('recursive watch'), Type.Literal('watches on what is open')]),
    members: Type.Array(memberView),
    /** Status of the ensemble as a whole. */
    standing: standingView,
    /** Recorded elections, oldest first. GET /api/ensemble/failover returns all details of one. */
    failovers: Type.Array(failoverSummary),
    client: clientView,
  },
  noExtraKeys,
);
export type EnsembleView = Static<typeof ensembleView>;

/**
 * One bar of the transaction timeline: the transactions between two polls. `txns` is null if the poll failed, during a
 * write outage, and while there is no leader.
 */
export const txnBucket = Type.Object(
  {
    atMs: wallMs,
    spanMs: Type.Number(),
    txns: orNull(Type.Integer()),
    zxid: orNull(hex64),
    /**
     * Data source of the zxids from which `txns` is computed; absent if no committed zxid was known in this interval.
     */
    dataSource: Type.Optional(dataSourceName),
  },
  noExtraKeys,
);
export type TxnBucket = Static<typeof txnBucket>;

export const znodeChange = Type.Union([
  Type.Literal('created'),
  Type.Literal('deleted'),
  Type.Literal('changed'),
  /** The znode's list of children changed; the page must fetch it again. */
  Type.Literal('children'),
  /** The stat of a znode that the page displays has changed. */
  Type.Literal('stat'),
]);
export type ZnodeChange = Static<typeof znodeChange>;

/** A line of the event list. */
export const eventView = Type.Object(
  {
    id: Type.Integer(),
    atMs: wallMs,
    what: Type.Union([
      Type.Literal('znodeCreated'),
      Type.Literal('znodeDeleted'),
      Type.Literal('znodeChanged'),
      Type.Literal('memberUp'),
      Type.Literal('memberDown'),
      Type.Literal('memberUnreachable'),
      Type.Literal('modeChanged'),
      Type.Literal('sessionOpened'),
      Type.Literal('sessionLost'),
      Type.Literal('changesMissed'),
      /** Some events were omitted because too many znodes changed within one second. */
      Type.Literal('eventsThinned'),
    ]),
    path: orNull(znodePath),
    member: orNull(Type.String()),
    /** Why a member is down (`reason`), or a member's new mode (`mode`). */
    reason: Type.Optional(reasonData),
    mode: Type.Optional(modeView),
    /** For a member that does not answer: its state, of which `what` is a summary. */
    condition: Type.Optional(memberCondition),
    /** For a member that is down or out of reach: since when. `atMs` is when it was noticed. */
    sinceMs: Type.Optional(wallMs),
    /** Number of similar events that were merged into this entry of the event list. */
    count: Type.Integer(),
  },
  noExtraKeys,
);
export type EventView = Static<typeof eventView>;
