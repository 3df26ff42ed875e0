import Type, { type Static } from 'typebox';
import { alertView } from './alerts.ts';
import { reachResult } from './connection.ts';
import { embeddedSize, modeView, verdictView } from './ensemble.ts';
import { finding, healthVerdict } from './health.ts';
import { localText } from './local-text.ts';
import { closed, orNull, wallMs } from './scalars.ts';

const count = Type.Integer({ minimum: 0 });

/** Summary of one ensemble for the list of ensembles. The page turns the data into text. */
export const ensembleCard = Type.Object(
  {
    /** Name used in URLs. */
    name: Type.String(),
    title: Type.String(),
    embeddedSize: Type.Optional(embeddedSize),
    /** Short label of the ensemble, such as PROD; null if it has none. */
    tag: orNull(Type.String()),
    state: Type.Union([
      /** The ensemble has no quorum, so writes fail. */
      Type.Literal('noQuorum'),
      /** No member has answered for some time. */
      Type.Literal('unknown'),
      /** The ensemble works, but has a problem that needs attention. */
      Type.Literal('attention'),
      /** The ensemble works, but has a problem that needs attention soon. */
      Type.Literal('soon'),
      Type.Literal('well'),
    ]),
    /** When the ensemble entered this state; null if unknown. */
    sinceMs: orNull(wallMs),
    verdict: verdictView,
    members: Type.Array(
      Type.Object(
        {
          name: Type.String(),
          /** Leader, follower and so on; null while the member does not answer. */
          mode: orNull(modeView),
          /** Null while the member's state is not known yet. */
          isDown: orNull(Type.Boolean()),
          isBehind: Type.Boolean(),
          /** Set if the member is known only from the configuration. */
          isUnobserved: Type.Optional(Type.Literal(true)),
        },
        closed,
      ),
    ),
    /** Name of the leader; null if there is no leader. */
    leader: orNull(Type.String()),
    /** The member that is furthest behind the leader; null if there is no leader. */
    lag: orNull(Type.Object({ member: Type.String(), txns: count }, closed)),
    writesPerSecond: orNull(Type.Number()),
    /** Client connections, as last reported. */
    connections: count,
    /** Active alerts, the most important first. */
    alerts: Type.Array(alertView),
    health: Type.Optional(healthVerdict),
    /** The worst findings of the levels now and soon that are not muted. */
    findings: Type.Optional(Type.Array(finding)),
    /** Kinds of applications detected on this ensemble, such as Kafka. */
    uses: Type.Array(Type.String()),
    /**
     * Names of other users who are viewing this ensemble. Sent only to operators, and only if the ensemble is
     * unhealthy.
     */
    openBy: Type.Array(Type.String()),
    /** Whether the ensemble was added in the web UI, and so can be removed there. */
    isAdded: Type.Boolean(),
  },
  closed,
);
export type EnsembleCard = Static<typeof ensembleCard>;
export type EnsembleState = EnsembleCard['state'];

export const ensembleList = Type.Object(
  {
    nowMs: wallMs,
    /** The ensembles that the user may see, in the order in which the dashboard started monitoring them. */
    ensembles: Type.Array(ensembleCard),
    /** The product's name of each kind of application in `uses`. */
    kinds: Type.Record(Type.String(), localText),
    /** Whether this person may add ensembles on the page. */
    canAdd: Type.Boolean(),
    /**
     * Error in the configuration file, with its line number; the last valid configuration stays in effect. Only sent to
     * admins.
     */
    configFault: orNull(Type.String()),
  },
  closed,
);
export type EnsembleList = Static<typeof ensembleList>;

/**
 * Write rate of each ensemble over the last hour, keyed by ensemble name. There is one value per minute, oldest first.
 * A value is in writes per second, or null if it is unknown.
 */
export const ensembleHours = Type.Object(
  {
    /** End time of the newest one-minute interval in `hours`. */
    toMs: wallMs,
    hours: Type.Record(Type.String(), Type.Array(orNull(Type.Number()))),
  },
  closed,
);
export type EnsembleHours = Static<typeof ensembleHours>;

/** Request to add an ensemble from the web UI of `vivarium up`. */
export const addEnsembleBody = Type.Object(
  {
    /** A connect string, or the text of a file that has one: zoo.cfg, server.properties, hbase-site.xml and others. */
    servers: Type.String({ minLength: 1, maxLength: 32_768 }),
    /** Display name of the ensemble. If empty, the address of the first server is used. */
    title: Type.String({ maxLength: 80 }),
    tag: orNull(Type.String({ pattern: '^[A-Za-z0-9_-]{1,20}$' })),
    /** Credentials for the `digest` scheme, as `user:password`. */
    login: orNull(Type.String({ pattern: '^[^:]+:.+$', maxLength: 1_000 })),
    /** Credentials for a SASL login by DIGEST-MD5. */
    sasl: Type.Optional(
      Type.Object(
        {
          username: Type.String({ minLength: 1, maxLength: 1_000 }),
          password: Type.String({ maxLength: 1_000 }),
        },
        closed,
      ),
    ),
    /**
     * TLS settings; null for plain TCP. `ca` holds the CA certificates, `own` the client certificate and its key. Both
     * are PEM text and may be empty.
     */
    tls: orNull(
      Type.Object(
        { ca: Type.String({ maxLength: 32_768 }), own: Type.String({ maxLength: 32_768 }) },
        closed,
      ),
    ),
  },
  closed,
);
export type AddEnsembleBody = Static<typeof addEnsembleBody>;

/** Request to read the text of "Add an ensemble" without connecting. `isTls` chooses the TLS port of a zoo.cfg. */
export const readConnectionBody = Type.Object(
  { servers: addEnsembleBody.properties.servers, isTls: Type.Boolean() },
  closed,
);
export type ReadConnectionBody = Static<typeof readConnectionBody>;

const skipReason = Type.Union([
  Type.Literal('unknown'),
  Type.Literal('unsupported'),
  Type.Literal('variable'),
  Type.Literal('ofServer'),
  Type.Literal('noHost'),
  Type.Literal('tlsOff'),
  Type.Literal('turnedOff'),
  Type.Literal('noSection'),
  Type.Literal('noLogin'),
  Type.Literal('localFile'),
  Type.Literal('empty'),
  Type.Literal('loopback'),
]);

/** The connection settings in the text, without passwords. */
export const readConnectionResult = Type.Object(
  {
    connect: orNull(Type.String()),
    isTls: Type.Boolean(),
    digestUser: orNull(Type.String()),
    saslUser: orNull(Type.String()),
    /** Settings that concern the connection, but would have no effect. */
    skipped: Type.Array(Type.Object({ key: Type.String(), why: skipReason }, closed)),
    /** Why the text cannot be read, in English; null if it can. */
    mistake: orNull(Type.String()),
  },
  closed,
);
export type ReadConnectionResult = Static<typeof readConnectionResult>;

/** Results of the connection test for each server. If no server passed, nothing was added and `name` is null. */
export const addEnsembleResult = Type.Object(
  { name: orNull(Type.String()), hosts: reachResult.properties.hosts },
  closed,
);
export type AddEnsembleResult = Static<typeof addEnsembleResult>;

export const removeEnsembleBody = Type.Object({ name: Type.String({ maxLength: 63 }) }, closed);
