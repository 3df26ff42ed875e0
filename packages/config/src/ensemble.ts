import { applications } from './applications.ts';
import { backups } from './backups.ts';
import { hostAndPort } from './client-files/written-setting.ts';
import { Field, list, mapping, type ValueOf } from './field.ts';
import { choice, filePath, flag, flagAt, password, text } from './field-types.ts';
import { guardedPaths } from './guard-paths.ts';
import { kerberos } from './kerberos.ts';
import { tagWarning } from './prod-tag.ts';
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
    .required('digest, or sasl with a username'),
  secret: password('For digest, user:password. For sasl, the password.').required(({ at, mapping }) => {
    if (/^(?:kerberos|gssapi)$/.test(schemeOf(mapping) ?? ''))
      return mapping.wrong('Kerberos has its own key beside auth: write kerberos: { keytab: FILE }');
    const file = schemeOf(mapping) === 'digest' ? 'a file that holds user:password' : 'a file';
    return at.wrong(`is missing: ${file}, as { file: … }`);
  }),
};
const plainLogin = mapping('A login.', loginKeys);
const saslLogin = mapping('A login.', {
  ...loginKeys,
  username: text('Name of the user; required for sasl.').required('the user of the jaas file'),
}).map(({ scheme: _, ...keys }) => ({ scheme: 'sasl', ...keys }) as const);
const login = new Field<DeclaredLogin>({ ...saslLogin.schema, required: plainLogin.schema.required }, (at) =>
  (schemeOf(at) === 'sasl' ? saslLogin : plainLogin).read(at),
);

const tlsFiles = mapping('Files in PEM, PKCS#12 or JKS format.', {
  /** Null for the authorities that Node.js trusts. */
  ca: filePath('Certificates of the authority. Default: those that Node.js trusts.'),
  caPassword: password('Password of the file in ca.'),
  cert: filePath('Certificate that Vivarium presents to the servers.'),
  key: filePath('Private key, if it is not in the file of the certificate.'),
  password: password('Password of the private key.'),
  /** Null to expect the host that we connect to. */
  serverName: text('Name in the certificates of the servers. Default: the host in connect.'),
  checkName: flag('false accepts a server certificate with any name.').default(true),
}).check(({ cert, key }, at) =>
  key !== null && cert === null ? at.key('key').wrong('cert is missing: the certificate of this key') : null,
);

export const ensemble = mapping('An ensemble that runs elsewhere.', {
  name: text('Used in URLs and as the folder name. Never change it.')
    .withSchema({ pattern: FOLDER_NAME.source })
    .check((name) =>
      NAME.test(name) ? null : `"${name}" is used in URLs: write letters, digits, dots and hyphens`,
    )
    .required('a short one that never changes, as in name: prod'),
  title: text('Name to show.'),
  tag: text(
    'Label that access and alert rules can name. With PROD, writes are locked until somebody unlocks them.',
  ),
  connect: text('host:port of its servers, with commas between them. Required without kube.')
    .required('host:port of its servers, with commas between them')
    .unless('kube'),
  chroot: text('Shows only this subtree, as the root of all paths.'),
  auth: list('Credentials that are sent on every connection.', login).check((logins) =>
    logins.filter(({ scheme }) => scheme === 'sasl').length > 1
      ? 'a session has one login of scheme sasl'
      : null,
  ),
  kerberos,
  /** Null for plain TCP. */
  tls: new Field(
    { description: 'TLS to the servers.', anyOf: [{ type: 'boolean' }, tlsFiles.schema] },
    tlsAt,
  ),
  ...ROUTE_FIELDS,
  watch,
  writes: mapping('Safeguards for writes.', {
    mode: choice(
      'The least strict mode that the page may select. Default: locked with the tag PROD, otherwise any.',
      ['open', 'review', 'locked'],
    ),
    protect: guardedPaths('Paths whose writes must be confirmed.', 'protected'),
    reason: choice('Whether each write needs a reason.', ['required', 'optional'])
      .map((reason) => reason === 'required')
      .default(false, 'optional')
      .as('isReasonRequired'),
    approval: choice('subtree: a second person approves writes to whole subtrees.', [
      'none',
      'subtree',
    ]).default('none'),
    approver: choice('person: an API token cannot approve. Default: anyone.', ['anyone', 'person']),
  })
    .check(({ approval, approver }, at) =>
      approver === 'person' && approval === 'none'
        ? at.key('approver').wrong('nothing needs approval: add approval: subtree')
        : null,
    )
    .map(({ approver, ...keys }) => ({ ...keys, ...(approver === null ? {} : { approver }) }) as const),
  mask: guardedPaths('Paths whose values are hidden.', 'hidden'),
  maskSecrets: flag('Whether the keys and passwords that applications store are hidden, wherever they are.'),
  backups,
  applications,
}).map(
  ({ chroot, kerberos, proxy, ssh, kube, kubeContext, maskSecrets, backups, applications, ...keys }, at) => {
    const warning = keys.writes.mode === null ? tagWarning(keys.tag) : null;
    if (warning !== null) at.key('tag').warn(`${warning}, or set writes.mode`);
    if (kerberos !== null && keys.auth.some(({ scheme }) => scheme === 'sasl'))
      throw at.key('kerberos').wrong('a session has one SASL login: remove this, or scheme sasl from auth');
    const tunnel = tunnelOf({ proxy, ssh, kube, kubeContext }, (key, mistake) => at.key(key).wrong(mistake));
    if (kube !== null && keys.connect !== null)
      throw at.key('connect').wrong('kube finds the servers itself: remove one of them');
    const connect = tunnel?.kind === 'kube' ? kubeConnectString(tunnel) : (keys.connect ?? '');
    return {
      ...keys,
      ...(tunnel === null ? {} : { tunnel }),
      ...(kerberos === null ? {} : { kerberos }),
      ...(proxy === null ? {} : { proxy }),
      ...(maskSecrets === true ? { maskSecrets } : {}),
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
  if (!chroot.startsWith('/')) throw at.wrong(`${chroot} does not begin with /`);
  if (own !== '') throw at.wrong(`connect names ${own} already: write one of them`);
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
