import { decodedName } from '@vivarium/jute';

export {
  compareNames,
  decodedName,
  isWithin,
  joinPath,
  nameMatcher,
  nameOf,
  parentOf,
  pathMatcher,
} from '@vivarium/jute';

/** Returns the root, each ancestor and the path itself, in that order. */
export function pathsFromRoot(path: string): string[] {
  if (path === '/') return ['/'];
  const lineage = ['/'];
  let slash = path.indexOf('/', 1);
  while (slash !== -1) {
    lineage.push(path.slice(0, slash));
    slash = path.indexOf('/', slash + 1);
  }
  lineage.push(path);
  return lineage;
}

/** Adds the first slash, and drops doubled and trailing ones. */
export function toAbsolutePath(path: string): string {
  return `/${path.split('/').filter(Boolean).join('/')}`;
}

/** Returns a name or a path for reading: URL-encoded names are decoded, and hidden characters are escaped. */
export function displayPath(nameOrPath: string): string {
  return nameOrPath
    .split('/')
    .map((name) => visibleName(decodedName(name) ?? name))
    .join('/');
}

const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\u00a0\u2000-\u200a\u2800\u3164]/gu;

/**
 * Escapes invisible characters and those that change the text direction, so that no name can imitate another.
 */
export function escapeInvisible(text: string): string {
  return text.replace(HIDDEN, (hidden) => `\\u{${hidden.codePointAt(0)?.toString(16) ?? ''}}`);
}

/** Like `escapeInvisible`, but also shows leading and trailing spaces. */
export function visibleName(name: string): string {
  return escapeInvisible(name).replace(/^ +| +$/g, (spaces) => '\\u{20}'.repeat(spaces.length));
}

/** Shortens a path in the middle. Callers should show the full path in a `title` attribute. */
export function shortPath(path: string, charsMax: number): string {
  const chars = [...path];
  if (chars.length <= charsMax) return path;
  const head = Math.floor(charsMax / 3);
  return `${chars.slice(0, head).join('')}…${chars.slice(chars.length - (charsMax - head - 1)).join('')}`;
}
