const INVISIBLE = /[\p{Cc}\p{Cf}\u2800\u3164]/gu;
const QUOTED = /^["'`“”‘’「『«<([]+(.*?)["'`“”‘’」』»>)\]]+[.,;:，。；]?$/;
/** Servers before a chroot: `zk1:2181,zk2:2181`, `zk://zk1`, `zookeeper.connect=zk1:2181`. */
const SERVERS = /^(?:[^/]*?[a-z]:\/\/[^/\s]+|[^/\s]*(?:=\s*[^/\s]*)?:\d{2,5}|[\w.-]+(?:,[\w.-]+)+)(?=\/)/i;
/** An absolute path in a command or a log line, with its quotes if it has any. */
const IN_LINE = /[\s=:](?:["'`“‘](\/[^"'`”’]*)["'`”’]|(\/\S*))/;
const CHROOT_OPTION = /-server\s+[^/\s]+(\/\S*)?/;
/** A path is at most a packet long, and nobody pastes one near that size. Longer texts are not interpreted. */
const CHARS_MAX = 4_096;

/** The possible readings of a pasted text. */
export interface PastedPath {
  /** Paths to try, the most literal first, so that a znode with blanks or quotes in its name stays reachable. */
  readonly readings: readonly string[];
  /** The path to open if none of the readings exists. */
  readonly likeliest: string;
}

/** Interprets a text from the path bar. Returns null if it is blank. */
export function pastedPath(text: string): PastedPath | null {
  if (text.length > CHARS_MAX) return { readings: [], likeliest: absolute(text.trim()) };
  const plain = text
    .replace(/\s/g, (blank) => (blank === '\ufeff' ? '' : ' '))
    .replace(INVISIBLE, '')
    .trim();
  if (plain === '') return null;
  const bare = unquoted(plain.replaceAll('／', '/'));
  const whole = absolute(bare.replace(/ *\/ */g, '/'));
  const inside = pathIn(bare);
  const likeliest = inside === null ? whole : absolute(inside);
  const unpunctuated = likeliest.replace(/(?<=[^/])[.,;:)\]，。；]$/, '');
  const literal = [text, unescaped(text), text.trim(), unquoted(text.trim()), plain, bare].map(absolute);
  const readings = new Set([...literal, whole, likeliest, unpunctuated]);
  return { readings: [...readings], likeliest: inside === null ? likeliest : unpunctuated };
}

/** Returns the first reading that exists. */
export async function resolvePath(
  { readings, likeliest }: PastedPath,
  exists: (path: string) => Promise<boolean>,
): Promise<string> {
  if (readings.length < 2) return likeliest;
  const found = await Promise.all(readings.map(exists));
  return readings[found.indexOf(true)] ?? likeliest;
}

/** Adds the first slash, and drops doubled and trailing ones. */
function absolute(path: string): string {
  return `/${path.split('/').filter(Boolean).join('/')}`;
}

function unquoted(text: string): string {
  return QUOTED.exec(text)?.[1]?.trim() ?? text;
}

/** Reverses how the page shows invisible characters, such as `\u{20}`. */
function unescaped(text: string): string {
  return text.replace(/\\u\{([0-9a-f]{1,5})\}/g, (_, hex: string) =>
    String.fromCodePoint(Number.parseInt(hex, 16)),
  );
}

/** Returns the path in a link to this page, a connect string, a command or a log line; null if there is none. */
function pathIn(text: string): string | null {
  if (/^https?:\/\/\S+[?&]path=/.test(text))
    return new URLSearchParams(text.slice(text.indexOf('?')).replace(/#.*/, '')).get('path');
  // A path that begins the text may contain blanks, and `a / b` is a path with blanks around its slashes.
  if (text.startsWith('/') && !CHROOT_OPTION.test(text)) return null;
  const servers = SERVERS.exec(text);
  if (servers !== null) return text.slice(servers[0].length).replace(/["'`\s].*$|\?.*$/, '');
  const option = CHROOT_OPTION.exec(text);
  const line = option === null ? text : text.slice(option.index + option[0].length);
  const [, quoted, word] = IN_LINE.exec(line) ?? [];
  if (word === '/' && /\/ +\S/.test(line) && !/(^|[\]\s])(ls|get|stat|getAcl)\s/.test(line)) return null;
  const path = quoted ?? word;
  if (option?.[1] !== undefined) return option[1] + (path ?? '');
  return path ?? /:\d{2,5}(\/[^\s"']*)/.exec(line)?.[1] ?? null;
}
