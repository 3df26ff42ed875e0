import type { ConnectionOptions } from 'node:tls';
import { ConfigError } from './config-error.ts';
import type { DeclaredEnsemble, DeclaredTls } from './ensemble.ts';
import { checkKerberosFiles, type DeclaredKerberos } from './kerberos.ts';
import { KeyStores } from './key-store.ts';
import { type ProxyOptions, proxyOptions } from './proxy.ts';
import { type Environment, readSecret, type SecretSource } from './read-secret.ts';

/**
 * Parameters for a client of `@vivarium/client`: a connect string, and options that read secrets and files
 * when they are used.
 */
export interface EnsembleConnection {
  readonly connectString: string;
  readonly options: {
    readonly tls?: () => ConnectionOptions;
    readonly proxy?: ProxyOptions;
    readonly auth?: readonly { readonly scheme: string; readonly auth: () => string }[];
    readonly sasl?: { readonly username: string; readonly password: () => string };
    readonly kerberos?: DeclaredKerberos;
  };
}

/**
 * Returns the client parameters for an ensemble that is declared in a YAML file. All secrets and files are read once
 * now, so that mistakes show at startup. They are read again for each connection, so that renewed secrets and
 * certificates take effect.
 *
 * @throws ConfigError that names the unusable file or environment variable
 */
export async function connectionOf(
  { name, connect, auth, kerberos, tls, proxy }: DeclaredEnsemble,
  env: Environment = process.env,
): Promise<EnsembleConnection> {
  const logins = auth.filter((login) => !('username' in login));
  const sasl = auth.find((login) => 'username' in login);
  if (kerberos !== undefined) checkKerberosFiles(kerberos, `${name}: kerberos.`);
  const options = {
    ...(kerberos === undefined ? {} : { kerberos }),
    ...(tls === null ? {} : { tls: await tlsSource(tls, name, env) }),
    ...(proxy === undefined ? {} : { proxy: proxyOptions(proxy, `${name}: proxy.password`, env) }),
    ...(logins.length === 0
      ? {}
      : {
          auth: logins.map(({ scheme, secret }) => ({
            scheme,
            auth: () => readSecret(secret, `${name}: auth`, env),
          })),
        }),
    ...(sasl === undefined || !('username' in sasl)
      ? {}
      : { sasl: { username: sasl.username, password: () => readSecret(sasl.secret, `${name}: auth`, env) } }),
  };
  options.tls?.();
  options.sasl?.password();
  for (const { scheme, auth: secret } of options.auth ?? []) {
    // Reject a malformed digest secret here, because ZooKeeper would close the session without saying why.
    if (scheme === 'digest' && !secret().includes(':'))
      throw new ConfigError(`${name}: auth: a digest secret must be user:password`);
    secret();
  }
  return { connectString: connect, options };
}

/**
 * Returns client options in which the Kerberos flags of a command replace the SASL login of a file. If the flags name a
 * keytab or a ticket cache, the file's identity is replaced whole; what it says about the servers stays.
 */
export function withKerberos<
  Options extends { readonly sasl?: unknown; readonly kerberos?: DeclaredKerberos },
>(options: Options, flags: DeclaredKerberos | undefined): Options {
  if (flags === undefined) return options;
  const { sasl: _, kerberos = {}, ...others } = options;
  const { principal, keytab, ticketCache, ...servers } = kerberos;
  const retained = flags.keytab === undefined && flags.ticketCache === undefined ? kerberos : servers;
  return { ...others, kerberos: { ...retained, ...flags } } as Options;
}

/** Returns the client options of a YAML file, with those of flags and further files in priority. */
export function withOptions<
  Options extends { readonly sasl?: unknown; readonly kerberos?: DeclaredKerberos },
>(own: Options, { kerberos, ...others }: Options): Options {
  // A session has one SASL login.
  const { kerberos: _, ...withoutKerberos } = own;
  return withKerberos(
    { ...(others.sasl === undefined ? own : withoutKerberos), ...others } as Options,
    kerberos,
  );
}

async function tlsSource(tls: DeclaredTls, name: string, env: Environment): Promise<() => ConnectionOptions> {
  const { ca, cert, key, serverName } = tls;
  const stores = await KeyStores.open([ca, cert, key].filter((path) => path !== null));
  const secret = (source: SecretSource | null, place: string) =>
    source === null ? null : readSecret(source, place, env);
  return () => {
    const password = secret(tls.password, `${name}: tls.password`);
    const trusted =
      ca === null
        ? null
        : stores.read(ca, secret(tls.caPassword, `${name}: tls.caPassword`), `${name}: tls.ca`);
    const own = cert === null ? null : stores.read(cert, password, `${name}: tls.cert`);
    const ownKey = key === null ? own : stores.read(key, password, `${name}: tls.key`);
    if (trusted !== null && trusted.certificates === null)
      throw new ConfigError(`${name}: tls.ca: ${ca} contains no certificate`);
    if (own !== null && own.certificates === null)
      throw new ConfigError(`${name}: tls.cert: ${cert} contains no certificate`);
    if (ownKey !== null && ownKey.privateKey === null)
      throw new ConfigError(`${name}: tls.key: ${key ?? cert} contains no private key; specify the key file`);
    return {
      ...(trusted === null ? {} : { ca: trusted.authorities ?? (trusted.certificates as string) }),
      ...(own === null ? {} : { cert: own.certificates as string }),
      ...(ownKey === null ? {} : { key: ownKey.privateKey as string }),
      ...(password === null ? {} : { passphrase: password }),
      ...(serverName === null ? {} : { servername: serverName }),
      ...(tls.checkName ? {} : { checkServerIdentity: () => undefined }),
    };
  };
}
