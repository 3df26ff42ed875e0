import Type, { type Static } from 'typebox';
import { embeddedSize, modeView } from '../ensemble/ensemble.ts';
import { reasonData } from '../ensemble/reason.ts';
import { verdictView } from '../ensemble/verdict.ts';
import { alertView } from '../health/alerts.ts';
import { finding, healthVerdict } from '../health/health.ts';
import { localText } from '../local-text.ts';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { connectionProblem, inputMistake, reachResult } from './connection.ts';

const count = Type.Integer({ minimum: 0 });

/** A connection's saved schedule, and its backups in the directory `store`, before it leaves their tree. */
const leftBackups = Type.Object({ hasSchedule: Type.Boolean(), count, store: Type.String() }, noExtraKeys);
export type LeftBackups = Static<typeof leftBackups>;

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
    /** Present until the monitoring of a declared ensemble runs. Its state is then `unknown`, and its figures are not known. */
    startup: Type.Optional(Type.Union([Type.Literal('starting'), Type.Literal('failed')])),
    /** The distinct versions that the members last reported, such as "3.9.6". */
    versions: Type.Optional(Type.Array(Type.String())),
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
        noExtraKeys,
      ),
    ),
    /** Name of the leader; null if there is no leader. */
    leader: orNull(Type.String()),
    /** The member that is furthest behind the leader; null if there is no leader. */
    lag: orNull(Type.Object({ member: Type.String(), txns: count }, noExtraKeys)),
    writesPerSecond: orNull(Type.Number()),
    /** Client connections, as last reported. */
    connections: count,
    /** Set if no member currently reports its connections, so that `connections` is not a measurement. */
    isUncounted: Type.Optional(Type.Literal(true)),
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
  noExtraKeys,
);
export type EnsembleCard = Static<typeof ensembleCard>;
export type EnsembleState = EnsembleCard['state'];

export const ensembleList = Type.Object(
  {
    nowMs: wallMs,
    /** The ensembles that the user may see, the running ones first. */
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
    /** Probable mistakes in the configuration, in the words of the log. Only sent to admins. */
    configWarnings: Type.Optional(Type.Array(Type.String())),
  },
  noExtraKeys,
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
  noExtraKeys,
);
export type EnsembleHours = Static<typeof ensembleHours>;

const line = Type.String({ minLength: 1, maxLength: 1_000 });
const lines = Type.Array(line, { maxItems: 64 });

/** Settings of a connection that hold no secret. Each means the same as the flag of that name. */
export const connectionOptions = Type.Object(
  {
    probe: Type.Optional(Type.Boolean()),
    tap: Type.Optional(Type.Boolean()),
    backgroundReads: Type.Optional(Type.Boolean()),
    trustFoundMembers: Type.Optional(Type.Boolean()),
    adminPort: Type.Optional(Type.Integer({ minimum: 0, maximum: 65_535 })),
    proxy: Type.Optional(line),
    ssh: Type.Optional(line),
    /** With this option, the request's `servers` is not read. */
    kube: Type.Optional(line),
    kubeContext: Type.Optional(line),
    kerberos: Type.Optional(
      Type.Object(
        {
          principal: Type.Optional(line),
          keytab: Type.Optional(line),
          ticketCache: Type.Optional(line),
          servicePrincipal: Type.Optional(line),
        },
        noExtraKeys,
      ),
    ),
    serverLog: Type.Optional(lines),
    zookeeperAudit: Type.Optional(lines),
  },
  noExtraKeys,
);
export type ConnectionOptions = Static<typeof connectionOptions>;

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
        noExtraKeys,
      ),
    ),
    /**
     * TLS settings; null for plain TCP. `ca` holds the CA certificates, `own` the client certificate and its key. Both
     * are PEM text and may be empty. `serverName` is the name in the servers' certificates.
     */
    tls: orNull(
      Type.Object(
        {
          ca: Type.String({ maxLength: 32_768 }),
          own: Type.String({ maxLength: 32_768 }),
          serverName: Type.Optional(line),
        },
        noExtraKeys,
      ),
    ),
    options: Type.Optional(connectionOptions),
    proxyPassword: Type.Optional(line),
  },
  noExtraKeys,
);
export type AddEnsembleBody = Static<typeof addEnsembleBody>;

/** Request to read the text of "Add an ensemble" without connecting. `isTls` chooses the TLS port of a zoo.cfg. */
export const readConnectionBody = Type.Object(
  { servers: addEnsembleBody.properties.servers, isTls: Type.Boolean() },
  noExtraKeys,
);
export type ReadConnectionBody = Static<typeof readConnectionBody>;

const skipReason = Type.Union([
  Type.Literal('unknown'),
  Type.Literal('unsupported'),
  Type.Literal('variable'),
  Type.Literal('otherFile'),
  Type.Literal('unreadFile'),
  Type.Literal('noProfile'),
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

const readingStep = Type.Object(
  {
    kind: Type.Union([
      Type.Literal('variable'),
      Type.Literal('default'),
      Type.Literal('profile'),
      Type.Literal('file'),
      Type.Literal('key'),
    ]),
    name: Type.String(),
  },
  noExtraKeys,
);

/** The connection settings in the text, without passwords. */
export const readConnectionResult = Type.Object(
  {
    connect: orNull(Type.String()),
    isTls: Type.Boolean(),
    digestUser: orNull(Type.String()),
    saslUser: orNull(Type.String()),
    /** How the settings were found, if the text does not state them directly. */
    steps: Type.Optional(Type.Array(readingStep)),
    /** Settings that concern the connection, but would have no effect. */
    skipped: Type.Array(Type.Object({ key: Type.String(), why: skipReason }, noExtraKeys)),
    /** Why the text cannot be read, in English; null if it can. */
    mistake: orNull(Type.String()),
    /** The same in Chinese. */
    mistakeZh: Type.Optional(Type.String()),
  },
  noExtraKeys,
);
export type ReadConnectionResult = Static<typeof readConnectionResult>;

/** Results of the connection test for each server. If nothing was saved, `name` is null. */
export const addEnsembleResult = Type.Object(
  {
    name: orNull(Type.String()),
    hosts: reachResult.properties.hosts,
    /** Why nothing was saved, unless the test of the servers has failed. */
    refusal: Type.Optional(
      Type.Union([
        /** These servers belong to another ensemble than the first that answers. */
        Type.Object({ kind: Type.Literal('foreign'), addresses: Type.Array(Type.String()) }, noExtraKeys),
        /** These addresses would get a saved login for the first time. Repeat the edit with them in `trusted`. */
        Type.Object({ kind: Type.Literal('untrusted'), addresses: Type.Array(Type.String()) }, noExtraKeys),
        /** The edit leads to another tree. Repeat it with `isOtherTreeConfirmed`. */
        Type.Object({ kind: Type.Literal('otherTree'), backups: leftBackups }, noExtraKeys),
        /** `ssh` or `kubectl` opened no route. */
        Type.Object({ kind: Type.Literal('tunnel'), reason: reasonData }, noExtraKeys),
        /** A setting is unusable. The text is English; `mistake` is set if it can be translated. */
        Type.Object(
          { kind: Type.Literal('mistake'), text: Type.String(), mistake: Type.Optional(inputMistake) },
          noExtraKeys,
        ),
      ]),
    ),
  },
  noExtraKeys,
);
export type AddEnsembleResult = Static<typeof addEnsembleResult>;

const kubeScope = { context: Type.String({ maxLength: 1_000 }), namespace: Type.String({ maxLength: 253 }) };

/** An empty text stands for kubectl's default. Without a context, no cluster is asked. */
export const kubeChoicesBody = Type.Object(
  {
    ...kubeScope,
    /** Whether to repeat a login that has failed. Default: true. */
    retryLogin: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type KubeChoicesBody = Static<typeof kubeChoicesBody>;

/** The targets that the user's kubectl can connect to. */
export const kubeChoices = Type.Object(
  {
    ...kubeScope,
    contexts: Type.Array(Type.String()),
    /** Empty if the login may not list them. */
    namespaces: Type.Array(Type.String()),
    /** The Services and StatefulSets in the namespace that look like ZooKeeper. */
    names: Type.Array(Type.String()),
    /** Why the lists are incomplete. */
    failure: orNull(reasonData),
  },
  noExtraKeys,
);
export type KubeChoices = Static<typeof kubeChoices>;

const kubeLogin = Type.Object(
  {
    context: Type.String(),
    /** The login plugin's output, such as a URL and a code. */
    prompt: Type.String(),
  },
  noExtraKeys,
);
export type KubeLogin = Static<typeof kubeLogin>;

/** The login for which kubectl is waiting; null if there is none. */
export const pendingKubeLogin = Type.Object({ login: orNull(kubeLogin) }, noExtraKeys);

export const removeEnsembleBody = Type.Object({ name: Type.String({ maxLength: 63 }) }, noExtraKeys);

const secretKind = Type.Union([
  Type.Literal('digest'),
  Type.Literal('sasl'),
  Type.Literal('certificate'),
  Type.Literal('proxy'),
]);
export type SecretKind = Static<typeof secretKind>;

/** Request to replace the settings of a saved connection. It gets a new name if it then leads to another ensemble. */
export const editEnsembleBody = Type.Object(
  {
    ...removeEnsembleBody.properties,
    ...addEnsembleBody.properties,
    /** Saved secrets that stay, unless the request replaces them. */
    keep: Type.Array(secretKind, { maxItems: 4 }),
    /** New addresses that may get the saved secrets. */
    trusted: Type.Optional(lines),
    /** Whether the user knows what happens to the schedule and the backups if the edit leads to another tree. */
    isOtherTreeConfirmed: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type EditEnsembleBody = Static<typeof editEnsembleBody>;

export const switchEnsembleBody = Type.Object(
  {
    ...removeEnsembleBody.properties,
    part: Type.Union([
      Type.Literal('connection'),
      Type.Literal('probe'),
      Type.Literal('tap'),
      Type.Literal('trustFoundMembers'),
    ]),
    isOn: Type.Boolean(),
  },
  noExtraKeys,
);
export type SwitchEnsembleBody = Static<typeof switchEnsembleBody>;

/** A connection that was made on the page, without its secrets. */
export const savedConnection = Type.Object(
  {
    name: Type.String(),
    /** Its name before it led to another ensemble. */
    formerName: orNull(Type.String()),
    title: Type.String(),
    tag: orNull(Type.String()),
    connect: Type.String(),
    tls: orNull(Type.Object({ ca: Type.String(), serverName: Type.String() }, noExtraKeys)),
    options: connectionOptions,
    /** Which secrets are saved. `user` is empty for those that are no login. */
    secrets: Type.Array(Type.Object({ kind: secretKind, user: Type.String() }, noExtraKeys)),
    status: Type.Union([
      Type.Object({ kind: Type.Literal('connected') }, noExtraKeys),
      Type.Object({ kind: Type.Literal('connecting') }, noExtraKeys),
      Type.Object({ kind: Type.Literal('disconnected') }, noExtraKeys),
      /** The command line opened this ensemble, with its own settings. */
      Type.Object({ kind: Type.Literal('replaced') }, noExtraKeys),
      Type.Object({ kind: Type.Literal('problem'), problem: connectionProblem }, noExtraKeys),
      /** Its dashboard cannot start. The text is English. */
      Type.Object({ kind: Type.Literal('failed'), fault: Type.String() }, noExtraKeys),
    ]),
    /** The connection as a vivarium.yaml. */
    yaml: Type.String(),
  },
  noExtraKeys,
);
export type SavedConnection = Static<typeof savedConnection>;
