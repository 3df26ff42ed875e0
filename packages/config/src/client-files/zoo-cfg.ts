import { ConfigError } from '../config-error.ts';
import { PLACEHOLDER } from '../java/placeholders.ts';
import { isLoopback } from '../loopback.ts';
import {
  hostAndPort,
  type ParsedSettings,
  skip,
  stepsOf,
  type WrittenSetting,
  withSteps,
} from './written-setting.ts';

const SERVER_LINE = /^server\.\d+$/i;
const ZOO_CFG_KEYS = /^(?:(?:secure)?clientPort|dynamicConfigFile)$/i;
const WILDCARDS = new Set(['', '0.0.0.0', '::', '[::]']);
const LOGIN_KEYS = /^(?:requireClientAuthScheme|sessionRequireClientSASLAuth|enforce\.auth\.)/i;
const ADDRESS = /^(?:(.*):)?(\d+)$/;
const STORE_KEYS = /^ssl\.(?:keyStore|trustStore)\.location$/i;

export function isZooCfg(written: readonly WrittenSetting[]): boolean {
  return written.some(({ key }) => SERVER_LINE.test(key) || ZOO_CFG_KEYS.test(key));
}

/** Returns the file that has the server lines, unless the zoo.cfg has them itself. */
export function dynamicFileOf(written: readonly WrittenSetting[]): string | undefined {
  if (written.some(({ key }) => SERVER_LINE.test(key))) return undefined;
  const dynamic = written.findLast(({ key }) => key.toLowerCase() === 'dynamicconfigfile');
  return dynamic && unquoted(dynamic).value;
}

/** The addresses in a `server.N` line. */
interface ServerLine extends WrittenSetting {
  readonly quorumHost: string;
  /** The address on which the plain client port listens; '' if the file names none. */
  readonly clientHost: string;
  /** Whether the line itself names `clientHost`. Otherwise it is `clientPortAddress`, which differs between members. */
  readonly hasClientHost: boolean;
  readonly clientPort: string | undefined;
  /** The address for clients with TLS, if the line itself has one. */
  readonly secureHost: string;
  readonly securePort: string | undefined;
}

/**
 * Reads the servers of a zoo.cfg. A client port comes from the `server.N` line, or else from `clientPort`. With TLS, or
 * if the servers have no other port that a client can reach, it is `secureClientPort`.
 *
 * @throws ConfigError if a server has no client port
 */
export function readZooCfg(written: readonly WrittenSetting[], wantsTls: boolean): ParsedSettings {
  const keys = new Map(written.map((each) => [each.key.toLowerCase(), unquoted(each)]));
  const lines = [...keys.values()]
    .filter(({ key }) => SERVER_LINE.test(key))
    .map((each) => serverLine(each, keys));
  const secure = keys.get('secureclientport') ?? lines.find(({ securePort }) => securePort !== undefined);
  const local = localToMembers(lines);
  const hasPlain = keys.has('clientport') || lines.some(({ value }) => /^[^;]*;[^;]/.test(value));
  const isTls = wantsTls || ((!hasPlain || local.length > 0) && secure !== undefined);
  // Without `secureClientPort`, TLS can only be on the ordinary port, with `client.portUnification`.
  const isOwnPort = isTls && secure !== undefined;
  const common = keys.get(isOwnPort ? 'secureclientport' : 'clientport');
  const skipped = written
    .filter(({ key }) => LOGIN_KEYS.test(key) || (isTls && STORE_KEYS.test(key)))
    .map((each) => skip(each, 'ofServer'));
  if (secure !== undefined && !isTls)
    skipped.push(skip(keys.get('secureclientport') ?? { ...secure, key: 'secureClientPort' }, 'tlsOff'));
  for (const { clientHost, place } of local.slice(0, 1))
    skipped.push(skip({ key: clientHost, place }, 'loopback'));
  const dynamic = keys.get('dynamicconfigfile');
  if (dynamic !== undefined && lines.length === 0)
    skipped.push(skip({ key: dynamic.value, place: dynamic.place }, 'otherFile'));
  const assumedLocal: WrittenSetting[] = [];
  const serverAt = (host: string, port: string, { key, place }: WrittenSetting): string => {
    if (!WILDCARDS.has(host)) return hostAndPort(host, port);
    // A server writes 0.0.0.0 for itself, so that is the machine that the file is from.
    const value = `localhost:${port}`;
    assumedLocal.push({ key, place, value });
    return value;
  };
  const servers = lines.map((line) => {
    const { key, place, quorumHost, clientHost, hasClientHost, clientPort } = line;
    const plainHost = hasClientHost && !local.includes(line) ? clientHost : quorumHost;
    const host = isOwnPort && !WILDCARDS.has(line.secureHost) ? line.secureHost : plainHost;
    const port = isOwnPort ? (line.securePort ?? common?.value) : clientPort;
    if (host === '') throw new ConfigError(`${place}: ${key} must be host:port:port`);
    if (port === undefined) throw new ConfigError(`${place}: ${key} has no client port; add clientPort`);
    return serverAt(host, port, line);
  });
  if (common !== undefined && lines.length === 0) {
    const host = keys.get(`${common.key.toLowerCase()}address`)?.value ?? '';
    servers.push(serverAt(host, common.value, common));
  }
  const first = lines[0] ?? common;
  if (first === undefined) return { settings: [], skipped };
  const { key, place } = secure ?? first;
  const value = servers.join(',');
  if (PLACEHOLDER.test(value)) return { settings: [], skipped: [...skipped, skip(first, 'variable')] };
  const steps = stepsOf([...lines, ...(common === undefined ? [] : [common])]);
  const connect = ['connect', withSteps({ key: first.key, place: first.place, value }, steps)] as const;
  const tls = isTls ? [['client.secure', { key, place, value: 'true' }] as const] : [];
  return { settings: [connect, ...tls], skipped, assumedLocal };
}

function unquoted(setting: WrittenSetting): WrittenSetting {
  return { ...setting, value: setting.value.replace(/^(["'])(.*)\1$/, '$2') };
}

function serverLine(line: WrittenSetting, keys: ReadonlyMap<string, WrittenSetting>): ServerLine {
  const [quorum = '', client = '', secure = ''] = line.value.split(';');
  const [, ownHost = '', ownPort] = ADDRESS.exec(client.trim()) ?? [];
  const [, secureHost = '', securePort] = ADDRESS.exec(secure.trim()) ?? [];
  const [, quorumHost = ''] = /^(\[[^\]]+\]|[^:|]+):/.exec(quorum.trim()) ?? [];
  return {
    ...line,
    quorumHost,
    secureHost,
    securePort,
    clientHost: ownPort === undefined ? (keys.get('clientportaddress')?.value ?? '') : ownHost,
    hasClientHost: !WILDCARDS.has(ownHost),
    clientPort: ownPort ?? keys.get('clientport')?.value,
  };
}

/**
 * Returns the members whose plain port listens on the loopback address of their own machine, as Kubernetes operators
 * configure it. If all members run on one machine, loopback addresses are meant as they are written.
 */
function localToMembers(lines: readonly ServerLine[]): ServerLine[] {
  if (new Set(lines.map(({ quorumHost }) => quorumHost)).size < 2) return [];
  const isLocal = (host: string): boolean => isLoopback(host.replace(/^\[|\]$/g, '').toLowerCase());
  const local = lines.filter(({ clientHost }) => isLocal(clientHost));
  const addresses = new Set(local.map(({ clientHost, clientPort }) => `${clientHost}:${clientPort}`));
  const isShared = addresses.size < local.length;
  return local.filter(({ quorumHost }) => isShared || !isLocal(quorumHost));
}
