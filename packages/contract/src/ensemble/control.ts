import Type, { type Static } from 'typebox';
import { noExtraKeys, orNull } from '../scalars.ts';
import { writeGuard } from '../writes/guard.ts';

const sid = Type.Integer({ minimum: 0, maximum: 255 });
/** Server id without an upper limit: servers outside of Vivarium may have ids above 255. */
const serverId = Type.Integer({ minimum: 0 });

/**
 * Fault-injection actions for the ensemble that runs inside this process. A cut link refuses and resets connections in
 * both directions; it never drops data silently.
 */
export const controlBody = Type.Union([
  /** Terminates the member's thread without a clean shutdown. */
  Type.Object({ action: Type.Literal('kill'), member: sid }, noExtraKeys),
  /** Starts a killed member with its existing directory; a running one is killed first. */
  Type.Object({ action: Type.Literal('restart'), member: sid }, noExtraKeys),
  /** Pauses the member; its sockets stay open. */
  Type.Object(
    {
      action: Type.Literal('pause'),
      member: sid,
      forMs: orNull(Type.Integer({ minimum: 100, maximum: 600_000 })),
    },
    noExtraKeys,
  ),
  Type.Object({ action: Type.Literal('resume'), member: sid }, noExtraKeys),
  /** Cuts all network links between this member and the others. */
  Type.Object({ action: Type.Literal('isolate'), member: sid }, noExtraKeys),
  /** Restores all network links between this member and the others. */
  Type.Object({ action: Type.Literal('rejoin'), member: sid }, noExtraKeys),
  /**
   * Asks the leader `member` to pass leadership to the voter `to` (null: any voter in sync). Also works for external
   * ensembles.
   */
  Type.Object({ action: Type.Literal('handOver'), member: serverId, to: orNull(serverId) }, noExtraKeys),
  Type.Object({ action: Type.Literal('cut'), a: sid, b: sid }, noExtraKeys),
  Type.Object({ action: Type.Literal('heal'), a: sid, b: sid }, noExtraKeys),
]);
export type ControlBody = Static<typeof controlBody>;

/**
 * Predicted effects of an action on a member, such as killing it. `consequenceOf` in the timeline package computes
 * them, and the page renders them as a sentence.
 */
export const consequenceView = Type.Object(
  {
    outcome: Type.Union([
      /** The action would change nothing, or affects no member. */
      Type.Literal('nothing'),
      /** The leader keeps its quorum. */
      Type.Literal('quorumKept'),
      /** The leader stops or loses its quorum, and enough voters remain to elect another. */
      Type.Literal('newElection'),
      Type.Literal('quorumLost'),
      /** There is no quorum, and this action does not restore it. */
      Type.Literal('stillNoQuorum'),
      Type.Literal('quorumRegained'),
    ]),
    /**
     * `voters` is the number of configured voters, and `needed` is the quorum size. `before` and `after` count the
     * connected voters before and after the action.
     */
    voters: Type.Integer(),
    needed: Type.Integer(),
    before: Type.Integer(),
    after: Type.Integer(),
    /** Running members that will not reach the leader afterwards. */
    cutOff: Type.Array(Type.Integer()),
    /** Number of clients that the action disconnects. They reconnect to other members. */
    clientsMove: Type.Integer(),
  },
  noExtraKeys,
);

export const controlResult = Type.Object(
  {
    consequence: consequenceView,
    /** For a leadership handover: the longest time in which no write was acknowledged, ms; null if unknown. */
    gapMs: Type.Optional(orNull(Type.Number())),
  },
  noExtraKeys,
);
export type ControlResult = Static<typeof controlResult>;

const serverList = Type.String({ minLength: 1, maxLength: 2_000 });

/** Request to add, change or remove members with `reconfig`. The ensemble needs `reconfigEnabled=true`. */
export const membersBody = Type.Object(
  {
    /** Comma-separated lines of the servers to add or change, such as `server.4=zk4:2888:3888:observer;2181`. */
    joining: orNull(serverList),
    /** Comma-separated ids of the servers to remove. */
    leaving: orNull(serverList),
    /** Version of the configuration that the user last read, in hexadecimal. */
    version: Type.String({ pattern: '^[0-9a-f]{1,16}$' }),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type MembersBody = Static<typeof membersBody>;

/** The configured members, and which of them the dashboard observes. */
export const membersView = Type.Object(
  {
    /** Text of /zookeeper/config. */
    config: Type.String(),
    /** Maps the server id of each monitored member to its id in `EnsembleView.members`. */
    observed: Type.Array(Type.Object({ server: Type.Integer(), member: Type.Integer() }, noExtraKeys)),
  },
  noExtraKeys,
);
export type MembersView = Static<typeof membersView>;

export const canaryBody = Type.Object({ enabled: Type.Boolean() }, noExtraKeys);
