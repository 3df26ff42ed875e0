import Type, { type Static } from 'typebox';
import { reasonData } from '../ensemble/reason.ts';
import { hex64, noExtraKeys, orNull, wallMs } from '../scalars.ts';

/** Data sources through which an ensemble is observed. */
export const dataSourceName = Type.Union([
  /** Events reported directly by the members that run inside this process. */
  Type.Literal('member-feed'),
  /** Polls the members with the four-letter commands `srvr` and `mntr`. */
  Type.Literal('status-poll'),
  /** Reads the members' votes from their election ports. */
  Type.Literal('election-probe'),
  /** Connects to the leader's quorum port as an observer and receives every committed transaction. */
  Type.Literal('observer-tap'),
]);
export type DataSourceName = Static<typeof dataSourceName>;

export const dataSourceState = Type.Union([
  /** Not requested, or not available for this ensemble. */
  Type.Literal('off'),
  Type.Literal('on'),
  /** The data source is paused or behind, and resumes automatically; its `reason` says why. */
  Type.Literal('waiting'),
  Type.Literal('failed'),
]);

/** State of a data source. */
export const dataSourceView = Type.Object(
  {
    name: dataSourceName,
    state: dataSourceState,
    /** Why the data source failed or is off; null while it is on. */
    reason: orNull(reasonData),
    /** Timing precision of the data source in ± ms: normally (`idle`), and during an election (`busy`). */
    resolutionMs: orNull(Type.Object({ idle: Type.Number(), busy: Type.Number() }, noExtraKeys)),
    /** State for each member, if the source watches members one by one. */
    members: Type.Array(
      Type.Object(
        {
          id: Type.Integer(),
          state: dataSourceState,
          reason: orNull(reasonData),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type DataSourceView = Static<typeof dataSourceView>;

/** A four-letter command that a member did not answer, and why. */
export const refusedWord = Type.Object(
  { id: Type.Integer(), word: Type.String(), reason: reasonData },
  noExtraKeys,
);

/** The commands that members refused when they were last asked, and the line of configuration that allows them. */
const whitelistView = Type.Object(
  {
    blocked: Type.Array(Type.Object({ id: Type.Integer(), word: Type.String() }, noExtraKeys)),
    line: Type.String(),
  },
  noExtraKeys,
);
export type WhitelistView = Static<typeof whitelistView>;

/** The connected ensemble and its data sources. */
export const connectionView = Type.Object(
  {
    label: Type.String(),
    embedded: Type.Boolean(),
    /** State of each data source. */
    dataSources: Type.Array(dataSourceView),
    refusedWords: Type.Array(refusedWord),
    whitelist: Type.Optional(whitelistView),
    /**
     * The dashboard's local copy of the znode tree, fed by the leader's transactions (observer tap); null if no tap
     * runs.
     */
    replica: orNull(
      Type.Object(
        {
          /** Whether the replica is receiving the leader's commits. If it is not, reads use the client connection. */
          streaming: Type.Boolean(),
          /**
           * Time since a member reported a transaction that the replica does not have yet; null unless `streaming`.
           * From 1 s on, reads use the client connection, and the tap is `waiting` with the reason `tapBehind`.
           */
          lagMs: Type.Optional(orNull(Type.Number())),
          leader: orNull(Type.Integer()),
          zxid: hex64,
          nodes: Type.Integer(),
          /**
           * `copies` is the number of full snapshots fetched since startup. `lastCopyAtMs` is when a snapshot was last
           * requested, and is kept across restarts.
           */
          copies: Type.Integer(),
          lastCopyAtMs: orNull(wallMs),
        },
        noExtraKeys,
      ),
    ),
    /** Transaction history that the dashboard stores on disk; null if it receives no transactions (no observer tap). */
    history: orNull(
      Type.Object(
        {
          bytes: Type.Number(),
          fromZxid: orNull(hex64),
          /** Why recording has stopped; null if there is no problem. */
          reason: orNull(reasonData),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type ConnectionView = Static<typeof connectionView>;
