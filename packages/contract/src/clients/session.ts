import Type, { type Static } from 'typebox';
import { clientRole } from '../applications/applications.ts';
import { reasonData } from '../ensemble/reason.ts';
import { hex64, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { writeGuard } from '../writes/guard.ts';

/** A four-letter command that a member did not answer, usually because the member's whitelist blocks it. */
export const blindSpot = Type.Object(
  {
    member: Type.Integer(),
    word: Type.String(),
    reason: reasonData,
    /** Line for the member's zoo.cfg that would allow the command; null if the command failed for another reason. */
    line: orNull(Type.String()),
  },
  noExtraKeys,
);
export type BlindSpot = Static<typeof blindSpot>;

export const sessionView = Type.Object(
  {
    /** Name shown in place of the session id. The id must stay secret, because the session password derives from it. */
    alias: Type.String(),
    /** The real session id; null unless the user has the right to end sessions. */
    id: orNull(hex64),
    /** Whether the dashboard itself opened this session, for example to read the tree or to measure write outages. */
    own: Type.Boolean(),
    /** Member that the client is connected to, and the client's address; null if no member reports the connection. */
    member: orNull(Type.Integer()),
    address: orNull(Type.String()),
    /** Address of the client's latest connection, if `address` is null. */
    lastAddress: Type.Optional(Type.String()),
    /** Set if the session owns ephemeral nodes and has lost its connection. That needs `dump`, and `cons` of all members. */
    isDisconnected: Type.Optional(Type.Literal(true)),
    timeoutMs: orNull(Type.Integer()),
    establishedMs: orNull(wallMs),
    /** When the session was last active, and when it expires if it stays idle. Taken from the leader's `dump`. */
    lastSeenMs: orNull(wallMs),
    expiresMs: orNull(wallMs),
    lastOp: orNull(Type.String()),
    received: orNull(Type.Integer()),
    sent: orNull(Type.Integer()),
    /** Number of ephemeral nodes that the session owns; null if no member reports it. */
    ephemeralCount: orNull(Type.Integer()),
    /** One of the session's ephemeral nodes. It helps to identify a client whose role (such as broker) is unknown. */
    holds: Type.Optional(znodePath),
    watchCount: orNull(Type.Integer()),
  },
  noExtraKeys,
);
export type SessionView = Static<typeof sessionView>;

/**
 * A data source for the session list: the commands `cons` and `dump`, the AdminServer (for members that block those
 * commands), or the transactions that the observer tap sees. `members` is empty for the observer tap.
 */
export const sessionSource = Type.Object(
  {
    name: Type.Union([Type.Literal('fourLetter'), Type.Literal('adminServer'), Type.Literal('tap')]),
    members: Type.Array(Type.Integer()),
  },
  noExtraKeys,
);
export type SessionSource = Static<typeof sessionSource>;

/** Largest number of connections that a member accepts from one host, its `maxClientCnxns`. */
export const connectionLimit = Type.Object(
  { member: Type.Integer(), connections: Type.Integer({ minimum: 1 }) },
  noExtraKeys,
);
export type ConnectionLimit = Static<typeof connectionLimit>;

export const endedSession = Type.Object(
  {
    alias: Type.String(),
    /** The real session id; null unless the user has the right to end sessions. */
    id: orNull(hex64),
    /** When the session ended, by the leader's clock. */
    atMs: wallMs,
    /** Set if polling found the end: it happened between this time and `atMs`. */
    endedAfterMs: Type.Optional(wallMs),
    /** `unknown` if polling showed only that the session is gone. */
    how: Type.Union([Type.Literal('closed'), Type.Literal('expired'), Type.Literal('unknown')]),
    /** The client's role in the product that it belongs to, such as Kafka's broker 3; null if unknown. */
    client: orNull(
      Type.Object(
        {
          role: clientRole,
          name: Type.String(),
          certainty: Type.Union([Type.Literal('certain'), Type.Literal('probable')]),
        },
        noExtraKeys,
      ),
    ),
    /** Some of the ephemeral nodes that were deleted with the session, and their total number. */
    paths: Type.Array(znodePath),
    ephemeralCount: Type.Integer({ minimum: 0 }),
  },
  noExtraKeys,
);
export type EndedSession = Static<typeof endedSession>;

/**
 * Sessions that owned ephemeral nodes and have ended since `sinceMs`, latest first. `sinceMs` is at most 24 hours ago.
 */
export const endedSessions = Type.Object(
  {
    sinceMs: wallMs,
    sessions: Type.Array(endedSession),
    /** Set if the list is full, so that more sessions may have ended at `sinceMs` or before. */
    isTruncated: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type EndedSessions = Static<typeof endedSessions>;

/** Describes the search of the tree for ephemeral nodes, which replaces `dump` if the members block that. */
const ownerSearch = Type.Object(
  {
    /** `stale`: the tree cannot be read at present, and the owners are those of `readAtMs`. */
    state: Type.Union([Type.Literal('current'), Type.Literal('stale'), Type.Literal('unread')]),
    readAtMs: wallMs,
    /** Whether ACLs or the size of the tree kept znodes from being read. Counts are then lower bounds. */
    isPartial: Type.Boolean(),
  },
  noExtraKeys,
);
export type OwnerSearch = Static<typeof ownerSearch>;

export const sessionList = Type.Object(
  {
    readAtMs: wallMs,
    sessions: Type.Array(sessionView),
    /** Whether sessions can expire at present. False while the ensemble has no leader. */
    timeoutsCount: Type.Boolean(),
    blind: Type.Array(blindSpot),
    /** Data sources that the session list was built from; empty if none reports any session. */
    sources: Type.Optional(Type.Array(sessionSource)),
    /** The `maxClientCnxns` of each member; members that report no limit are omitted. */
    limits: Type.Optional(Type.Array(connectionLimit)),
    /** Recently ended sessions; absent if the dashboard does not observe transactions. */
    ended: Type.Optional(endedSessions),
    /** Set if `withOwners` was asked for, and the ephemeral nodes were looked up in the tree. */
    owners: Type.Optional(ownerSearch),
  },
  noExtraKeys,
);
export type SessionList = Static<typeof sessionList>;

export const sessionQuery = Type.Object({ alias: Type.String({ maxLength: 64 }) }, noExtraKeys);

/** The predicted consequences of ending a session. */
export const blastRadius = Type.Object(
  {
    session: sessionView,
    /**
     * Ephemeral nodes that would be deleted, each with the sessions whose watches would fire. This covers watches on
     * the node, child watches on its parent and recursive watches above it. For external members, `wchc` reports only
     * some of these watches; the `blind` field then says that the list is incomplete.
     */
    vanishing: Type.Array(
      Type.Object({ path: znodePath, watchedBy: Type.Array(Type.String()) }, noExtraKeys),
    ),
    /** Aliases of all sessions that would get a watch event, without duplicates. */
    told: Type.Array(Type.String()),
    /** Further sessions that watch an ancestor of such a node, with a watch whose kind `wchc` does not report. */
    possiblyTold: Type.Optional(Type.Array(Type.String())),
    /** The session's own watches, which are removed when it ends. */
    watches: Type.Array(znodePath),
    blind: Type.Array(blindSpot),
    /** Set if the ephemeral nodes were looked up in the tree. */
    owners: Type.Optional(ownerSearch),
  },
  noExtraKeys,
);
export type BlastRadius = Static<typeof blastRadius>;

/** Ends a session as if its client had closed it. `id` is its ZooKeeper ID: hexadecimal after `0x`, or decimal. */
export const closeSessionBody = Type.Union([
  Type.Object(
    {
      id: Type.String({ pattern: '^(0x[0-9a-fA-F]{1,16}|-?[0-9]{1,20})$' }),
      guard: Type.Optional(writeGuard),
    },
    noExtraKeys,
  ),
  Type.Object({ alias: Type.String({ maxLength: 64 }), guard: Type.Optional(writeGuard) }, noExtraKeys),
]);
export type CloseSessionBody = Static<typeof closeSessionBody>;

export const closeSessionResult = Type.Object(
  { alias: Type.String(), vanished: orNull(Type.Integer()) },
  noExtraKeys,
);
export type CloseSessionResult = Static<typeof closeSessionResult>;

/** Aliases of sessions, with commas between them. */
export const sessionIdsQuery = Type.Object({ aliases: Type.String({ maxLength: 4_096 }) }, noExtraKeys);

/** The id for each alias, in order; null if it is unknown, or if the user lacks the right to end sessions. */
export const sessionIds = Type.Object({ ids: Type.Array(orNull(hex64)) }, noExtraKeys);
