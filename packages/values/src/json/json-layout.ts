/** Maximum indentation depth. Deeper levels are not indented further, so that the formatted text stays small. */
const INDENTED_MAX = 32;
/** Longest formatted text. Brackets alone can grow 60-fold. */
const LAID_OUT_MAX = 64 * 1_048_576;
/** Number of characters that are turned into a string at once. More arguments could overflow the stack. */
const CHUNK = 8_192;
const LINE_FEED = 0x0a;
const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_ARRAY = 0x5b;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
const BYTE_ORDER_MARK = 0xfeff;

/**
 * Formats JSON by changing only the space between tokens: numbers, escapes and repeated keys stay as written.
 * Returns null for invalid text, or if the result would be too long.
 */
export function layOutJson(text: string): string | null {
  return isJson(text) ? layOutValidJson(text) : null;
}

/** Like `layOutJson`, for a text that is known to be valid. */
export function layOutValidJson(text: string): string | null {
  // Copy character codes. 1 MB has 300,000 tokens, and a string for each would keep the garbage collector busy.
  const codes = new Uint16Array(CHUNK + 2 * INDENTED_MAX + 2);
  let count = 0;
  let laidOut = '';
  let depth = 0;
  let last = 0;
  let isInString = false;
  let isEscaped = false;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (isInString) {
      isInString = isEscaped || code !== QUOTE;
      isEscaped = !isEscaped && code === BACKSLASH;
    } else {
      if (code <= SPACE || code === BYTE_ORDER_MARK) continue;
      const isOpened = last === OPEN_OBJECT || last === OPEN_ARRAY;
      const isClosing = code === CLOSE_OBJECT || code === CLOSE_ARRAY;
      if (isOpened) depth += 1;
      if (isClosing) depth -= 1;
      if (last === COLON) codes[count++] = SPACE;
      else if (last === COMMA || isOpened !== isClosing) {
        codes[count++] = LINE_FEED;
        for (let left = 2 * Math.min(depth, INDENTED_MAX); left > 0; left -= 1) codes[count++] = SPACE;
      }
      last = code;
      isInString = code === QUOTE;
    }
    codes[count++] = code;
    if (count < CHUNK) continue;
    laidOut += textOf(codes, count);
    count = 0;
    if (laidOut.length > LAID_OUT_MAX) return null;
  }
  return laidOut + textOf(codes, count);
}

const textOf = (codes: Uint16Array, count: number): string =>
  Reflect.apply(String.fromCharCode, null, codes.subarray(0, count));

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
