import { isJson } from '../json/json-layout.ts';

export interface TextReplacement {
  /** Plain text; must not be empty. */
  readonly query: string;
  readonly replacement: string;
  readonly matchCase: boolean;
  /** Leaves the matches that lie inside a longer number or name. */
  readonly wholeWords?: boolean | undefined;
}

export interface TextMatch {
  readonly from: number;
  readonly to: number;
  /** The new text, in the layout of the old one. */
  readonly replacement: string;
}

/** The end of a key, as the page lays out JSON. */
const LAID_OUT = /(?<!\\)": /;
/** A whole string of valid JSON, and the colon after it if it is a key. */
const JSON_STRING = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?/g;
/** Chinese and Japanese have no blanks between words, so their characters end a name. */
const LETTER = String.raw`(?:(?![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])[\p{L}\p{N}\p{M}_])`;
/** A place within a word, beside a hyphen that joins two, or beside a dot between digits. */
const WITHIN_WORD = String.raw`(?<=${LETTER})-?${LETTER}|(?<=${LETTER}-)${LETTER}|(?<=\d)\.\d|(?<=\d\.)\d`;
/** A dot continues a name that has dots itself, such as that of a host. */
const WITHIN_DOTTED = `(?<=${LETTER})[-.]?${LETTER}|(?<=${LETTER}[-.])${LETTER}`;
/** A place after an escaped separator, such as `\n` or `%2F`. */
const AFTER_ESCAPE = /(?<=\\[nrt]|%[\dA-F]{2})/y;
/** A place between the code points of one character: before an accent or a skin tone, or at a joiner. */
const WITHIN_CHARACTER = /(?<=.)[\p{M}\p{Emoji_Modifier}]|\u200d|(?<=\u200d)./uy;

/** Finds the matches to replace. `insideWords` counts those in a longer number or name, whether replaced or not. */
export function findMatches(
  text: string,
  wanted: TextReplacement,
): { matches: TextMatch[]; insideWords: number } {
  const { query, replacement, matchCase, wholeWords } = wanted;
  const keyEnds = LAID_OUT.test(query) ? keyEndsOf(text) : null;
  const parts = keyEnds === null ? [query] : query.split(LAID_OUT);
  const source = parts.map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('"(\\s*:\\s*)');
  const pattern = new RegExp(source, matchCase ? 'dgu' : 'dgiu');
  const isAt = (place: RegExp, offset: number): boolean => {
    place.lastIndex = offset;
    return place.test(text);
  };
  // Parsing these at load time would delay every command by milliseconds. The engine caches them by their text.
  const withinWord = new RegExp(/\w\.\w/.test(query) ? WITHIN_DOTTED : WITHIN_WORD, 'uy');
  const matches: TextMatch[] = [];
  let insideWords = 0;
  for (let found = pattern.exec(text); found !== null; found = pattern.exec(text)) {
    const [from, to, colon = ': '] = [found.index, pattern.lastIndex, found[1]];
    const isFound = colon === ': ' || keyEnds?.has(found.indices?.[1]?.[0] ?? -1) === true;
    const isValid = isFound && !isAt(WITHIN_CHARACTER, from) && !isAt(WITHIN_CHARACTER, to);
    const isInside =
      isValid && ((isAt(withinWord, from) && !isAt(AFTER_ESCAPE, from)) || isAt(withinWord, to));
    if (isInside) insideWords += 1;
    if (isValid && !(isInside && wholeWords))
      matches.push({ from, to, replacement: replacement.split(LAID_OUT).join(`"${colon}`) });
    // Another match may begin inside this one.
    else pattern.lastIndex = from + ((text.codePointAt(from) ?? 0) > 0xffff ? 2 : 1);
  }
  return { matches, insideWords };
}

/** Returns the offsets after the keys of a JSON text; null for any other text. */
function keyEndsOf(text: string): Set<number> | null {
  if (!/^\s*[[{]/.test(text) || !isJson(text)) return null;
  const ends = new Set<number>();
  for (const { 1: key = '', 2: colon, index } of text.matchAll(JSON_STRING))
    if (colon) ends.add(index + key.length);
  return ends;
}
