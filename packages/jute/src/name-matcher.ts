import { containsOrFits, matcherOf, type Query } from './matcher.ts';
import { decodedName } from './names.ts';
import { nameOf } from './path.ts';

/** How the page shows an invisible character, such as `\u{20}`. */
const ESCAPE = /\\u\{([0-9a-f]{1,5})\}/g;
/** Wildcards, and the characters whose case a search of bytes cannot ignore. */
const NO_CLUE = /[*?\P{ASCII}]/u;

export interface NameMatcher {
  readonly matches: (name: string) => boolean;
  /** ASCII texts of which each matching name contains one, in any case. Empty if nothing is known. */
  readonly clues: readonly string[];
}

/**
 * Creates the matcher for names of znodes. It finds a name by its stored form and by what the page shows of it: decoded,
 * with escapes, or shortened with `…`. Without `how`, it matches as `containsOrFits` and ignores blanks around the text.
 */
export function nameMatcher(text: string, how?: Omit<Query, 'query'>): NameMatcher {
  const typed = how === undefined ? text.trim() || text : text;
  const unescaped = typed.replace(ESCAPE, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));
  const tests = [...new Set([typed, unescaped])].map((query) =>
    how === undefined ? containsOrFits(query) : testOf({ ...how, query }),
  );
  if (/[^…]…|…[^…]/.test(unescaped)) {
    const query = `*${unescaped.replaceAll('…', '*')}*`;
    tests.push(testOf({ query, as: 'glob', matchCase: how?.matchCase ?? false }));
  }
  const fits = (form: string | null): boolean => form !== null && tests.some((test) => test(form));
  const pieces = typed.replace(ESCAPE, '*').split(NO_CLUE);
  const longest = pieces.reduce((best, piece) => (piece.length > best.length ? piece : best));
  return {
    matches: (name) => fits(name) || fits(decodedName(name)),
    clues: longest === '' ? [] : [longest, '%'],
  };
}

/** Creates a test whether one of the words matches the name of a znode, or its path relative to `root`. */
export function matcherBelow(root: string, words: readonly string[]): (path: string) => boolean {
  const matchers = words.map((word) => nameMatcher(word));
  return (path) => {
    const relative = path === root ? path : path.slice(root === '/' ? 1 : root.length + 1);
    return matchers.some(
      ({ matches }) => matches(relative) || matches(path.slice(path.lastIndexOf('/') + 1)),
    );
  };
}

/** Returns the words of a text that may describe a path, such as `orders db` or `prod/orders`; none if it has one. */
export function pathWordsOf(text: string): string[] {
  const words = text.split(/[\s/]+/).filter((word) => word !== '');
  return words.length > 1 && !text.includes('://') ? words : [];
}

/**
 * Creates the test for paths. A path matches by its name, as with `nameMatcher`. It also matches several words if one
 * of them is in its name, and each of them in some name of the path.
 */
export function pathMatcher(text: string, how?: Omit<Query, 'query'>): (path: string) => boolean {
  const whole = nameMatcher(text, how);
  const words = how?.as === 'exact' ? [] : pathWordsOf(text).map((word) => nameMatcher(word, how));
  return (path) => {
    const name = nameOf(path);
    if (whole.matches(name)) return true;
    if (!words.some(({ matches }) => matches(name))) return false;
    const names = path.split('/');
    return words.every(({ matches }) => names.some((each) => matches(each)));
  };
}

function testOf(query: Query): (text: string) => boolean {
  const match = matcherOf(query);
  return (text) => match(text) !== null;
}
