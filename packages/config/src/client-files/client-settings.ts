import { resolve } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { ConfigError } from '../config-error.ts';
import type { JaasModule } from '../java/jaas-file.ts';
import { type DeclaredKerberos, TYPED_CACHE } from '../kerberos.ts';
import type { ClientText } from './client-text.ts';
import { type SkippedSetting, skip, WHOLE_FILE, type WrittenSetting } from './written-setting.ts';

/** The connection that several texts describe together. Files that they name are not read yet. */
export interface ClientSettings {
  /** Settings by their key in Apache's client, without `zookeeper.`; also `connect` and `digest`. */
  readonly keys: ReadonlyMap<string, WrittenSetting>;
  readonly isTls: boolean;
  readonly sasl: { readonly username: string; readonly password: string } | null;
  /** The Kerberos login, and the setting that names it. */
  readonly kerberos: { readonly login: DeclaredKerberos; readonly from: Omit<SkippedSetting, 'why'> } | null;
  readonly skipped: readonly SkippedSetting[];
}

type Login = Pick<ClientSettings, 'sasl' | 'kerberos' | 'skipped'>;

const NO_LOGIN: Login = { sasl: null, kerberos: null, skipped: [] };
/** Options of Oracle's and IBM's Krb5LoginModule that are used, or that ask for what happens anyway. */
const KERBEROS_OPTIONS =
  /^(?:useKeyTab|keyTab|principal|useTicketCache|ticketCache|storeKey|doNotPrompt|renewTGT|refreshKrb5Config|isInitiator|debug|useCcache|useDefaultCcache|credsType)$/i;
const FILE_URL = /^file:(?:\/\/(?:localhost(?=\/))?)?/i;
/** Values of these options that ask for something else: a login without a ticket. */
const NO_INITIATOR = /^(?:isInitiator=false|credsType=acceptor)$/i;
/** The same without a keytab, when the ticket cache is always read and never renewed. */
const NEEDS_KEYTAB = /^(?:renewTGT=true|(?:useTicketCache|useDefaultCcache)=false)$/i;

/**
 * Combines texts, of which later ones have priority, and chooses the login.
 * @throws ConfigError for a login that cannot work
 */
export function clientSettingsOf(texts: readonly ClientText[]): ClientSettings {
  const keys = new Map(texts.flatMap(({ settings }) => settings));
  const secure = keys.get('client.secure');
  if (secure !== undefined && !/^(?:true|false)$/i.test(secure.value))
    throw new ConfigError(`${secure.place}: ${secure.key} must be true or false`);
  const digest = keys.get('digest');
  if (digest !== undefined && !digest.value.includes(':'))
    throw new ConfigError(`${digest.place}: ${digest.key} must be user:password`);
  const isTls = isTrue(secure?.value);
  const login = loginOf(keys, texts.findLast((text) => text.jaas !== undefined)?.jaas);
  const stores = [...keys].filter(([key]) => !isTls && /^ssl\..*\.location$/.test(key));
  const skipped = [
    ...texts.flatMap((text) => text.skipped),
    ...stores.map(([, store]) => skip(store, 'tlsOff')),
    ...login.skipped,
  ];
  return { keys, isTls, ...login, skipped };
}

const isTrue = (value: string | undefined): boolean => value?.toLowerCase() === 'true';

function loginOf(keys: ClientSettings['keys'], jaas: ClientText['jaas']): Login {
  const [keytab, principal] = [keys.get('keytab'), keys.get('principal')];
  if (jaas === undefined) {
    const from = keytab ?? principal;
    if (from === undefined) return NO_LOGIN;
    const login = {
      ...(keytab === undefined ? {} : { keytab: resolve(keytab.value) }),
      ...(principal === undefined ? {} : { principal: principal.value }),
    };
    return { ...NO_LOGIN, kerberos: { login, from } };
  }
  const { place, sections } = jaas;
  const chosen = keys.get('sasl.clientconfig');
  const key = chosen?.value ?? 'Client';
  if (keys.get('sasl.client')?.value.toLowerCase() === 'false')
    return { ...NO_LOGIN, skipped: [skip({ key, place }, 'turnedOff')] };
  const [module, ...others] = sections.get(key) ?? [];
  const names = [...sections.keys()].join(', ');
  if (module === undefined && sections.has(key))
    return { ...NO_LOGIN, skipped: [skip({ key, place }, 'empty')] };
  if (module === undefined && chosen !== undefined)
    throw new ConfigError(
      `${chosen.place}: ${place} has no section "${key}"${names && `; available sections: ${names}`}`,
    );
  if (sections.size === 0) return { ...NO_LOGIN, skipped: [skip({ key: WHOLE_FILE, place }, 'empty')] };
  if (module === undefined) return { ...NO_LOGIN, skipped: [skip({ key: names, place }, 'noSection')] };
  const login = moduleLogin(module, place);
  const replaced = [keytab, principal].flatMap((each) =>
    each === undefined ? [] : [skip(each, 'turnedOff')],
  );
  const further = others.map(({ name }) => skip({ key: name, place }, 'unsupported'));
  return { ...login, skipped: [...login.skipped, ...replaced, ...further] };
}

function moduleLogin({ name, options }: JaasModule, place: string): Login {
  const option = (key: string): string | undefined =>
    [...options].find(([written]) => written.toLowerCase() === key.toLowerCase())?.[1];
  const others = (used: RegExp): SkippedSetting[] =>
    [...options.keys()].filter((key) => !used.test(key)).map((key) => skip({ key, place }, 'unsupported'));
  const variable = [...options].find(([, value]) => /\$\{[^{}]+\}/.test(value));
  if (variable !== undefined)
    throw new ConfigError(`${place}: ${variable[0]} comes from a variable; enter the value directly`);
  // Apache's client logs in by DIGEST-MD5 with any module that holds a password, and Kafka's manuals use their own.
  if (/(?:Digest|Plain)LoginModule$/.test(name)) {
    const [username, password] = [option('username'), option('password')];
    if (!username || password === undefined)
      throw new ConfigError(`${place}: ${name} requires a username and password for a client`);
    return { sasl: { username, password }, kerberos: null, skipped: others(/^(?:username|password)$/i) };
  }
  if (!name.endsWith('Krb5LoginModule'))
    throw new ConfigError(`${place}: ${name} is not supported; use DigestLoginModule or Krb5LoginModule`);
  const skipped = others(KERBEROS_OPTIONS);
  const switched = (key: string, by: string): string | undefined => {
    if (isTrue(option(by))) return option(key);
    if (option(key) !== undefined) skipped.push(skip({ key, place }, 'turnedOff'));
    return undefined;
  };
  const keytab = switched('keyTab', 'useKeyTab')?.replace(FILE_URL, '') ?? ibmPath(option('useKeytab'));
  const cache = switched('ticketCache', 'useTicketCache') ?? ibmPath(option('useCcache'));
  if (keytab === undefined && isTrue(option('useKeyTab')))
    throw new ConfigError(`${place}: useKeyTab=true requires keyTab="FILE"`);
  for (const [key, value] of options)
    if (
      NO_INITIATOR.test(`${key}=${value}`) ||
      (keytab === undefined && NEEDS_KEYTAB.test(`${key}=${value}`))
    )
      skipped.push(skip({ key, place }, 'unsupported'));
  const principal = option('principal');
  const login = {
    ...(keytab === undefined ? {} : { keytab: resolve(keytab) }),
    ...(cache === undefined ? {} : { ticketCache: TYPED_CACHE.test(cache) ? cache : resolve(cache) }),
    ...(principal === undefined ? {} : { principal }),
  };
  return { sasl: null, kerberos: { login, from: { key: 'Krb5LoginModule', place } }, skipped };
}

/** Returns the path in an option of IBM's module, which has a URL or a path where Oracle's has true or false. */
function ibmPath(value: string | undefined): string | undefined {
  if (value === undefined || /^(?:true|false|yes|no|on|off|[01]|)$/i.test(value)) return undefined;
  return FILE_URL.test(value) ? percentDecoded(value.replace(FILE_URL, '')) : value;
}
