import { isIP } from 'node:net';
import { type Field, mapping, type ValueOf } from './field.ts';
import { absolute, filePath, text, texts } from './field-types.ts';
import { isWebAddress } from './web-address.ts';
import type { YamlValue } from './yaml-value.ts';

export type DeclaredServer = ValueOf<typeof server>;

type Address = { readonly host: string; readonly port: number };

const PORT_MAX = 65_535;
const ADDRESS = /^(?:\[([^\]]+)\]|([^:\s]+)):(\d{1,5})$/;

const address = text('Address and port, such as 127.0.0.1:8080.').map((written, at): Address => {
  const [, six, name, port] = ADDRESS.exec(written) ?? [];
  const host = six ?? name;
  if (host === undefined || Number(port) > PORT_MAX || (six !== undefined && isIP(six) !== 6))
    throw at.wrong(
      `"${written}" must be an address and port: use 127.0.0.1:8080, or 0.0.0.0:8080 for all interfaces`,
    );
  return { host, port: Number(port) };
});

const pemFile = (description: string): Field<string> =>
  filePath(description).required(({ unknownKey }) => unknownKey ?? 'use { cert: tls.crt, key: tls.key }');

export const server = mapping('Network settings. Changes require a restart.', {
  listen: address.default({ host: '127.0.0.1', port: 8080 }, '127.0.0.1:8080'),
  tls: mapping('Serves HTTPS with these PEM files.', {
    cert: pemFile('Certificate.'),
    key: pemFile('Private key.'),
  }).optional(),
  trustedProxies: texts(
    'Proxies whose headers are trusted.',
    'Address or network, such as 10.0.3.0/28.',
    checkNetwork,
  ),
  metrics: mapping('Unauthenticated port for Prometheus and probes.', {
    listen: address.required(({ mapping }) =>
      mapping.wrong('listen is missing: specify the address for Prometheus, such as 127.0.0.1:9180'),
    ),
  })
    .map(({ listen }) => listen)
    .optional(),
  /** Default: the listen address. */
  publicUrl: text('URL that users open, including its path. Default: the listen address.').map(publicUrlOf),
  reach: texts(
    'Networks that "Test a server" and member discovery can contact. Default: all.',
    'Address or network.',
    checkNetwork,
  ),
  dataDir: text('Directory for accounts, the audit log, undo records and history.')
    .default('.vivarium')
    .map(absolute),
}).map((keys) => ({ ...keys, publicUrl: keys.publicUrl ?? urlOf(keys.listen, keys.tls !== null) }) as const);

export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

/** Returns the URL with a slash at the end of its path. */
function publicUrlOf(written: string, at: YamlValue): URL {
  if (!isWebAddress(written))
    throw at.wrong(`"${written}" must start with http:// or https://: use https://${written}`);
  const url = new URL(written);
  if (url.search !== '' || url.hash !== '' || url.username !== '')
    throw at.wrong('must contain only a scheme, host, port and path, such as https://example.com/zk/');
  if (!url.pathname.endsWith('/')) url.pathname += '/';
  return url;
}

function urlOf({ host, port }: Address, isSecure: boolean): URL {
  const name = isWildcard(host) ? 'localhost' : isIP(host) === 6 ? `[${host}]` : host;
  return new URL(`${isSecure ? 'https' : 'http'}://${name}:${port}/`);
}

function checkNetwork(network: string): string | null {
  const [host = '', bits, ...more] = network.split('/');
  const family = isIP(host);
  const isLength =
    bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= (family === 4 ? 32 : 128));
  if (family !== 0 && isLength && more.length === 0) return null;
  return `"${network}" is not an address or network: use a value such as 10.0.3.7 or 10.0.3.0/28`;
}
