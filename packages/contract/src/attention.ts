import Type, { type Static } from 'typebox';
import { clientRole } from './applications.ts';
import { reasonData } from './reason.ts';
import { noExtraKeys, orNull, wallMs, znodePath } from './scalars.ts';

const count = Type.Integer({ minimum: 0 });

/** Data about a problem that needs attention. The page turns it into text: cause, consequence and next step. */
export const attentionItem = Type.Union([
  /**
   * A member does not answer. `losable` is how many more voters can fail without losing the quorum; null if unknown.
   */
  Type.Object(
    {
      code: Type.Literal('memberDown'),
      member: Type.Integer(),
      name: Type.String(),
      /** Why the member is down: `cause` is English text, `reason` is the same as structured data. */
      cause: orNull(Type.String()),
      reason: orNull(reasonData),
      sinceMs: wallMs,
      losable: orNull(count),
    },
    noExtraKeys,
  ),
  /** A member lacks transactions that the leader has committed, and does not catch up. */
  Type.Object(
    {
      code: Type.Literal('memberBehind'),
      member: Type.Integer(),
      name: Type.String(),
      txns: count,
      sinceMs: wallMs,
    },
    noExtraKeys,
  ),
  /** A session has been silent for two thirds of its timeout. */
  Type.Object(
    {
      code: Type.Literal('sessionSilent'),
      alias: Type.String(),
      /** The client's role and name in an application, such as broker 3; null if it has none. */
      role: orNull(Type.Object({ role: clientRole, name: Type.String(), path: znodePath }, noExtraKeys)),
      address: orNull(Type.String()),
      lastSeenMs: wallMs,
      expiresMs: wallMs,
      /** Number of ephemeral nodes that will be deleted if the session expires; null if unknown. */
      ephemerals: orNull(count),
    },
    noExtraKeys,
  ),
  /** The replication queue of a ClickHouse replica is growing. */
  Type.Object(
    {
      code: Type.Literal('replicationQueue'),
      path: znodePath,
      table: Type.String(),
      replica: Type.String(),
      entries: count,
      perSecond: Type.Number(),
      sinceMs: wallMs,
    },
    noExtraKeys,
  ),
  /** Kafka partitions with fewer replicas in sync than assigned. */
  Type.Object(
    {
      code: Type.Literal('shrunkIsr'),
      root: znodePath,
      partitions: count,
      /** Names of some of the affected topics. */
      topics: Type.Array(Type.String()),
      sinceMs: wallMs,
    },
    noExtraKeys,
  ),
  /** A queue has grown for several minutes. */
  Type.Object(
    {
      code: Type.Literal('queueGrows'),
      path: znodePath,
      depth: count,
      perSecond: Type.Number(),
      sinceMs: wallMs,
    },
    noExtraKeys,
  ),
  /** A lock has been held for a long time while other clients wait for it. */
  Type.Object(
    {
      code: Type.Literal('lockHeld'),
      path: znodePath,
      holder: Type.String(),
      /** Alias of the lock holder's session; null if unknown. */
      alias: orNull(Type.String()),
      waiting: count,
      sinceMs: wallMs,
    },
    noExtraKeys,
  ),
  /** The data of a znode, or the list of its children, approach `jute.maxbuffer`. */
  Type.Object(
    {
      code: Type.Literal('largeZnode'),
      path: znodePath,
      what: Type.Union([Type.Literal('data'), Type.Literal('children')]),
      bytes: count,
      limitBytes: count,
      /**
       * Set if the members do not report `jute.maxbuffer`. In that case, `limitBytes` is ZooKeeper's default, or the
       * size of the largest znode data if that is more.
       */
      isLimitAssumed: Type.Optional(Type.Literal(true)),
    },
    noExtraKeys,
  ),
  /** A host has almost as many connections to a member as `maxClientCnxns` allows. */
  Type.Object(
    {
      code: Type.Literal('manyConnections'),
      host: Type.String(),
      member: Type.Integer(),
      name: Type.String(),
      connections: count,
      limit: count,
    },
    noExtraKeys,
  ),
]);
export type AttentionItem = Static<typeof attentionItem>;
export type AttentionCode = AttentionItem['code'];
