import Type, { type Static } from 'typebox';
import { findingLevel } from '../health/health.ts';
import { localText } from '../local-text.ts';
import { isMasked, noExtraKeys, orNull, wallMs, znodePath } from '../scalars.ts';

/** A count; null if it could not be read. */
const known = orNull(Type.Integer({ minimum: 0 }));

/** Holder of an exclusive role, such as Kafka's controller. `unknown` if the holder could not be read. */
export const roleHolder = Type.Union([
  Type.Object({ is: Type.Literal('held'), by: Type.String() }, noExtraKeys),
  Type.Object({ is: Type.Literal('vacant') }, noExtraKeys),
  Type.Object({ is: Type.Literal('unknown'), isMasked }, noExtraKeys),
]);
export type RoleHolder = Static<typeof roleHolder>;

/** A value that an application's znodes show: a count, a flag, or the holder of a role. */
const factValue = Type.Union([known, Type.Boolean(), roleHolder]);

const count = Type.Optional(known);
const holder = Type.Optional(roleHolder);

/** The values that the API promises by name. A recogniser can send others without declaring them. */
const declaredFacts = Type.Object(
  {
    /** Id of the application, such as `kafka`. */
    kind: Type.String(),
    /** Whether some znodes were not read, so that the counts may be too low. */
    isPartial: Type.Optional(Type.Boolean()),
    /** Whether Kafka's `controller` is a KRaft controller. `brokers` then counts only those in ZooKeeper mode. */
    isKraft: Type.Optional(Type.Boolean()),
    /** Whether a rollback from KRaft has left Kafka's znode `migration` behind. */
    isMigrationLeft: Type.Optional(Type.Boolean()),
    /** For Pulsar, also null if BookKeeper keeps its znodes elsewhere. */
    bookies: count,
    brokers: count,
    collections: count,
    /** Null with Dubbo 3's application-level registration, where consumers have no znodes. */
    consumers: count,
    /** Table replicas whose ClickHouse server is not connected. */
    inactive: count,
    instances: count,
    jobManagers: count,
    jobs: count,
    members: count,
    nodes: count,
    providers: count,
    readOnly: count,
    regionServers: count,
    replicas: count,
    /** For ClickHouse, the number of sessions that have an active table replica. */
    servers: count,
    services: count,
    standbys: count,
    tables: count,
    /** Estimated number of all ClickHouse tables, if only the first `tables` were read. Each shard counts as one. */
    tablesEstimate: count,
    topics: count,
    /** Active server of an HDFS name service or a YARN cluster. Standbys have no znodes. */
    active: holder,
    controller: holder,
    coordinator: holder,
    leader: holder,
    master: holder,
    overlord: holder,
    overseer: holder,
  },
  { additionalProperties: factValue },
);

/** State of an application, as far as its znodes show it. */
export type RecognisedFacts = Static<typeof declaredFacts> &
  Readonly<Record<string, Static<typeof factValue> | string>>;
export type ApplicationKind = RecognisedFacts['kind'];
const applicationFacts = Type.Unsafe<RecognisedFacts>(declaredFacts);

/** Id of a session's role in an application, such as `broker`. */
export const clientRole = Type.String();

/** A session and its role in an application, such as broker 3 or region server rs2. `name` may be empty. */
export const applicationClient = Type.Object(
  {
    session: Type.String(),
    role: clientRole,
    name: Type.String(),
    path: znodePath,
    /** The effect of ending the session, as sentences. */
    impact: localText,
  },
  noExtraKeys,
);
export type ApplicationClient = Static<typeof applicationClient>;

export const applicationView = Type.Object(
  {
    /** `KIND:ROOT`, such as `solr:/solr`. */
    id: Type.String(),
    name: localText,
    root: znodePath,
    /** Who is live and who leads, as sentences. */
    summary: localText,
    /** The level of its worst problem, however brief; null if it has none. */
    worst: orNull(findingLevel),
    /** `degraded`: a process has left or a unit lacks copies, which need not be a problem. `retired`: it was forgotten. */
    condition: Type.Optional(
      Type.Union([
        Type.Literal('complete'),
        Type.Literal('degraded'),
        Type.Literal('partlyRead'),
        Type.Literal('retired'),
      ]),
    ),
    /** Confidence of the detection: `probable` if other software could have the same znodes. */
    certainty: Type.Union([Type.Literal('certain'), Type.Literal('probable')]),
    facts: applicationFacts,
    /** Sessions of the application, identified by alias. The list is incomplete for a large application. */
    clients: Type.Array(applicationClient),
  },
  noExtraKeys,
);
export type RecognisedApplication = Static<typeof applicationView>;

/** Applications that use the ensemble, each identified by its root znode. */
export const applicationList = Type.Object(
  {
    atMs: wallMs,
    applications: Type.Array(applicationView),
    /** The words before a client's name, such as "HBase master", for each role of every kind of application. */
    roles: Type.Record(Type.String(), localText),
    /** The product's name of every kind. */
    kinds: Type.Record(Type.String(), localText),
    /** Whether the search reached its limit of znode reads, so that there may be more applications. */
    isPartial: Type.Boolean(),
  },
  noExtraKeys,
);
export type RecognisedApplications = Static<typeof applicationList>;
