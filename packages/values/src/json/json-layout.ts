import { JsonTokens } from './json-tokens.ts';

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
  if (!isJson(text)) return null;
  const tokens = new JsonTokens(text);
  const pieces: string[] = [];
  let from = tokens.starts[0] ?? 0;
  let length = 0;
  for (let at = 1; at < tokens.count; at += 1) {
    const gap = gapBefore(tokens, at);
    if (gap === '' && tokens.ends[at - 1] === tokens.starts[at]) continue;
    pieces.push(text.slice(from, tokens.ends[at - 1]), gap);
    from = tokens.starts[at] as number;
    length += gap.length;
    if (length > LAID_OUT_MAX) return null;
  }
  return pieces.join('') + text.slice(from, tokens.ends.at(-1));
}

function gapBefore(tokens: JsonTokens, at: number): string {
  const place = tokens.place(at);
  if (place === 'colon') return ' ';
  if (place !== 'open' && place !== 'comma' && place !== 'close') return '';
  return NEW_LINES[Math.min(tokens.depths[place === 'close' ? at : at - 1] ?? 0, INDENTED_MAX)] as string;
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
