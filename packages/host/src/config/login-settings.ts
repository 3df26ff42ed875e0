import { ConfigError, type JaasModule, readJaasFile } from '@vivarium/config';
import type { SettingsReader } from './settings.ts';
import type { QuorumSaslConfig, SaslConfig } from './zoo-config.ts';

export const JAAS_FILE = 'java.security.auth.login.config';
const USER = 'user_';
const SASL_PROVIDER = 'authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
const ENSEMBLE_PROVIDER =
  'authProvider.ensemble=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider';
const SUPER_PASSWORD = 'SASLAuthenticationProvider.superPassword';

/**
 * Returns the users that may log in with SASL; null if there are none. Source: Apache's ServerCnxnFactory and
 * SaslServerCallbackHandler.
 *
 * @throws ConfigError
 */
export function readSaslConfig(settings: SettingsReader): SaslConfig | null {
  const file = settings.text(JAAS_FILE);
  const section = settings.text('sasl.serverconfig');
  const superPassword = settings.text(SUPER_PASSWORD);
  const superUsers = settings.withPrefix('superUser.').map(([, { value }]) => value);
  const superUser = settings.text('superUser');
  if (superUser !== null) superUsers.push(superUser);
  const keepsFailed = settings.boolean('allowSaslFailedClients', false);
  const isFips = settings.boolean('fips-mode', false);
  if (file === null) {
    if (section !== null) throw settings.wrong('sasl.serverconfig', `it requires -D${JAAS_FILE}=FILE`);
    return null;
  }
  if (isFips) {
    settings.warnIfSet('fips-mode', 'it disables DIGEST-MD5, so clients cannot authenticate with SASL');
    return null;
  }
  const modules = readJaasFile(file).get(section ?? 'Server');
  if (modules === undefined) {
    if (section !== null) throw settings.wrong('sasl.serverconfig', `${file} has no such section`);
    return null;
  }
  const passwords = usersOf(modules);
  if (passwords === null) {
    settings.warnings.push(`${file}: Kerberos is not supported; clients that use it will be rejected`);
    return null;
  }
  if (superPassword !== null && passwords.has('super')) passwords.set('super', superPassword);
  return { passwords, superUsers: new Set(superUsers), keepsFailed };
}

/**
 * Returns the SASL settings between members; null if quorum SASL is off. Source: Apache's QuorumPeerConfig.
 *
 * @throws ConfigError
 */
export function readQuorumSaslConfig(settings: SettingsReader): QuorumSaslConfig | null {
  const isEnabled = settings.boolean('quorum.auth.enableSasl', false);
  const logsIn = settings.boolean('quorum.auth.learnerRequireSasl', false);
  const isRequired = settings.boolean('quorum.auth.serverRequireSasl', false);
  const ofUsers = settings.text('quorum.auth.server.saslLoginContext') ?? 'QuorumServer';
  const ofSelf = settings.text('quorum.auth.learner.saslLoginContext') ?? 'QuorumLearner';
  if (logsIn && !isEnabled)
    throw settings.wrong('quorum.auth.learnerRequireSasl', 'it requires quorum.auth.enableSasl=true');
  if (isRequired && !logsIn)
    throw settings.wrong('quorum.auth.serverRequireSasl', 'it requires quorum.auth.learnerRequireSasl=true');
  if (!isEnabled) return null;
  const file = settings.text(JAAS_FILE);
  if (file === null) throw settings.wrong('quorum.auth.enableSasl', `it requires -D${JAAS_FILE}=FILE`);
  const sections = readJaasFile(file);
  const passwords = usersOf(sections.get(ofUsers) ?? []);
  const own = sections.get(ofSelf);
  if (passwords === null || (own !== undefined && usersOf(own) === null))
    throw new ConfigError(
      `${file}: Kerberos is not supported, so members cannot authenticate with each other`,
    );
  if (passwords.size === 0) throw new ConfigError(`${file}: the ${ofUsers} section lists no users`);
  const options = own?.[0]?.options;
  const [name, password] = [options?.get('username'), options?.get('password')];
  if (name === undefined || password === undefined)
    throw new ConfigError(`${file}: the ${ofSelf} section requires a username and password`);
  return { passwords, isRequired, user: logsIn ? { name, password } : null };
}

/**
 * Returns the passwords in a JAAS section, by user name. Returns null if the section uses Kerberos or another login
 * method that has no passwords.
 */
export function usersOf(modules: readonly JaasModule[]): Map<string, string> | null {
  const passwords = new Map<string, string>();
  for (const { name, options } of modules) {
    if (!name.endsWith('.DigestLoginModule')) return null;
    for (const [key, value] of options)
      if (key.startsWith(USER)) passwords.set(key.slice(USER.length), value);
  }
  return passwords;
}

/** Reads which of Apache's providers `authProvider.*` turns on. Warns about other JVM plug-ins. */
export function readAuthProviders(settings: SettingsReader): {
  readonly saslAclsEnabled: boolean;
  readonly ensembleNames: readonly string[] | null;
} {
  const named = new Set<string>();
  for (const [key, { value }] of settings.withPrefix('authProvider.')) {
    const name = /\.(SASL|Ensemble|X509|IP|Digest)AuthenticationProvider$/.exec(value)?.[1];
    if (name === undefined) settings.warnIfSet(key, 'JVM authentication plugins are not supported');
    else named.add(name);
  }
  const names = settings.list('ensembleAuthName') ?? [];
  if (!named.has('Ensemble')) settings.warnIfSet('ensembleAuthName', `it requires ${ENSEMBLE_PROVIDER}`);
  return { saslAclsEnabled: named.has('SASL'), ensembleNames: named.has('Ensemble') ? names : null };
}

/** Reads whether clients must authenticate before their first request, and with which schemes. */
export function readEnforcedAuth(
  settings: SettingsReader,
  hasSaslProvider: boolean,
): { readonly enforceAuthEnabled: boolean; readonly enforceAuthSchemes: readonly string[] } {
  if (settings.boolean('sessionRequireClientSASLAuth', false)) {
    if (!hasSaslProvider)
      throw settings.wrong('sessionRequireClientSASLAuth', `it requires ${SASL_PROVIDER}`);
    return { enforceAuthEnabled: true, enforceAuthSchemes: ['sasl'] };
  }
  const enforceAuthEnabled = settings.boolean('enforce.auth.enabled', false);
  const enforceAuthSchemes = settings.list('enforce.auth.schemes') ?? [];
  if (enforceAuthEnabled && enforceAuthSchemes.length === 0)
    throw new ConfigError('enforce.auth.enabled=true requires enforce.auth.schemes, but none are set');
  if (enforceAuthSchemes.includes('sasl') && !hasSaslProvider)
    throw settings.wrong('enforce.auth.schemes', `sasl requires ${SASL_PROVIDER}`);
  const unknown = enforceAuthSchemes.find((scheme) => !['digest', 'ip', 'x509', 'sasl'].includes(scheme));
  if (unknown !== undefined)
    throw settings.wrong('enforce.auth.schemes', `unknown authentication scheme "${unknown}"`);
  return { enforceAuthEnabled, enforceAuthSchemes };
}
