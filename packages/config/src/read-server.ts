import { isIP } from 'node:net';
import { resolve } from 'node:path';
import type { DeclaredServer } from './declared-team.ts';
import { isLoopback } from './loopback.ts';
import { isWebAddress } from './web-address.ts';
import type { YamlFields } from './yaml-fields.ts';

const DEFAULT_LISTEN = { host: '127.0.0.1', port: 8080 };
const DEFAULT_DATA_DIR = '.vivarium';
const PORT_MAX = 65_535;
const ADDRESS = /^(?:\[([^\]]+)\]|([^:\s]+)):(\d{1,5})$/;

/** Says whether sign-in and access rules are configured. A server that other machines can reach must have both. */
export interface Protection {
  readonly isSignInDeclared: boolean;
  readonly hasAccess: boolean;
}

/**
 * Reads the optional `server:` section of the configuration file.
 *
 * @throws ConfigError for an invalid value, or if other machines could reach a server that lacks sign-in or access
 * rules
 */
export function serverIn(section: YamlFields | null, folder: string, protection: Protection): DeclaredServer {
  if (section === null) {
    return {
      listen: DEFAULT_LISTEN,
      publicUrl: urlOf(DEFAULT_LISTEN, false),
      tls: null,
      trustedProxies: [],
      metrics: null,
      reach: [],
      dataDir: resolve(folder, DEFAULT_DATA_DIR),
    };
  }
  const listen = addressIn(section, 'listen') ?? DEFAULT_LISTEN;
  const tls = tlsIn(section, folder);
  const trustedProxies = networksIn(section, 'trustedProxies');
  const metrics = section.fields('metrics');
  const server: DeclaredServer = {
    listen,
    publicUrl: publicUrlIn(section) ?? urlOf(listen, tls !== null),
    tls,
    trustedProxies,
    metrics: metrics === null ? null : addressIn(metrics, 'listen'),
    reach: networksIn(section, 'reach'),
    dataDir: section.filePath('dataDir', folder) ?? resolve(folder, DEFAULT_DATA_DIR),
  };
  if (metrics !== null && server.metrics === null)
    throw section.wrong('metrics', 'listen is missing: the address for Prometheus, as 127.0.0.1:9180');
  metrics?.end();
  section.end();
  if (!isLoopback(listen.host)) checkProtection(section, server, protection);
  return server;
}

function checkProtection(section: YamlFields, server: DeclaredServer, protection: Protection): void {
  const { listen, tls, trustedProxies } = server;
  const missing = [
    ...(protection.isSignInDeclared ? [] : ['login']),
    ...(protection.hasAccess ? [] : ['access']),
    ...(tls !== null || trustedProxies.length > 0 ? [] : ['server.tls or server.trustedProxies']),
  ];
  if (missing.length > 0)
    throw section.wrong(
      'listen',
      `other machines can reach ${listen.host}, and that needs ${missing.join(', and ')}: add it, or listen on 127.0.0.1`,
    );
  if (section.node('publicUrl') === null && isWildcard(listen.host))
    throw section.wrong('publicUrl', 'is missing: the address that people open, as https://zk.example.com');
}

function tlsIn(section: YamlFields, folder: string): DeclaredServer['tls'] {
  const tls = section.fields('tls');
  if (tls === null) return null;
  const [cert, key] = [tls.filePath('cert', folder), tls.filePath('key', folder)];
  tls.end();
  if (cert === null || key === null)
    throw section.wrong(
      'tls',
      `${cert === null ? 'cert' : 'key'} is missing: write { cert: tls.crt, key: tls.key }`,
    );
  return { cert, key };
}

function addressIn(fields: YamlFields, key: string): DeclaredServer['listen'] | null {
  const text = fields.text(key);
  if (text === null) return null;
  const [, six, name, port] = ADDRESS.exec(text) ?? [];
  const host = six ?? name;
  if (host === undefined || Number(port) > PORT_MAX || (six !== undefined && isIP(six) !== 6))
    throw fields.wrong(
      key,
      `"${text}" is not an address with a port: write 127.0.0.1:8080, or 0.0.0.0:8080 for all`,
    );
  return { host, port: Number(port) };
}

/** Reads `server.publicUrl` and adds a trailing slash to its path if needed; null if it is not set. */
function publicUrlIn(section: YamlFields): URL | null {
  const text = section.text('publicUrl');
  if (text === null) return null;
  if (!isWebAddress(text))
    throw section.wrong(
      'publicUrl',
      `"${text}" does not begin with http:// or https://: write https://${text}`,
    );
  const url = new URL(text);
  if (url.search !== '' || url.hash !== '' || url.username !== '')
    throw section.wrong('publicUrl', 'write only scheme, host, port and path, as https://example.com/zk/');
  if (!url.pathname.endsWith('/')) url.pathname += '/';
  return url;
}

function networksIn(section: YamlFields, key: string): string[] {
  const networks = section.texts(key);
  const wrong = networks.find((each) => !isNetwork(each));
  if (wrong !== undefined)
    throw section.wrong(key, `"${wrong}" is not an address or network: write 10.0.3.7 or 10.0.3.0/28`);
  return networks;
}

function isNetwork(text: string): boolean {
  const [address = '', bits, ...more] = text.split('/');
  const family = isIP(address);
  const isLength =
    bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= (family === 4 ? 32 : 128));
  return family !== 0 && isLength && more.length === 0;
}

function urlOf({ host, port }: DeclaredServer['listen'], isSecure: boolean): URL {
  const name = isWildcard(host) ? 'localhost' : isIP(host) === 6 ? `[${host}]` : host;
  return new URL(`${isSecure ? 'https' : 'http'}://${name}:${port}/`);
}

const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';
