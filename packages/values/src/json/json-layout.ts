import { endOfString, isBlank } from './json-tokens.ts';

/** Maximum indentation depth. Deeper levels are not indented further, so that the formatted text stays small. */
const INDENTED_MAX = 32;
/** Longest formatted text. Brackets alone can grow 60-fold. */
const LAID_OUT_MAX = 64 * 1_048_576;
const NEW_LINES = Array.from({ length: INDENTED_MAX + 1 }, (_, depth) => `\n${'  '.repeat(depth)}`);

/**
 * Formats JSON by changing only the space between tokens: numbers, escapes and repeated keys stay as written.
 * Returns null for invalid text, or if the result would be too long.
 */
export function layOutJson(text: string): string | null {
  return isJson(text) ? layOutValidJson(text) : null;
}

/** Like `layOutJson`, for a text that is known to be valid. */
export function layOutValidJson(text: string): string | null {
  // One pass without a list of tokens, of which 1 MB has 300,000.
  let laidOut = '';
  let from = 0;
  let depth = 0;
  let last = '';
  for (let at = 0; at < text.length; ) {
    const char = text[at] as string;
    if (isBlank(char)) {
      laidOut += text.slice(from, at);
      at += 1;
      from = at;
      continue;
    }
    const isOpened = last === '{' || last === '[';
    const isClosing = char === '}' || char === ']';
    depth += Number(isOpened) - Number(isClosing);
    if (last === ':' || last === ',' || isOpened !== isClosing) {
      laidOut += text.slice(from, at) + (last === ':' ? ' ' : NEW_LINES[Math.min(depth, INDENTED_MAX)]);
      from = at;
      if (laidOut.length > LAID_OUT_MAX) return null;
    }
    last = char;
    at = char === '"' ? endOfString(text, at) : at + 1;
  }
  return laidOut + text.slice(from);
}

/** Returns whether the text is JSON. A byte-order mark is allowed. */
export function isJson(text: string): boolean {
  try {
    JSON.parse(text.startsWith('\ufeff') ? text.slice(1) : text);
    return true;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return false;
  }
}
