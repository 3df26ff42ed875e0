import { toAbsolutePath } from '../../../shared/path.ts';
import { withUrlEncoded } from '../node/typed-paths.ts';

const INVISIBLE = /[\p{Cc}\p{Cf}\u2800\u3164]/gu;
const QUOTED = /^["'`“”‘’「『«<([]+(.*?)["'`“”‘’」』»>)\]]+[.,;:，。；]?$/;
/** Servers before a chroot: `zk1:2181,zk2:2181`, `zk://zk1`, `zookeeper.connect=zk1:2181`. */
const SERVERS = /^(?:[^/]*?[a-z]:\/\/[^/\s]+|[^/\s]*(?:=\s*[^/\s]*)?:\d{2,5}|[\w.-]+(?:,[\w.-]+)+)(?=\/)/i;
/** An absolute path in a command or a log line, with its quotes if it has any. */
const IN_LINE =
  /[\s=:([，。；：！？、（【《＝\p{Script=Han}]["'`“‘「『](\/[^"'`”’」』]*)["'`”’」』]|[\s=:([，。；：！？、（【《＝](\/\S*)/u;
/** Chinese has no blanks between words, so a path may touch the words on both of its sides. */
const AFTER_CHINESE = /^[^/]*\p{Script=Han}(\/\S*)/u;
const DATE = /\d{1,4}\/\d{1,2}\/\d{1,4}/;
/** Java prints a socket's address with a slash before it. */
const SOCKET = /(?<![\w/])\/(?:\d{1,3}(?:\.\d{1,3}){3}|\[?[\da-f]*(?::[\da-f]*){2,7}\]?):\d+(?![\d/])/g;
/** Places where a path in a Chinese sentence may end: before punctuation, or before a blank and a Chinese word. */
const CLAUSE_END = /[，。；：！？、（）【】《》…]|[,;:)\]](?=\P{ASCII})| (?=\p{Script=Han})/gu;
/** Most endings that are tried for one path. Each costs a request. */
const ENDINGS_MAX = 16;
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
  if (text.length > CHARS_MAX) return { readings: [], likeliest: toAbsolutePath(text.trim()) };
  const plain = text
    .replace(/\s/g, (blank) => (blank === '\ufeff' ? '' : ' '))
    .replace(INVISIBLE, '')
    .trim();
  if (plain === '') return null;
  const bare = unquoted(plain.replaceAll('／', '/'));
  const whole = toAbsolutePath(bare.replace(/ *\/ */g, '/'));
  const inside = pathIn(bare);
  const path = inside === null ? whole : toAbsolutePath(inside);
  const clauses = cutAt(path, CLAUSE_END);
  const shortest = unpunctuated(clauses.at(-1) ?? path);
  const literal = [text, unescaped(text), text.trim(), unquoted(text.trim()), plain, bare].map(
    toAbsolutePath,
  );
  const guesses = inside === null ? glued(bare) : [shortest.replace(/(?<=\w)\p{Script=Han}[^/]*$/u, '')];
  // The tree shows Dubbo's names decoded.
  const encoded = withUrlEncoded(bare).replace(/[$:=&?,@]/g, encodeURIComponent);
  const readings = new Set([
    ...literal,
    whole,
    path,
    toAbsolutePath(encoded),
    unpunctuated(path),
    ...clauses,
    shortest,
    ...guesses,
  ]);
  return { readings: [...readings], likeliest: inside === null ? path : shortest };
}

function unpunctuated(path: string): string {
  return path.replace(/(?<=[^/])[.,;:)\]，。；]$/, '');
}

/** Returns the parts of a path before each match of `end`, longest first. A cut never leaves an empty name. */
function cutAt(path: string, end: RegExp): string[] {
  const parts = [...path.matchAll(end)].map(({ index }) => path.slice(0, index));
  return parts
    .filter((part) => !part.endsWith('/'))
    .slice(0, ENDINGS_MAX)
    .reverse();
}

/** Returns the readings of a path that follows a Chinese word directly. Any Chinese character may end its last name. */
function glued(text: string): string[] {
  const word = AFTER_CHINESE.exec(text.replace(DATE, ''))?.[1];
  if (word === undefined) return [];
  const clause = cutAt(word, CLAUSE_END).at(-1) ?? word;
  // A text that ends in Chinese without any punctuation may be a relative path, and must not open a shorter name.
  const end =
    clause === word && clause.split('/').length < 3
      ? /(?<=\w)\p{Script=Han}/gu
      : /\p{Script=Han}(?=[^/]*$)/gu;
  return [clause, ...cutAt(clause, end)].map(toAbsolutePath);
}

/** Returns the first reading that exists. */
export async function resolvePath(
  { readings, likeliest }: PastedPath,
  exists: (path: string) => Promise<boolean>,
): Promise<string> {
  if (readings.length < 2) return likeliest;
  const existence = await Promise.all(readings.map(exists));
  return readings[existence.indexOf(true)] ?? likeliest;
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
  const [, quoted, word] = IN_LINE.exec(line.replace(SOCKET, '')) ?? IN_LINE.exec(line) ?? [];
  if (word === '/' && /\/ +\S/.test(line) && !/(^|[\]\s])(ls|get|stat|getAcl)\s/.test(line)) return null;
  const path = quoted ?? word;
  if (option?.[1] !== undefined) return option[1] + (path ?? '');
  return path ?? /:\d{2,5}(\/[^\s"']*)/.exec(line)?.[1] ?? null;
}
