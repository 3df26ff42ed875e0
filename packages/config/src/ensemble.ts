import { applications } from './applications.ts';
import { backups } from './backups.ts';
import { hostAndPort } from './client-files/written-setting.ts';
import { Field, list, mapping, type ValueOf } from './field.ts';
import { choice, filePath, flag, flagAt, password, text } from './field-types.ts';
import { guardedPaths } from './guard-paths.ts';
import { kerberos } from './kerberos.ts';
import { ROUTE_FIELDS } from './route.ts';
import { kubeConnectString, tunnelOf } from './tunnel.ts';
import { watch } from './watch.ts';
import type { ParsedAddress, YamlValue } from './yaml-value.ts';

/** A validated entry of `ensembles:`. Missing values are null or empty. Secrets are not read yet. */
export type DeclaredEnsemble = ValueOf<typeof ensemble>;
export type DeclaredLogin = ValueOf<typeof plainLogin> | ValueOf<typeof saslLogin>;
export type DeclaredTls = ValueOf<typeof tlsFiles>;

const NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;
/** The stricter rule for the names in a vivarium.yaml, which are also the names of folders. */
export const FOLDER_NAME = /^[a-z0-9][a-z0-9._-]{0,62}$/;

const schemeOf = (login: YamlValue): string | undefined => login.key('scheme').text()?.toLowerCase();

const loginKeys = {
  scheme: text('digest or sasl.')
    .map((scheme) => scheme.toLowerCase())
    .required('use digest, or sasl with a username'),
  secret: password('For digest, user:password. For sasl, the password.').required(({ at, mapping }) => {
    if (/^(?:kerberos|gssapi)$/.test(schemeOf(mapping) ?? ''))
      return mapping.wrong('Kerberos is configured outside auth: use kerberos: { keytab: FILE }');
    const file = schemeOf(mapping) === 'digest' ? 'a file that contains user:password' : 'a file';
    return at.wrong(`is missing: specify ${file} as { file: … }`);
  }),
};
const plainLogin = mapping('Credentials.', loginKeys);
const saslLogin = mapping('Credentials.', {
  ...loginKeys,
  username: text('User name; required for sasl.').required('specify the user from the JAAS file'),
}).map(({ scheme: _, ...keys }) => ({ scheme: 'sasl', ...keys }) as const);
const login = new Field<DeclaredLogin>({ ...saslLogin.schema, required: plainLogin.schema.required }, (at) =>
  (schemeOf(at) === 'sasl' ? saslLogin : plainLogin).read(at),
);

const tlsFiles = mapping('Files in PEM, PKCS#12 or JKS format.', {
  /** Null for the authorities that Node.js trusts. */
  ca: filePath('CA certificates. Default: those trusted by Node.js.'),
  caPassword: password('Password for the ca file.'),
  cert: filePath('Certificate that Vivarium presents to the servers.'),
  key: filePath('Private key, if not in the certificate file.'),
  password: password('Private key password.'),
  /** Null to expect the host that we connect to. */
  serverName: text('Expected name in server certificates. Default: the host in connect.'),
  checkName: flag('Set to false to accept any name in server certificates.').default(true),
}).check(({ cert, key }, at) =>
  key !== null && cert === null
    ? at.key('key').wrong('cert is missing: specify the certificate for this key')
    : null,
);

export const ensemble = mapping('An external ensemble.', {
  name: text('Used in URLs and as the directory name. Never change it.')
    .withSchema({ pattern: FOLDER_NAME.source })
    .check((name) =>
      NAME.test(name)
        ? null
        : `"${name}" must contain only letters, digits, dots and hyphens, because it is used in URLs`,
    )
    .required('add a short, permanent name, such as name: prod'),
  title: text('Display name.'),
  tag: text(
    'Label for access and alert rules. PROD, or a similar tag such as prod-eu, locks writes.',
  ).nonBlank(),
  connect: text('Comma-separated host:port list of servers. Required without kube.')
    .required('specify a comma-separated host:port list of servers')
    .unless('kube'),
  chroot: text('Shows only this subtree, as the root of all paths.'),
  auth: list('Credentials sent on every connection.', login).check((logins) =>
    logins.filter(({ scheme }) => scheme === 'sasl').length > 1 ? 'only one sasl entry is allowed' : null,
  ),
  kerberos,
  /** Null for plain TCP. */
  tls: new Field(
    { description: 'Uses TLS to connect to the servers.', anyOf: [{ type: 'boolean' }, tlsFiles.schema] },
    tlsAt,
  ),
  ...ROUTE_FIELDS,
  watch,
  writes: mapping('Safeguards for writes.', {
    mode: choice(
      'Least restrictive mode the dashboard can select. Default: locked if tagged PROD, otherwise any.',
      ['open', 'review', 'locked'],
    ).nonBlank(),
    protect: guardedPaths('Paths where writes require confirmation.', 'protected'),
    reason: choice('Whether each write requires a reason.', ['required', 'optional'])
      .nonBlank()
      .map((reason) => reason === 'required')
      .default(false, 'optional')
      .as('isReasonRequired'),
    approval: choice('With subtree, a second person must approve subtree writes.', ['none', 'subtree'])
      .nonBlank()
      .default('none'),
    approver: choice('With person, API tokens cannot approve. Default: anyone.', [
      'anyone',
      'person',
    ]).nonBlank(),
  })
    .nonBlank()
    .check(({ approval, approver }, at) =>
      approver === 'person' && approval === 'none'
        ? at.key('approver').wrong('has no effect without approval: add approval: subtree')
        : null,
    )
    .map(({ approver, ...keys }) => ({ ...keys, ...(approver === null ? {} : { approver }) }) as const),
  mask: guardedPaths('Paths whose values are hidden. A `*` segment matches any one name.', 'hidden'),
  maskSecrets: flag('Hides application keys and passwords anywhere in the tree.').withSchema({
    default: true,
  }),
  backups,
  applications,
}).map(
  ({ chroot, kerberos, proxy, ssh, kube, kubeContext, maskSecrets, backups, applications, ...keys }, at) => {
    if (kerberos !== null && keys.auth.some(({ scheme }) => scheme === 'sasl'))
      throw at
        .key('kerberos')
        .wrong('only one SASL mechanism is allowed: remove either kerberos or the sasl entry in auth');
    const tunnel = tunnelOf({ proxy, ssh, kube, kubeContext }, (key, mistake) => at.key(key).wrong(mistake));
    if (kube !== null && keys.connect !== null)
      throw at.key('connect').wrong('kube discovers the servers: remove either kube or connect');
    const connect = tunnel?.kind === 'kube' ? kubeConnectString(tunnel) : (keys.connect ?? '');
    return {
      ...keys,
      ...(tunnel === null ? {} : { tunnel }),
      ...(kerberos === null ? {} : { kerberos }),
      ...(proxy === null ? {} : { proxy }),
      ...(maskSecrets === null ? {} : { maskSecrets }),
      ...(backups === null ? {} : { backups }),
      ...(applications.length === 0 ? {} : { applications }),
      ...addressOf(connect, chroot, at),
    } as const;
  },
);

function tlsAt(at: YamlValue): DeclaredTls | null {
  if (at.kind === 'mapping') return tlsFiles.read(at.with({ path: 'tls' }));
  return flagAt(at) === true ? tlsFiles.read(at.with({ isMissing: true })) : null;
}

interface Address {
  /** The servers and the chroot as one connect string. */
  readonly connect: string;
  /** The chroot as the client reads it; absent if there is none. Guards use this, and never search `connect`. */
  readonly chroot?: string;
}

function addressOf(written: string, chroot: string | null, entry: YamlValue): Address {
  if (chroot === null || chroot === '/') return addressAt(written, entry.key('connect'));
  const { hosts, chroot: own } = parsed(written, entry.key('connect'));
  const at = entry.key('chroot');
  if (!chroot.startsWith('/')) throw at.wrong(`${chroot} must start with /`);
  if (own !== '') throw at.wrong(`connect already includes the chroot ${own}: set it in only one place`);
  // The written text may end with a quote or a query, behind which a chroot would be lost.
  const servers = hosts?.map(({ host, port }) => hostAndPort(host, String(port))).join(',');
  return addressAt((servers ?? written.trim().replace(/\/$/, '')) + chroot, at);
}

function addressAt(connect: string, at: YamlValue): Address {
  const { chroot } = parsed(connect, at);
  return { connect, ...(chroot === '' ? {} : { chroot }) };
}

/** @throws ConfigError if the connect string is invalid */
function parsed(connect: string, at: YamlValue): ParsedAddress {
  try {
    return at.file.parseConnect(connect);
  } catch (error) {
    // The parser's advice for a login names a flag.
    const hasLogin = /:.*@/.test(connect);
    throw at.wrong(
      hasLogin ? 'credentials do not belong in the connect string: use auth' : (error as Error).message,
    );
  }
}
