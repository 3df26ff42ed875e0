import { isIPv6 } from 'node:net';
import { isWithin } from '@vivarium/jute';
import { pathFault } from './arguments.ts';
import type { Endpoint } from './machine/host-list.ts';
import { unwrapped, withoutScheme } from './pasted-address.ts';

export const DEFAULT_CLIENT_PORT = 2181;
const PORT_MAX = 65_535;

export interface ConnectString {
  /** Servers without duplicates, in the order of the connect string. */
  readonly hosts: readonly Endpoint[];
  /** Root of every path of this client, such as "/a/b"; "" for none. */
  readonly chroot: string;
}

/** A chroot that is followed by another server, as in `zk1:2181/kafka,zk2:2181/kafka` or `zk1/kafka,zk2/kafka`. */
const BETWEEN_SERVERS =
  /([/／][^,;，；、\n]*?)\s*(?=[,;，；、\n][^/／,;，；、]+(?:[:：]\p{Nd}+\s*(?:[/／,;，；、\n]|$)|\1\/?\s*(?:[,;，；、\n]|$)))/gu;
/** The same with a comma or line break, and a port. Any other separator may be a part of the chroot, as in `zk1:2181/app;v:2`. */
const BEFORE_COMMA = /(\/[^,\n]*)(?=[,\n][^/,]+:\d+\s*(?:[/,\n]|$))/g;
const HAS_LOGIN = 'credentials do not belong in the connect string: use --connect-config';

/**
 * Parses `host:port,host,[::1]:2181/chroot`. Also accepts common variants: a `zk://` prefix, spaces, trailing commas,
 * full-width punctuation, duplicate servers, a chroot behind each server, and a line of an application's
 * configuration. The default port is 2181.
 *
 * @throws TypeError with one sentence that names the part that cannot be read
 */
export function parseConnectString(text: string): ConnectString {
  try {
    return parse(text);
  } catch (error) {
    // The message quotes a part of the text, which can be a part of a password.
    throw /:.*@/.test(text) ? new TypeError(HAS_LOGIN) : error;
  }
}

/** A connect string, or the name of SRV records. In that case `hosts` is empty. */
export interface SessionTarget extends ConnectString {
  readonly service?: string;
}

/** Like `parseConnectString`, but also accepts `dns-srv://name/chroot`, as Apache's client does from 3.10 on. */
export function parseSessionTarget(text: string): SessionTarget {
  const [, name, path = ''] = /^dns-srv:\/\/([^/]*)(.*)$/is.exec(unwrapped(text)) ?? [];
  if (name === undefined) return parseConnectString(text);
  if (!/^[\w.-]+$/.test(name))
    throw new TypeError('dns-srv:// takes one DNS name without a port, such as _zookeeper._tcp.example.com');
  return { service: name, hosts: [], chroot: chrootOf(path) };
}

function parse(text: string): ConnectString {
  const parts = split(text, BETWEEN_SERVERS) ?? split(text, BEFORE_COMMA);
  if (parts === null)
    throw new TypeError(`"${text.trim()}" has two chroots: use only one, after the last server`);
  const { servers, chroot } = parts;
  const hosts = new Map<string, Endpoint>();
  for (const part of servers.split(/[,;\n]/).map((each) => each.trim())) {
    if (part === '') continue;
    const endpoint = parseHost(part);
    const name = formatEndpoint(endpoint).toLowerCase();
    if (!hosts.has(name)) hosts.set(name, endpoint);
  }
  if (hosts.size === 0) throw new TypeError(`"${text.trim()}" lists no servers: use host:port`);
  return { hosts: [...hosts.values()], chroot };
}

/** Formats `host:port`, with an IPv6 address in brackets. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Returns the shortest text that `parseConnectString` reads as the same servers and chroot. */
export function formatConnectString({ hosts, chroot }: ConnectString): string {
  return hosts.map(formatEndpoint).join(',') + chroot;
}

/** Returns null if the chroots that `between` finds differ from the last one. */
function split(text: string, between: RegExp): { readonly servers: string; readonly chroot: string } | null {
  let rest = withoutScheme(unwrapped(text));
  const chroots = new Set<string>();
  rest = rest.replace(between, (_all, chroot: string) => {
    chroots.add(chrootOf(chroot));
    return '';
  });
  const slash = rest.search(/[/／]/);
  const servers = slash < 0 ? rest : rest.slice(0, slash);
  const chroot = slash < 0 ? '' : chrootOf(rest.slice(slash));
  chroots.delete(chroot);
  return chroots.size > 0 ? null : { servers: asciiIn(servers), chroot };
}

/** Converts full-width letters, digits and punctuation to ASCII, and 、 and 。 to comma and dot. */
function asciiIn(servers: string): string {
  return servers.replaceAll('、', ',').replaceAll('。', '.').normalize('NFKC').replace(/ *: */g, ':');
}

function chrootOf(text: string): string {
  const chroot = text.trim().replace(/^／/, '/').replace(/\/$/, '');
  const fault = chroot === '' ? null : pathFault(chroot);
  if (fault !== null) throw new TypeError(`the chroot "${chroot}" is not a valid path: ${fault}`);
  return chroot;
}

function parseHost(part: string): Endpoint {
  if (part.includes('@')) throw new TypeError(HAS_LOGIN);
  if (/["'`“”‘’]/.test(part)) throw new TypeError(`${part} contains a quotation mark: use only host:port`);
  if (/^[1-9]\d{0,4}$/.test(part)) throw new TypeError(`"${part}" is a port without a host: use host:port`);
  const bracketed = /^\[([^\]]+)\](?::(\d+))?$/.exec(part);
  if (bracketed !== null && isIPv6(bracketed[1] as string))
    return endpoint(bracketed[1] as string, bracketed[2], part);
  const plain = /^([^:[\]\s]+)(?::(\d+))?$/.exec(part);
  if (plain !== null) return endpoint(plain[1] as string, plain[2], part);
  // An IPv6 address without brackets. Treat the last group as the port if it is 2181, or if the text is a valid address
  // only without that group.
  const [, address = '', last = ''] = /^(.*):(\d+)$/.exec(part) ?? [];
  if (isIPv6(address) && (!isIPv6(part) || Number(last) === DEFAULT_CLIENT_PORT))
    return endpoint(address, last, part);
  if (isIPv6(part)) return { host: part, port: DEFAULT_CLIENT_PORT };
  if (/\s/.test(part)) throw new TypeError(`"${part}" contains whitespace: separate servers with commas`);
  throw new TypeError(`"${part}" is not host:port`);
}

function endpoint(host: string, digits: string | undefined, part: string): Endpoint {
  const port = digits === undefined ? DEFAULT_CLIENT_PORT : Number(digits);
  if (port < 1 || port > PORT_MAX)
    throw new TypeError(`"${part}" has a port outside the range 1 to ${PORT_MAX}`);
  return { host, port };
}

/** Converts a caller's path to the server's path. */
export function withChroot(chroot: string, path: string): string {
  if (chroot === '') return path;
  return path === '/' ? chroot : chroot + path;
}

/**
 * Converts a server path to the caller's path. Paths outside the chroot, such as that of the ensemble's configuration,
 * stay unchanged.
 */
export function withoutChroot(chroot: string, path: string): string {
  if (chroot === '' || !isWithin(path, chroot)) return path;
  return path.length === chroot.length ? '/' : path.slice(chroot.length);
}
