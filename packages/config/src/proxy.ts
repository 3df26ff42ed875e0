import { unescape as percentDecoded } from 'node:querystring';
import { ConfigError } from './config-error.ts';
import { Field, mapping } from './field.ts';
import { password as passwordField, text } from './field-types.ts';
import { type Environment, readSecret, type SecretSource } from './read-secret.ts';

interface ProxyAddress {
  readonly host: string;
  readonly port: number;
  readonly username?: string;
}

export interface DeclaredProxy extends ProxyAddress {
  readonly password: SecretSource | null;
}

/** The option `proxy` of `@vivarium/client`. */
export interface ProxyOptions extends ProxyAddress {
  readonly password?: () => string;
}

const PASSWORD_VARIABLE = 'VIVARIUM_PROXY_PASSWORD';
const DEFAULT_PORT = 1_080;
const FORM = 'use socks5://HOST:PORT';

const url = text('socks5://HOST:PORT, or socks5://USER@HOST:PORT.').map((written, at) => {
  const address = addressIn(written, 'put it in password: { file: … }');
  if (typeof address === 'string') throw at.wrong(address);
  return address;
});

const withLogin = mapping('A proxy that requires credentials.', {
  url: url.required('socks5://USER@HOST:PORT'),
  password: passwordField('Password for the user in the URL.'),
}).map(({ url: address, password }): DeclaredProxy => ({ ...address, password }));

/** The key `proxy` of an ensemble. */
export const proxy = new Field<DeclaredProxy | null>(
  { description: 'SOCKS5 proxy for all connections, such as ssh -D.', anyOf: [url.schema, withLogin.schema] },
  (at) => {
    if (at.kind === 'mapping') return withLogin.read(at);
    const address = url.read(at);
    return address === null ? null : { ...address, password: null };
  },
).check(({ username, password }) =>
  (username === undefined) === (password === null)
    ? null
    : 'both a user and a password are required: use { url: socks5://USER@HOST:PORT, password: { file: … } }',
);

/**
 * Returns the client options for the value of `--proxy`; none if the flag is missing.
 * @throws ConfigError
 */
export function proxyOfFlag(
  written: string | undefined,
  env: Environment = process.env,
): { readonly proxy?: ProxyOptions } {
  if (written === undefined) return {};
  const address = addressIn(written, `put it in the ${PASSWORD_VARIABLE} environment variable`);
  if (typeof address === 'string') throw new ConfigError(`--proxy: ${address}`);
  const password = address.username === undefined ? null : { env: PASSWORD_VARIABLE };
  return { proxy: proxyOptions({ ...address, password }, '--proxy', env) };
}

/** Parses the address of a proxy that was typed into a form. @throws ConfigError */
export function proxyAddress(written: string): ProxyAddress {
  const address = addressIn(written, 'enter it in the password field');
  if (typeof address === 'string') throw new ConfigError(`proxy: ${address}`);
  return address;
}

/** Reads the password once now, so that a mistake shows at startup. @throws ConfigError */
export function proxyOptions(
  { password: source, ...address }: DeclaredProxy,
  place: string,
  env: Environment,
): ProxyOptions {
  if (source === null) return address;
  const password = (): string => readSecret(source, place, env);
  password();
  return { ...address, password };
}

/** Returns the address, or what is wrong with it. The text never repeats the input, which may hold a password. */
function addressIn(written: string, passwordFix: string): ProxyAddress | string {
  const whole = written.includes('://') ? written.trim() : `socks5://${written.trim()}`;
  if (!URL.canParse(whole) || /^\d+$/.test(written.trim())) return `invalid address: ${FORM}`;
  const { protocol, hostname, port, username, password, pathname, search } = new URL(whole);
  if (!/^socks(?:5h?)?:$/.test(protocol)) return `${protocol}// proxies are not supported: ${FORM}`;
  if (password !== '') return `the password does not belong in the address: ${passwordFix}`;
  if (hostname === '' || port === '0' || pathname.length > 1 || search !== '')
    return `invalid address: ${FORM}`;
  return {
    host: hostname.replace(/^\[|\]$/g, ''),
    port: port === '' ? DEFAULT_PORT : Number(port),
    ...(username === '' ? {} : { username: percentDecoded(username) }),
  };
}
