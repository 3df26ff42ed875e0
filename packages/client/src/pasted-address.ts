// Finds the connect string in what people copy from a chat, a script or an application's configuration.

/** Invisible characters that are often copied together with text. */
const INVISIBLE = /[\u200b-\u200f\u2060\ufeff]/g;
/** A variable of a Compose file, as `NAME: value` or `- NAME=value`. `ZK_1: 2181` is a server with its port. */
const IN_MAPPING =
  /^(?:- +)?(["']?)[A-Z][A-Z\d]*_\w+\1:[ \t]+(?!\s|\p{Nd}+\s*(?:[,;/，；、／]|$))(.*?)(?:[ \t]+#.*)?$/u;
const IN_LIST = /^- +(["']?)[\w.-]+=(.*?)\1(?:[ \t]+#.*)?$/;
/** Any other key of YAML or JSON could be a host, so its value must have a port or a scheme. */
const AFTER_KEY =
  /^(?:- +)?(["']?)[\w.-]+\1:[ \t]+(?!\p{Nd}+[,;/，；、／])(\S+:(?:\d|\/\/).*?)(?:[ \t]+#.*)?$/u;
const ASSIGNED = /^(?:(?:export|set)\s+)?[\w.-]+\s*=\s*/i;
const QUOTED = /^(?:(["'`])(.*)\1|[“”‘’„「](.*)[“”‘’」])$/s;
/** A comment or a full stop after the first quoted text. */
const AFTER_QUOTES = /^([^"'`“#]*["'`“][^"'`”]*["'`”])(?:[ \t]+#.*|[.。])$/;
const LAST_SEPARATORS = /[\s,;，；、]+$/;

const SCHEME = /^\s*((?:jdbc:)?[a-z][a-z0-9+.-]*)[:：][/／]{2}/i;
/** BookKeeper adds its layout of ledgers, as in `zk+null`. */
const OUR_SCHEME = /^(?:zookeeper|zk(?:\+\w+)?)$/;
const BEFORE_SCHEME = /[,;，；、\n](?=\s*[a-z][a-z0-9+.-]*[:：][/／]{2})/i;
/** Pulsar's `zk:host:port`. `zk:2181` is a server with its port. */
const PULSAR = /^(?:metadata-store:)?zk:(?=(?:[\w.-]+|\[.+\]):\d)/;
/** The path of Hive's URL is a database, not a chroot. */
const HIVE = /^(?:jdbc:\w+:\/\/)?([^/]+)\/.*;serviceDiscoveryMode=zooKeeper/i;

/** Removes a key such as Kafka's `zookeeper.connect=`, quotes, Java's escapes and trailing separators. */
export function unwrapped(text: string): string {
  const line = unquoted(text.replace(INVISIBLE, '').trim().replace(AFTER_QUOTES, '$1'));
  const value = (IN_MAPPING.exec(line) ?? IN_LIST.exec(line) ?? AFTER_KEY.exec(line))?.[2] ?? line;
  return unquoted(value.replace(ASSIGNED, '').replace(LAST_SEPARATORS, ''), true)
    .replace(LAST_SEPARATORS, '')
    .replace(/\\:(?=\d|\/\/)/g, ':');
}

/** @param isValue false for a whole line, whose quotes may be those of a key and of a value */
function unquoted(text: string, isValue = false): string {
  const [, quote = '', straight, curly] = QUOTED.exec(text) ?? [];
  return !isValue && straight?.includes(quote) ? text : (straight ?? curly ?? text);
}

/**
 * Returns the servers and the chroot in the address of an application.
 * @throws TypeError if it is the address of something else than one ensemble
 */
export function withoutScheme(address: string): string {
  const ofHive = HIVE.exec(address)?.[1];
  if (ofHive !== undefined) return ofHive;
  if (/\|\s*\w+:\/\//.test(address))
    throw new TypeError('"|" separates multiple Dubbo registries: use only one of them');
  return address.replace(PULSAR, '').split(BEFORE_SCHEME).map(serversOfUrl).join(',');
}

function serversOfUrl(url: string): string {
  const [prefix = '', written] = SCHEME.exec(url) ?? [];
  const scheme = written?.toLowerCase();
  if (scheme === undefined) {
    if (url.includes('://')) throw new TypeError('unexpected text before the address: use only host:port');
    return url;
  }
  if (scheme === 'dns-srv')
    throw new TypeError("dns-srv:// works only in the client and in vivarium cli: use a member's host:port");
  if (!OUR_SCHEME.test(scheme))
    throw new TypeError(`${scheme}:// is not a ZooKeeper address: use host:port, or zk://host:port`);
  return withBackups(url.slice(prefix.length));
}

/** Adds the servers of `?backup=host:port,host:port`, where Dubbo lists the rest of an ensemble. */
function withBackups(address: string): string {
  const [first = '', query] = address.split('?');
  if (query === undefined) return address;
  const backup = new URLSearchParams(query).get('backup');
  const slash = first.indexOf('/');
  const servers = slash < 0 ? first : first.slice(0, slash);
  return `${servers}${backup === null ? '' : `,${backup}`}${slash < 0 ? '' : first.slice(slash)}`;
}
