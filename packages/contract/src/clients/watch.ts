import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';
import { blindSpot } from './session.ts';

/**
 * Query for watches. Totals come from `wchs`. Rows come from `wchc`, which is expensive for the members, so they are
 * only read on request.
 */
export const watchQuery = Type.Object(
  {
    /** Whether to list the watches by path or by session. If absent, only totals are returned. */
    rows: Type.Optional(Type.Union([Type.Literal('path'), Type.Literal('session')])),
    /** Only watches on this path. */
    path: Type.Optional(znodePath),
  },
  noExtraKeys,
);
export type WatchQuery = Static<typeof watchQuery>;

const ranking = Type.Array(Type.Object({ name: Type.String(), count: Type.Integer() }, noExtraKeys));

export const watchList = Type.Object(
  {
    readAtMs: wallMs,
    /** Watch counts, summed over all members that report them; null if none does. */
    totals: orNull(
      Type.Object({ sessions: Type.Integer(), paths: Type.Integer(), watches: Type.Integer() }, noExtraKeys),
    ),
    /** Sessions that watch each path. */
    byPath: Type.Array(Type.Object({ path: znodePath, sessions: Type.Array(Type.String()) }, noExtraKeys)),
    /** Paths that each session watches, at most SESSION_PATHS_MAX. `count` includes those that are not listed. */
    bySession: Type.Array(
      Type.Object(
        { session: Type.String(), paths: Type.Array(znodePath), count: Type.Optional(Type.Integer()) },
        noExtraKeys,
      ),
    ),
    /** Whether rows were left out. The listed ones are those with the most watches. */
    more: Type.Boolean(),
    /** Numbers of watching sessions and of distinct watched paths, listed or not. Absent if no rows were requested. */
    counts: Type.Optional(Type.Object({ sessions: Type.Integer(), paths: Type.Integer() }, noExtraKeys)),
    /** The session aliases with the most watches, among all watches. */
    topSessions: Type.Optional(ranking),
    blind: Type.Array(blindSpot),
  },
  noExtraKeys,
);
export type WatchList = Static<typeof watchList>;

/** The owner and the watchers of a znode. */
export const znodeSessions = Type.Object(
  {
    path: znodePath,
    /** The session that owns the node, if the node is ephemeral. Given as an alias instead of the real session id. */
    owner: orNull(Type.String()),
    /** Sessions that are known to watch the node; null if no member lists its watches. See `blind` for the gaps. */
    watchedBy: orNull(Type.Array(Type.String())),
    /**
     * Further sessions that watch an ancestor. `wchc` does not say whether such a watch is recursive. Like `toldOfData`,
     * this leaves out the sessions with which the dashboard observes the ensemble, and is absent if `watchedBy` is null.
     */
    possiblyWatchedBy: Type.Optional(Type.Array(Type.String())),
    /** Those of `watchedBy` that a change of the data notifies. ClickHouse Keeper also lists child watches here. */
    toldOfData: Type.Optional(Type.Array(Type.String())),
    blind: Type.Array(blindSpot),
  },
  noExtraKeys,
);
export type ZnodeSessions = Static<typeof znodeSessions>;
