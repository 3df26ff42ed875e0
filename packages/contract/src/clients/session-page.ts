import Type, { type Static } from 'typebox';
import type { ApplicationKind } from '../applications/applications.ts';
import { noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { sessionList, sessionView } from './session.ts';

const alias = Type.String({ maxLength: 64 });
const rows = Type.Integer({ minimum: 0, maximum: 100_000 });

/** Asks for a part of the session list. It is a request body, because a search text may contain a session id. */
export const sessionPageBody = Type.Object(
  {
    /** Search text: words, a session id, a znode path or a log line. A search returns `matches` instead of groups. */
    q: Type.Optional(Type.String({ maxLength: 4_096 })),
    /** Further text by which sessions are found, such as their role in the user's language. */
    labels: Type.Optional(
      Type.Array(Type.Object({ alias, text: Type.String({ maxLength: 200 }) }, noExtraKeys), {
        maxItems: 2_000,
      }),
    ),
    /** Default: `none`, which returns `matches`, oldest connection first. */
    by: Type.Optional(
      Type.Union([
        Type.Literal('application'),
        Type.Literal('host'),
        Type.Literal('member'),
        Type.Literal('none'),
      ]),
    ),
    /** The part of `matches` to return. Default: the first 500. */
    offset: Type.Optional(Type.Integer({ minimum: 0 })),
    limit: Type.Optional(rows),
    /** Groups of which more than the first few sessions are wanted. */
    open: Type.Optional(
      Type.Array(Type.Object({ key: Type.String({ maxLength: 4_096 }), rows }, noExtraKeys), {
        maxItems: 1_000,
      }),
    ),
    /** A session that its group includes in any case. It is also returned in `named`. */
    chosen: Type.Optional(alias),
    /** Further sessions to return in `named`. */
    also: Type.Optional(Type.Array(alias, { maxItems: 20 })),
    /** Uses the server's last reading if it is not older, ms. Default: 0, which asks the members. */
    maxAgeMs: Type.Optional(Type.Integer({ minimum: 0 })),
    /** Replaces `maxAgeMs` if the last reading has more than 1,000 sessions, for which the members need long. */
    largeMaxAgeMs: Type.Optional(Type.Integer({ minimum: 0 })),
    /** If no data source reports sessions, returns the last reading in which one did. */
    orLastKnown: Type.Optional(Type.Boolean()),
    /** If the members block `dump` and there is no tap, searches the tree for the owners of ephemeral nodes. */
    withOwners: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type SessionPageBody = Static<typeof sessionPageBody>;

const sessionGroup = Type.Object(
  {
    key: Type.String(),
    /** The value that its sessions share. A host or member is null if it is unknown. */
    title: Type.Union([
      Type.Object(
        {
          of: Type.Literal('application'),
          kind: Type.Unsafe<ApplicationKind>(Type.String()),
          root: znodePath,
        },
        noExtraKeys,
      ),
      Type.Object(
        { of: Type.Union([Type.Literal('host'), Type.Literal('member')]), name: orNull(Type.String()) },
        noExtraKeys,
      ),
      Type.Object({ of: Type.Literal('others') }, noExtraKeys),
      Type.Object({ of: Type.Literal('own') }, noExtraKeys),
    ]),
    count: Type.Integer(),
    late: Type.Integer(),
    /** The earliest `lastSeenMs` of the sessions that are not late; null if one is unknown. */
    heardSinceMs: orNull(wallMs),
    /** Its first sessions: the disconnected ones, those whose heartbeat is overdue, then those whose role is unique in the group. */
    sessions: Type.Array(sessionView),
  },
  noExtraKeys,
);
export type SessionGroup = Static<typeof sessionGroup>;

const hostCount = Type.Object(
  {
    host: Type.String(),
    count: Type.Integer(),
    /**
     * The host's connections to one member as a fraction of `maxClientCnxns`, for the member where that fraction is
     * highest. Null if no member reports a limit.
     */
    used: orNull(Type.Number()),
    /** Whether `used` is above 80 %. Members refuse connections over the limit. */
    isNearLimit: Type.Boolean(),
  },
  noExtraKeys,
);
export type HostCount = Static<typeof hostCount>;

const { sessions: _, ...aboutList } = sessionList.properties;

/** A part of the session list, with figures about all of it. */
export const sessionPage = Type.Object(
  {
    ...aboutList,
    /** Time since the members were asked, ms. */
    ageMs: Type.Integer(),
    /** The members are not asked again before their answers have this age. It grows with the cost of `dump`. */
    keptMs: Type.Optional(Type.Integer()),
    /** Whether a data source reports sessions at present. If not, see `orLastKnown`. */
    hasSource: Type.Boolean(),
    isLastKnown: Type.Boolean(),
    hasIds: Type.Boolean(),
    /** The names of the members, for a caller that does not follow the stream. */
    members: Type.Optional(Type.Array(Type.Object({ id: Type.Integer(), name: Type.String() }, noExtraKeys))),
    /** Whether the members are known to have no leader. They then list no sessions, whichever commands they allow. */
    isQuorumLost: Type.Optional(Type.Boolean()),
    /** Numbers of sessions. `late` includes `disconnected`. These and `withExpiry` leave out the dashboard's own. */
    counts: Type.Object(
      {
        all: Type.Integer(),
        own: Type.Integer(),
        late: Type.Integer(),
        disconnected: Type.Optional(Type.Integer()),
        withExpiry: Type.Integer(),
        withAddress: Type.Integer(),
        withEphemeralCount: Type.Integer(),
        hosts: Type.Integer(),
      },
      noExtraKeys,
    ),
    matches: orNull(Type.Object({ count: Type.Integer(), sessions: Type.Array(sessionView) }, noExtraKeys)),
    /** The first 500 groups, and any other with a late or the chosen session. Those with a disconnected one come first. */
    groups: Type.Array(sessionGroup),
    named: Type.Array(sessionView),
    /** The five clients that expire first, that own most ephemeral nodes, and the five busiest hosts. */
    expiring: Type.Array(sessionView),
    holders: Type.Array(sessionView),
    hosts: Type.Array(hostCount),
  },
  noExtraKeys,
);
export type SessionPage = Static<typeof sessionPage>;
