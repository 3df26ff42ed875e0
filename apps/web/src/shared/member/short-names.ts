/** Matches `host:port`. A server that has no name of its own is named by this address. */
const ADDRESS = /^(.+):(\d+)$/;
/** Matches the name of a configured member whose client address is unknown: `server.2 (host)`. */
const SERVER = /^(server\.\d+) \(.*\)$/;

/**
 * Shortens member names for diagrams. If all addresses have the same host, only the ports remain. Otherwise the domain
 * and the port are dropped where the names stay distinct. If any name is not `host:port`, nothing is shortened.
 */
export function shortNames(names: readonly string[]): string[] {
  if (names.some((name) => SERVER.test(name))) {
    const others = shortNames(names.filter((name) => !SERVER.test(name)));
    return names.map((name) => SERVER.exec(name)?.[1] ?? others.shift() ?? name);
  }
  const parts = names.map((name) => ADDRESS.exec(name));
  if (parts.length < 2 || parts.some((part) => part === null)) return [...names];
  const hosts = parts.map((part) => part?.[1] ?? '');
  const ports = parts.map((part) => part?.[2] ?? '');
  if (new Set(hosts).size === 1) return ports.map((port) => `:${port}`);
  const heads = hosts.map((host) => (/^[\d.]+$|:/.test(host) ? host : (host.split('.')[0] ?? host)));
  const short = new Set(heads).size === heads.length ? heads : hosts;
  const isPortAlike = new Set(ports).size === 1;
  return isPortAlike && new Set(short).size === short.length
    ? short
    : short.map((host, at) => `${host}:${ports[at]}`);
}
