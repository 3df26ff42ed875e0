import { ConfigError } from '../config-error.ts';
import { type Found, hostAndPort, skip, type WrittenSetting } from './written-setting.ts';

const SERVER_LINE = /^server\.\d+$/i;
const TELLING_KEYS = /^(?:(?:secure)?clientPort|dynamicConfigFile)$/i;
const WILDCARDS = new Set(['', '0.0.0.0', '::', '[::]']);
const LOGIN_KEYS = /^(?:requireClientAuthScheme|sessionRequireClientSASLAuth|enforce\.auth\.)/i;
const STORE_KEYS = /^ssl\.(?:keyStore|trustStore)\.location$/i;

export function isZooCfg(written: readonly WrittenSetting[]): boolean {
  return written.some(({ key }) => SERVER_LINE.test(key) || TELLING_KEYS.test(key));
}

/**
 * Reads the servers of a zoo.cfg. A client port comes from the `server.N` line, or else from `clientPort`. With TLS, or
 * if the servers have no other port, it is `secureClientPort`.
 *
 * @throws ConfigError if a server has no client port
 */
export function readZooCfg(written: readonly WrittenSetting[], wantsTls: boolean): Found {
  const keys = new Map(written.map((each) => [each.key.toLowerCase(), each]));
  const lines = [...keys.values()].filter(({ key }) => SERVER_LINE.test(key));
  const secure = keys.get('secureclientport');
  const hasPlain = keys.has('clientport') || lines.some(({ value }) => value.includes(';'));
  const isTls = wantsTls || (!hasPlain && secure !== undefined);
  // Without `secureClientPort`, TLS can only be on the ordinary port, with `client.portUnification`.
  const isOwnPort = isTls && secure !== undefined;
  const common = isOwnPort ? secure : keys.get('clientport');
  const skipped = written
    .filter(({ key }) => LOGIN_KEYS.test(key) || (isTls && STORE_KEYS.test(key)))
    .map((each) => skip(each, 'ofServer'));
  if (secure !== undefined && !isTls) skipped.push(skip(secure, 'tlsOff'));
  const dynamic = keys.get('dynamicconfigfile');
  if (dynamic !== undefined && lines.length === 0) skipped.push(skip(dynamic, 'variable'));
  const servers = lines.map(({ key, value, place }) => {
    const [quorum = '', client = ''] = value.split(';');
    const [, ownHost = '', ownPort] = /^(?:(.*):)?(\d+)$/.exec(client.trim()) ?? [];
    const [, quorumHost = ''] = /^(\[[^\]]+\]|[^:|]+):/.exec(quorum.trim()) ?? [];
    const host = WILDCARDS.has(ownHost) ? quorumHost : ownHost;
    const port = isOwnPort ? common?.value : (ownPort ?? common?.value);
    if (host === '') throw new ConfigError(`${place}: ${key} is not host:port:port`);
    if (port === undefined) throw new ConfigError(`${place}: ${key} has no client port; add clientPort`);
    // A server writes 0.0.0.0 for itself, so that is the machine that the file is from.
    return hostAndPort(WILDCARDS.has(host) ? 'localhost' : host, port);
  });
  if (common !== undefined && lines.length === 0) {
    const host = keys.get(`${common.key.toLowerCase()}address`)?.value ?? '';
    servers.push(hostAndPort(WILDCARDS.has(host) ? 'localhost' : host, common.value));
  }
  const first = lines[0] ?? common;
  if (first === undefined) return { settings: [], skipped };
  const connect = ['connect', { ...first, value: servers.join(',') }] as const;
  const tls = isTls ? [['client.secure', { ...(secure ?? first), value: 'true' }] as const] : [];
  return { settings: [connect, ...tls], skipped };
}
