import Type, { type Static } from 'typebox';
import { alertView } from '../health/alerts.ts';
import { localText } from '../local-text.ts';
import { hex64, noExtraKeys, orNull, sessionName, wallMs, znodePath } from '../scalars.ts';
import { noticeFacts } from './notice.ts';

/** Page size of the activity list: maximum number of entries, or of individual writes, in one response. */
export const ACTIVITY_PAGE = 200;

const alias = Type.String({ pattern: '^s-[0-9a-f]{8}$' });
const moment = Type.String({ pattern: '^[0-9]{1,15}$' });
/** Row number in the activity index, which is the dashboard's table of recorded writes and session events. */
const position = Type.String({ pattern: '^[0-9]{1,15}$' });

export const activityKind = Type.Union([
  Type.Literal('writes'),
  Type.Literal('sessions'),
  Type.Literal('members'),
  Type.Literal('elections'),
  Type.Literal('alerts'),
  Type.Literal('applications'),
]);
export type ActivityKind = Static<typeof activityKind>;

const filters = {
  /** Only activity at or below this znode path. */
  path: Type.Optional(znodePath),
  /** Only activity of the session with this alias (the name shown in place of the secret session id). */
  session: Type.Optional(alias),
  /** Only activity of these clients: `host:port`, a host such as `10.2.0.41`, or a prefix such as `10.2.`. */
  client: Type.Optional(Type.String({ minLength: 1, maxLength: 100 })),
  /** Only activity of this person, named as in the audit log. */
  who: Type.Optional(Type.String({ minLength: 1, maxLength: 100 })),
};

export const activityQuery = Type.Object(
  {
    /** Time range of the query, in ms since 1970; both ends are inclusive. */
    from: moment,
    to: moment,
    ...filters,
    kind: Type.Optional(activityKind),
    /** Only the changes of the application with this id. */
    application: Type.Optional(Type.String({ minLength: 1, maxLength: 4_096 })),
    /** Also list the changes that the watch has seen, and the times without a watch. */
    seen: Type.Optional(Type.Literal('true')),
    /** Return the newest entries of the time range instead of the oldest. */
    newest: Type.Optional(Type.Literal('true')),
    /**
     * Return the feed of the Activity page, which implies `seen` and `newest`. Frequent changes become `znode` entries
     * with a `group`, and the end of a session becomes one `sessionEnd` entry with its effects. The kind `members`
     * includes elections. Ignored with `application`.
     */
    grouped: Type.Optional(Type.Literal('true')),
    /** With `grouped`: only entries whose path, host, person or text contains this, ignoring case. `counts` ignores it. */
    text: Type.Optional(Type.String({ minLength: 1, maxLength: 100 })),
    /** With `grouped`: leave out the actions that the user can read in the audit log. */
    others: Type.Optional(Type.Literal('true')),
  },
  noExtraKeys,
);
export type ActivityQuery = Static<typeof activityQuery>;

/** Client that made a write or owned a session. */
export const activityClient = Type.Object(
  {
    alias,
    /** The session's alias or id. Only users who may end sessions get the id, because the id is a credential. */
    session: sessionName,
    /** Network address of the client; null if the dashboard never saw its connection on any member. */
    address: orNull(Type.String()),
    /** The client's role in a recognised application, such as broker 3. */
    role: orNull(
      Type.Object({ role: Type.String(), name: Type.String(), certainty: Type.String() }, noExtraKeys),
    ),
    /** Whether this dashboard opened the session. */
    own: Type.Boolean(),
  },
  noExtraKeys,
);
export type ActivityClient = Static<typeof activityClient>;

/** A change of one znode, or the start or end of a session. */
export const activityWrite = Type.Object(
  {
    position,
    zxid: hex64,
    /** Time of the transaction, by the leader's clock. */
    atMs: wallMs,
    op: Type.Union([
      Type.Literal('create'),
      Type.Literal('setData'),
      Type.Literal('delete'),
      Type.Literal('setACL'),
      Type.Literal('reconfig'),
      Type.Literal('createSession'),
      Type.Literal('closeSession'),
    ]),
    /** Path of the changed znode. Null for session events, and for a path that the dashboard is not allowed to see. */
    path: orNull(znodePath),
    /** True if the ensemble made the change without a client's request, as when a session expires. */
    unasked: Type.Boolean(),
    /** Number of further znodes deleted: the descendants of a deleted znode, or the ephemerals of a closed session. */
    removed: Type.Integer(),
    /** The first delete of a recursive delete, which removes the descendants before their root. */
    first: Type.Optional(Type.Object({ zxid: hex64, atMs: wallMs }, noExtraKeys)),
    /** Version of the data after `setData`; null otherwise. */
    version: orNull(Type.Integer()),
    client: activityClient,
    /** User who made the write through Vivarium; null for writes of other clients. */
    who: orNull(Type.String()),
    job: orNull(Type.String()),
  },
  noExtraKeys,
);
export type ActivityWrite = Static<typeof activityWrite>;

/** Why a write gets its own entry instead of being collapsed into a `fold` entry. */
export const activityReason = Type.Union([
  /**
   * The write deleted a subtree, or changed an ACL, a quota or the ensemble's members. This reason also applies to the
   * expiry of a session that owned ephemeral nodes.
   */
  Type.Literal('serious'),
  Type.Literal('person'),
  /** This is the client's first write to this top-level subtree in 24 hours. */
  Type.Literal('first'),
  /** The write matches a filter of the query. */
  Type.Literal('filter'),
]);
export type ActivityReason = Static<typeof activityReason>;

/** What ZooKeeper did in the session timeout before a change of an application. */
export const ensembleAtChange = Type.Object(
  {
    /** `led`: it had a leader and every member answered. `unobserved`: no trouble was seen, but not all the time was. */
    state: Type.Union([
      Type.Literal('noQuorum'),
      Type.Literal('election'),
      Type.Literal('pause'),
      Type.Literal('unobserved'),
      Type.Literal('led'),
    ]),
    /** Id of the last election in that time. */
    failover: orNull(Type.Integer()),
    text: localText,
  },
  noExtraKeys,
);
export type EnsembleAtChange = Static<typeof ensembleAtChange>;

/** Set on an entry that stands for `count` repeats since `firstAtMs`. */
const repeats = { count: Type.Optional(Type.Integer()), firstAtMs: Type.Optional(wallMs) };

/** A change of an application, such as a process that left. */
export const applicationEntry = Type.Object(
  {
    kind: Type.Literal('application'),
    atMs: wallMs,
    /** The application's id, and its product's name. */
    application: Type.String(),
    name: localText,
    what: Type.Union([
      Type.Literal('left'),
      Type.Literal('joined'),
      Type.Literal('leader'),
      Type.Literal('noLeader'),
      Type.Literal('unitsMoved'),
      Type.Literal('unitsDown'),
      Type.Literal('unitsBack'),
    ]),
    /** In the application's words, without its name or a full stop. It includes `how` and `more`. */
    text: localText,
    /** The session of the process, or of the former leader. */
    session: orNull(alias),
    /** How that session ended; null if it did not, or no source shows how. */
    how: orNull(Type.Union([Type.Literal('expired'), Type.Literal('closed')])),
    /** Number of similar changes that followed at once and have no entry. */
    more: Type.Integer(),
    zookeeper: ensembleAtChange,
    ...repeats,
  },
  noExtraKeys,
);
export type ApplicationEntry = Static<typeof applicationEntry>;

const znodeOp = Type.Union([Type.Literal('create'), Type.Literal('setData'), Type.Literal('delete')]);
const rowRange = Type.Object({ from: position, to: position }, noExtraKeys);

/** Numbers of changes. `all` also includes new values, and changes whose kind an earlier release did not store. */
const changeCounts = Type.Object(
  { all: Type.Number(), created: Type.Number(), deleted: Type.Number() },
  noExtraKeys,
);
export type ChangeCounts = Static<typeof changeCounts>;

/** Details of an entry that sums up a burst or a steady stream of changes. */
const changeGroup = Type.Object(
  {
    total: changeCounts,
    /** Average rate during the last `rateOverMs`; null if the changes have stopped. */
    perSecond: orNull(changeCounts),
    rateOverMs: Type.Optional(Type.Number()),
    /** Whether the changes may have begun before the time range or the recording did. */
    mayBeOlder: Type.Boolean(),
    /** Whether the numbers are lower bounds, because some changes were missed, or are counted in another entry. */
    isPartial: Type.Boolean(),
    /** Set if that also applies to the time over which the rate was measured. */
    isRatePartial: Type.Optional(Type.Literal(true)),
    /** The newest of the changes whose paths were recorded, newest first. */
    latest: Type.Array(
      Type.Object({ op: orNull(znodeOp), path: znodePath, count: Type.Integer(), atMs: wallMs }, noExtraKeys),
    ),
    /** First and last row of the changes in the activity index; null without the tap. */
    rows: orNull(rowRange),
  },
  noExtraKeys,
);
export type ChangeGroup = Static<typeof changeGroup>;

/** Changes by other clients that the watch has seen. A watch does not say who made them. */
const znodeEntry = Type.Object(
  {
    kind: Type.Literal('znode'),
    /** Null for changes of several kinds. */
    op: orNull(znodeOp),
    /** Null for changes that were only counted, because too many paths changed at once. */
    path: orNull(znodePath),
    /** Whether the entry sums up changes below `path`. */
    isBelow: Type.Boolean(),
    count: Type.Integer(),
    firstAtMs: wallMs,
    atMs: wallMs,
    /** Only for a query with `grouped`. */
    group: Type.Optional(changeGroup),
  },
  noExtraKeys,
);
export type ZnodeEntry = Static<typeof znodeEntry>;

/** An ensemble event, such as an election, or an action that a user took in Vivarium. */
const eventEntry = Type.Object(
  {
    kind: Type.Literal('event'),
    atMs: wallMs,
    about: activityKind,
    facts: noticeFacts,
    who: orNull(Type.String()),
    /** Id of the recorded leader election that this event belongs to; null if there is none. */
    failover: orNull(Type.Integer()),
    job: orNull(Type.String()),
    /** Number of writes that the job has made so far; null if they were not observed. */
    writes: orNull(Type.Integer()),
    /** The later events of the same outage, oldest first. */
    steps: Type.Optional(Type.Array(Type.Object({ atMs: wallMs, facts: noticeFacts }, noExtraKeys))),
    ...repeats,
  },
  noExtraKeys,
);

/** The end of a session, with the ephemeral znodes that were seen to be removed, and the effects. */
const sessionEndEntry = Type.Object(
  {
    kind: Type.Literal('sessionEnd'),
    /** Time of the removal. If none was seen, the time at which the end was noticed. */
    atMs: wallMs,
    /** The closing transaction; null without the tap. */
    zxid: orNull(hex64),
    client: activityClient,
    /**
     * `unknown`: the members no longer list the session, and nothing shows why. Null if nothing shows that the
     * session has ended, so that a client may have deleted the znodes.
     */
    how: orNull(Type.Union([Type.Literal('expired'), Type.Literal('closed'), Type.Literal('unknown')])),
    /** Set if polling found the end: it happened between this time and `atMs`. */
    endedAfterMs: Type.Optional(wallMs),
    /** Set if more sessions than the entry counts may have ended with them. */
    isAtLeast: Type.Optional(Type.Literal(true)),
    /** The number of expiries that the leader counted around that time, unless all are known as such. */
    leaderCount: Type.Optional(Type.Integer()),
    /** Set if each session was seen connected but silent, and was gone after its deadline. */
    wasSilent: Type.Optional(Type.Literal(true)),
    /** Number of removed znodes. Without the tap, it includes only those whose owner had been read. */
    removed: Type.Integer(),
    /** The first of those znodes. */
    paths: Type.Array(znodePath),
    /** If the znodes were only counted: their common ancestor. */
    folder: Type.Optional(znodePath),
    effects: Type.Array(Type.Union([applicationEntry, eventEntry])),
    /** Null if that is no longer known. */
    zookeeper: orNull(ensembleAtChange),
    /** With `count`: the host of the clients if they share one, and how many of the sessions are known to have expired. */
    host: Type.Optional(Type.String()),
    expired: Type.Optional(Type.Integer()),
    /** With `count`, the entry stands for that many sessions, `client` is the last of them, and `how` holds for all. */
    ...repeats,
  },
  noExtraKeys,
);
export type SessionEndEntry = Static<typeof sessionEndEntry>;

/** Sessions that the leader counted as expired between two times, and that no single `sessionEnd` entry accounts for. */
const expiriesEntry = Type.Object(
  { kind: Type.Literal('expiries'), fromMs: wallMs, atMs: wallMs, count: Type.Integer() },
  noExtraKeys,
);
export type ExpiriesEntry = Static<typeof expiriesEntry>;

export const activityEntry = Type.Union([
  applicationEntry,
  znodeEntry,
  /** A time until `atMs` in which the tree was not watched. */
  Type.Object({ kind: Type.Literal('gap'), fromMs: wallMs, atMs: wallMs }, noExtraKeys),
  Type.Object(
    {
      kind: Type.Literal('write'),
      write: activityWrite,
      reason: activityReason,
      /**
       * `more` counts the similar writes that were merged into this entry. A write is merged if it follows the previous
       * one within 10 minutes. `lastAtMs` is the time of the last write.
       */
      more: Type.Integer(),
      lastAtMs: wallMs,
    },
    noExtraKeys,
  ),
  eventEntry,
  sessionEndEntry,
  expiriesEntry,
  /** An alert that fired or was resolved. */
  Type.Object({ kind: Type.Literal('alert'), atMs: wallMs, alert: alertView, ...repeats }, noExtraKeys),
  /** Writes that get no entry of their own (see `activityReason`), collapsed into one entry. */
  Type.Object(
    {
      kind: Type.Literal('fold'),
      fromMs: wallMs,
      toMs: wallMs,
      /**
       * First and last row of these writes in the activity index. Null if the writes were not recorded and their number
       * was computed from zxids.
       */
      rows: orNull(rowRange),
      writes: Type.Integer(),
      clients: Type.Integer(),
      /** Histogram of the writes over time. */
      bars: Type.Array(Type.Integer()),
    },
    noExtraKeys,
  ),
  /** A gap in the recording, with the number of missed transactions. */
  Type.Object(
    { kind: Type.Literal('unseen'), fromMs: wallMs, toMs: wallMs, writes: Type.Integer() },
    noExtraKeys,
  ),
]);
export type ActivityEntry = Static<typeof activityEntry>;

const countAccuracy = Type.Union([Type.Literal('exact'), Type.Literal('atLeast'), Type.Literal('about')]);
export type CountAccuracy = Static<typeof countAccuracy>;

export const activityPage = Type.Object(
  {
    fromMs: wallMs,
    toMs: wallMs,
    /** Start of the recorded history; null if nothing is recorded. */
    keptFromMs: orNull(wallMs),
    /** Since when this run of Vivarium has watched the ensemble. */
    watchedFromMs: Type.Optional(wallMs),
    /**
     * Source of the data about writes.
     * - `tap`: the dashboard follows the leader as an observer (`--tap`), and recorded each write.
     * - `watch`: a watch has seen the changes, but not who made them. Only for a query with `seen`.
     * - `count`: only the number of writes is known.
     */
    writesBy: Type.Union([Type.Literal('tap'), Type.Literal('watch'), Type.Literal('count')]),
    /** Totals by kind for the whole time range, regardless of which entries are listed. */
    counts: Type.Record(activityKind, Type.Integer()),
    /** With `grouped`: how exact two of the `counts` are for the time since `keptFromMs`. The others are exact. */
    accuracy: Type.Optional(Type.Object({ writes: countAccuracy, sessions: countAccuracy }, noExtraKeys)),
    /** Number of changes that were counted without their path, and may or may not match the query's `path` or `text`. */
    unnamed: Type.Optional(Type.Integer()),
    /** Earliest first. */
    entries: Type.Array(activityEntry),
    /** Whether more entries match: older ones if the query has `newest`, otherwise newer ones. */
    more: Type.Boolean(),
  },
  noExtraKeys,
);
export type ActivityPage = Static<typeof activityPage>;

/** Query for the individual writes behind a `fold` entry, which collapses ordinary writes into one line. */
export const foldQuery = Type.Object({ from: position, to: position, ...filters }, noExtraKeys);
export type FoldQuery = Static<typeof foldQuery>;

/** A group of writes that have the same operation and are below the same path. */
export const foldGroup = Type.Object(
  {
    path: orNull(znodePath),
    op: activityWrite.properties.op,
    writes: Type.Integer(),
    clients: Type.Integer(),
    /** The client that made these writes; null if there were several. */
    client: orNull(activityClient),
  },
  noExtraKeys,
);
export type FoldGroup = Static<typeof foldGroup>;
export const foldGroups = Type.Object({ groups: Type.Array(foldGroup), others: Type.Integer() }, noExtraKeys);
export type FoldGroups = Static<typeof foldGroups>;

export const writesQuery = Type.Object(
  {
    from: position,
    to: position,
    ...filters,
    op: Type.Optional(activityWrite.properties.op),
    /** Return the newest writes instead of the oldest. */
    newest: Type.Optional(Type.Literal('true')),
    /** List every delete separately. By default, deleting a subtree is listed as one write. */
    joined: Type.Optional(Type.Literal('true')),
  },
  noExtraKeys,
);
export type WritesQuery = Static<typeof writesQuery>;

export const activityWrites = Type.Object(
  { writes: Type.Array(activityWrite), more: Type.Boolean() },
  noExtraKeys,
);
export type ActivityWrites = Static<typeof activityWrites>;

/** Request for a session's alias. `id` is the session id, as clients and servers print it. */
export const aliasBody = Type.Object({ id: hex64 }, noExtraKeys);
export const aliasResult = Type.Object({ alias }, noExtraKeys);
