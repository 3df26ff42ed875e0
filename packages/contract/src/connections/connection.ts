import Type, { type Static } from 'typebox';
import { reasonData } from '../ensemble/reason.ts';
import { noExtraKeys, orNull } from '../scalars.ts';

/** Request to test the connection to each server in `hosts`, a list of the form `host:port,…`. */
export const reachBody = Type.Object({ hosts: Type.String({ minLength: 1, maxLength: 2_000 }) }, noExtraKeys);

export const clientPorts = Type.Object(
  { ports: Type.Array(Type.Integer({ minimum: 1, maximum: 65_535 }), { maxItems: 16 }) },
  noExtraKeys,
);

/** Steps of reaching a server, in order. `srvr` checks whether it answers like a ZooKeeper server. */
export const connectionStep = Type.Union([
  Type.Literal('resolve'),
  Type.Literal('port'),
  Type.Literal('tls'),
  Type.Literal('srvr'),
  Type.Literal('login'),
  Type.Literal('permissions'),
]);
export type ConnectionStep = Static<typeof connectionStep>;

/** Why a step of connecting to a server failed. `ProblemTexts` explains each kind and suggests a fix. */
export const problemKind = Type.Union([
  /** `about` is kubernetes if the dashboard runs in a pod. */
  Type.Literal('noAddress'),
  Type.Literal('noNameServer'),
  /**
   * If the address is the loopback of the dashboard's own container, `about` is docker, podman or kubernetes. It is
   * pagePort if the address is the dashboard's machine, and the page has the default port of the AdminServer.
   * It is forward if the address is on the loopback, and has led to an ensemble on other hosts.
   */
  Type.Literal('refused'),
  /** `about` is accepted if the port accepted the connection. */
  Type.Literal('noAnswer'),
  Type.Literal('noRoute'),
  /** TLS is configured, but the port does not use it. */
  Type.Literal('notTls'),
  Type.Literal('expired'),
  Type.Literal('notYetValid'),
  Type.Literal('selfSigned'),
  Type.Literal('unknownCa'),
  Type.Literal('wrongName'),
  /** `about` is the TLS alert or, if our certificate has expired, its end as an ISO 8601 time. */
  Type.Literal('clientCertificate'),
  Type.Literal('handshake'),
  /** The dashboard cannot read one of its own certificates, keys or secrets. */
  Type.Literal('ownFiles'),
  /** The port uses TLS, but the dashboard is not configured to use TLS. */
  Type.Literal('wantsTls'),
  /** `about` is the end of our certificate, if that has expired. */
  Type.Literal('closed'),
  Type.Literal('notZooKeeper'),
  Type.Literal('notServing'),
  Type.Literal('credentials'),
  Type.Literal('noSasl'),
  /** A Kerberos login failed; `about` has the message of the Kerberos library. */
  Type.Literal('kerberosModule'),
  Type.Literal('kerberosLibrary'),
  Type.Literal('kerberosNoTicket'),
  Type.Literal('kerberosKeytab'),
  Type.Literal('kerberosPrincipal'),
  Type.Literal('kerberosService'),
  Type.Literal('kerberosClock'),
  Type.Literal('kerberosNoKdc'),
  Type.Literal('kerberosRefused'),
  Type.Literal('kerberosNotOffered'),
  Type.Literal('kerberosOther'),
  Type.Literal('loginRequired'),
  Type.Literal('noChroot'),
  Type.Literal('mayNotRead'),
  /** The SOCKS proxy, which `about` names, fails. Nothing is known about the server. */
  Type.Literal('proxyDown'),
  Type.Literal('proxyNotSocks'),
  Type.Literal('proxyLogin'),
  /** The proxy works, but did not connect to the server. */
  Type.Literal('notForwarded'),
  /** The tunnel of `ssh` or `kubectl` fails, and `reason` says why. Nothing is known about the server. */
  Type.Literal('tunnel'),
  Type.Literal('other'),
]);
export type ProblemKind = Static<typeof problemKind>;

/** The source of a connection's settings: the dashboard's form, vivarium.yaml, or flags and the files they name. */
export const settingsPlace = Type.Union([Type.Literal('form'), Type.Literal('file'), Type.Literal('flags')]);
export type SettingsPlace = Static<typeof settingsPlace>;

/** A mistake in the settings that is found without connecting. */
export const inputMistake = Type.Union([
  Type.Literal('noCa'),
  Type.Literal('noCertificate'),
  Type.Literal('noKey'),
  Type.Literal('encryptedKey'),
  Type.Literal('keyMismatch'),
  Type.Literal('jumpHost'),
  Type.Literal('proxyUser'),
]);
export type InputMistake = Static<typeof inputMistake>;

const problem = {
  kind: problemKind,
  /** Detail that depends on `kind`: the names in a certificate, a file name, a path, or an error message. */
  about: orNull(Type.String()),
  /** The host name that we connected to, if `kind` is `wrongName`. */
  asked: Type.Optional(Type.String()),
  reason: Type.Optional(reasonData),
};

/** Why the dashboard has no connection, or cannot read through it. */
export const connectionProblem = Type.Object(
  {
    ...problem,
    step: connectionStep,
    server: Type.String(),
    /** Discovered members that are serving, but are not trusted with the credentials. */
    withheldFrom: Type.Optional(Type.Array(Type.String())),
  },
  noExtraKeys,
);
export type ConnectionProblem = Static<typeof connectionProblem>;

/**
 * Result of one step of a connection test. The test stops at the first failed step. The cause of a failure is given
 * only for the dashboard's own ensemble. For other addresses, the result does not reveal whether the port is closed,
 * filtered or used by something other than ZooKeeper.
 */
export const reachStep = Type.Object(
  {
    step: connectionStep,
    ok: Type.Boolean(),
    tookMs: Type.Number(),
    /** Output of the step: resolved address, `srvr` response or identities; null if it failed or has no output. */
    text: orNull(Type.String()),
    problem: Type.Optional(Type.Object(problem, noExtraKeys)),
  },
  noExtraKeys,
);
export type ReachStep = Static<typeof reachStep>;

export const reachResult = Type.Object(
  { hosts: Type.Array(Type.Object({ host: Type.String(), steps: Type.Array(reachStep) }, noExtraKeys)) },
  noExtraKeys,
);
export type ReachResult = Static<typeof reachResult>;
