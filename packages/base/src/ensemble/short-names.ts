/** Matches `host:port`. A server that has no name of its own is named by this address. */
const ADDRESS = /^(.+):(\d+)$/;
/** Matches the name of a configured member whose client address is unknown: `server.2 (host)`. */
const SERVER = /^(server\.\d+) \((.*)\)$/;
/** Finds both forms in a sentence. */
const NAMES = /server\.\d+ \([^)]*\)|(?:\[[^\]]+\]|[\w.-]+):\d+/g;
const IP_ADDRESS = /^[\d.]+$|:/;
/** Matches the first word of a host name, if another word follows it. */
const FIRST_WORD = /^[^-]+-(?=[a-z]{2})/i;
/** Host names up to this length fit every table and diagram. */
const FITTING_CHARS = 14;

/** Replaces the names of members in a text by their short forms. */
export type Shorten = (text: string) => string;

/**
 * Shortens member names to the part that differs: `orders-zookeeper-0.shop.svc:2181` becomes `zookeeper-0`. Distinct
 * names stay distinct. If any name is not `host:port`, no address is shortened.
 */
export function shortNames(names: readonly string[]): string[] {
  const lineHosts = new Set(names.flatMap((name) => SERVER.exec(name)?.[2] ?? []));
  if (names.length > 1 && lineHosts.size === names.length) return shortHosts([...lineHosts]);
  if (names.some((name) => SERVER.test(name))) {
    const others = shortNames(names.filter((name) => !SERVER.test(name)));
    return names.map((name) => SERVER.exec(name)?.[1] ?? others.shift() ?? name);
  }
  const parts = names.map((name) => ADDRESS.exec(name));
  if (parts.some((part) => part === null)) return [...names];
  const hosts = shortHosts(parts.map((part) => part?.[1] ?? ''));
  const ports = parts.map((part) => part?.[2] ?? '');
  const isPortAlike = names.length > 1 && new Set(ports).size === 1;
  return isPortAlike ? hosts : hosts.map((host, index) => `${host}:${ports[index]}`);
}

/** Like `shortNames`, for the labels of diagrams. If all addresses have the same host, only the ports remain. */
export function diagramNames(names: readonly string[]): string[] {
  const short = shortNames(names);
  const hosts = short.flatMap((name) => ADDRESS.exec(name)?.[1] ?? []);
  const isOneHost = hosts.length > 1 && new Set(hosts).size === 1;
  return isOneHost ? short.map((name) => name.replace(ADDRESS, ':$2')) : short;
}

/** Returns a function that shortens these names wherever a text contains one of them whole. */
export function shortenerOf(names: readonly string[], shortForms = shortNames): Shorten {
  const short = shortForms(names);
  return (text) => text.replace(NAMES, (name) => short[names.indexOf(name)] ?? name);
}

/** Keeps the labels of the domain up to the first that tells all hosts apart. */
function shortHosts(hosts: readonly string[], labels = 1): string[] {
  const heads = hosts.map((host) => (IP_ADDRESS.test(host) ? host : host.split('.', labels).join('.')));
  const { size } = new Set(heads);
  if (size < new Set(hosts).size) return shortHosts(hosts, labels + 1);
  return size > 1 ? withoutSharedWords(heads) : heads;
}

/** Drops the words with which all hosts begin, until the hosts fit. */
function withoutSharedWords(hosts: string[]): string[] {
  const [word, ...others] = new Set(hosts.map((host) => FIRST_WORD.exec(host)?.[0]));
  const isFitting = hosts.every(({ length }) => length <= FITTING_CHARS);
  if (isFitting || word === undefined || others.length > 0) return hosts;
  return withoutSharedWords(hosts.map((host) => host.slice(word.length)));
}

/** Returns the short name of the member with this id; the id if there is no such member. */
export function shortNameIn(
  members: readonly { readonly id: number; readonly name: string }[],
  id: number,
): string {
  const index = members.findIndex((member) => member.id === id);
  return shortNames(members.map(({ name }) => name))[index] ?? String(id);
}
