import Type, { type Static } from 'typebox';
import { closed, orNull, wallMs, znodePath } from './scalars.ts';

/** A count; null if it could not be read. */
const known = orNull(Type.Integer({ minimum: 0 }));

/** Holder of an exclusive role, such as Kafka's controller. `unknown` if the holder could not be read. */
export const roleHolder = Type.Union([
  Type.Object({ is: Type.Literal('held'), by: Type.String() }, closed),
  Type.Object({ is: Type.Literal('vacant') }, closed),
  Type.Object({ is: Type.Literal('unknown') }, closed),
]);
export type RoleHolder = Static<typeof roleHolder>;

/** State of an application, as far as its znodes show it. The page renders it as a sentence. */
export const applicationFacts = Type.Union([
  Type.Object({ kind: Type.Literal('kafka'), brokers: known, controller: roleHolder, topics: known }, closed),
  Type.Object(
    {
      kind: Type.Literal('clickhouse'),
      /** Number of ClickHouse servers, counted as the number of sessions that have an active table replica. */
      servers: known,
      tables: Type.Integer({ minimum: 0 }),
      replicas: Type.Integer({ minimum: 0 }),
      /** Number of table replicas whose ClickHouse server is not connected. */
      inactive: known,
      /** Whether some tables were not read, so that the counts may be too low. */
      isPartial: Type.Boolean(),
    },
    closed,
  ),
  Type.Object({ kind: Type.Literal('solr'), nodes: known, overseer: roleHolder, collections: known }, closed),
  Type.Object(
    { kind: Type.Literal('hbase'), regionServers: known, master: roleHolder, standbys: known },
    closed,
  ),
  /** A name service of HDFS. Standby name nodes have no znodes. */
  Type.Object({ kind: Type.Literal('hdfs'), active: roleHolder }, closed),
  /** A YARN cluster. Standby resource managers have no znodes. */
  Type.Object({ kind: Type.Literal('yarn'), active: roleHolder }, closed),
  Type.Object(
    { kind: Type.Literal('druid'), servers: known, coordinator: roleHolder, overlord: roleHolder },
    closed,
  ),
  Type.Object({ kind: Type.Literal('flink'), jobManagers: known, leader: roleHolder, jobs: known }, closed),
  /** A Pulsar cluster. `bookies` is null if the count is unreadable or BookKeeper keeps its znodes elsewhere. */
  Type.Object({ kind: Type.Literal('pulsar'), brokers: known, leader: roleHolder, bookies: known }, closed),
  Type.Object({ kind: Type.Literal('bookkeeper'), bookies: known, readOnly: known }, closed),
  Type.Object(
    {
      kind: Type.Literal('dubbo'),
      services: Type.Integer({ minimum: 0 }),
      providers: Type.Integer({ minimum: 0 }),
      /** Number of consumers; null with Dubbo 3's application-level registration, where consumers have no znodes. */
      consumers: known,
      /** Whether some services were not read, so that the counts may be too low. */
      isPartial: Type.Boolean(),
    },
    closed,
  ),
  /** Curator's service discovery. */
  Type.Object(
    {
      kind: Type.Literal('discovery'),
      services: Type.Integer({ minimum: 0 }),
      instances: Type.Integer({ minimum: 0 }),
      isPartial: Type.Boolean(),
    },
    closed,
  ),
  /** A group: a znode whose children are ephemeral nodes of several clients. */
  Type.Object({ kind: Type.Literal('group'), members: Type.Integer({ minimum: 0 }) }, closed),
]);
export type ApplicationFacts = Static<typeof applicationFacts>;
export type ApplicationKind = ApplicationFacts['kind'];

export const clientRole = Type.Union([
  Type.Literal('broker'),
  Type.Literal('replica'),
  Type.Literal('node'),
  Type.Literal('master'),
  Type.Literal('standby'),
  Type.Literal('regionServer'),
  Type.Literal('nameNode'),
  Type.Literal('resourceManager'),
  Type.Literal('coordinator'),
  Type.Literal('overlord'),
  Type.Literal('historical'),
  Type.Literal('middleManager'),
  Type.Literal('router'),
  Type.Literal('server'),
  Type.Literal('jobManager'),
  Type.Literal('standbyJobManager'),
  Type.Literal('bookie'),
  Type.Literal('provider'),
  Type.Literal('consumer'),
  Type.Literal('instance'),
  Type.Literal('member'),
]);
export type ClientRole = Static<typeof clientRole>;

/** A session and its role in an application, such as broker 3 or region server rs2. `name` may be empty. */
export const applicationClient = Type.Object(
  { session: Type.String(), role: clientRole, name: Type.String(), path: znodePath },
  closed,
);
export type ApplicationClient = Static<typeof applicationClient>;

export const applicationView = Type.Object(
  {
    root: znodePath,
    /** Confidence of the detection: `probable` if other software could have the same znodes. */
    certainty: Type.Union([Type.Literal('certain'), Type.Literal('probable')]),
    facts: applicationFacts,
    /** Sessions of the application, identified by alias. The list is incomplete for a large application. */
    clients: Type.Array(applicationClient),
  },
  closed,
);
export type ApplicationView = Static<typeof applicationView>;

/** Applications that use the ensemble, each identified by its root znode. */
export const applicationList = Type.Object(
  {
    atMs: wallMs,
    applications: Type.Array(applicationView),
    /** Whether the search reached its limit of znode reads, so that there may be more applications. */
    isPartial: Type.Boolean(),
  },
  closed,
);
export type ApplicationList = Static<typeof applicationList>;
