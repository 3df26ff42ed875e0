/**
 * Minimum number of hex digits in a full session id. It is below 16 because logs omit leading zeros, which the ids from
 * server 0 have.
 */
const WHOLE_DIGITS = 13;
const HEX_ID = /(?<![\w-])0x([0-9a-f]{13,16})(?![\w-])/i;
/** Matches a session id as a signed decimal number, the form that some clients, such as the Go client, print. */
const DECIMAL_ID = /(?<![\w.-])-?\d{17,19}(?![\w.-])/;
const ONLY_DIGITS = /^(?:0x[0-9a-f]{0,16}|[0-9a-f]{1,16})$/i;
const PATH = /(?:^|[\s'"=([,])(\/[^\s'",)\]]+)/g;
/** Matches a network address as server logs print it. It starts with a slash, so it could be mistaken for a path. */
const ADDRESS = /^\/(?:[\w.[\]:%-]+:\d+|\d+(?:\.\d+){3})$/;

/** Parsed search text: a session id, a znode path, or plain words. */
export interface SessionSearch {
  readonly text: string;
  /** Hex digits of a session id or of its beginning, without leading zeros; null if the text contains no id. */
  readonly digits: string | null;
  readonly isWholeId: boolean;
  readonly path: string | null;
}

/** Parses the search text of the session list: typed input, or a line pasted from a client or server log. */
export function readSessionSearch(typed: string): SessionSearch {
  const text = typed.trim();
  if (text.startsWith('/') && !ADDRESS.test(text)) {
    // Treat the whole text as one znode path, because paths may contain spaces.
    return { text, digits: null, isWholeId: false, path: text.replace(/(?<=.)\/+$/, '') };
  }
  const decimal = DECIMAL_ID.exec(text)?.[0];
  const hex =
    (ONLY_DIGITS.test(text) ? text.replace(/^0x/i, '') : HEX_ID.exec(text)?.[1]) ??
    (decimal === undefined ? null : BigInt.asUintN(64, BigInt(decimal)).toString(16));
  const digits = hex?.toLowerCase().replace(/^0+/, '') ?? null;
  const paths = [...text.matchAll(PATH)].map(([, path = '']) => path.replace(/[/.:;]+$/, ''));
  const path = paths.find((each) => each.length > 1 && !ADDRESS.test(each)) ?? null;
  return {
    text,
    digits,
    isWholeId: (digits?.length ?? 0) >= WHOLE_DIGITS,
    path: digits === null ? path : null,
  };
}

/**
 * Returns whether a search text may be put into the page's URL. Returns false for text that may contain a session id,
 * because session ids are credentials.
 */
export function isPublicSearch(typed: string): boolean {
  return !/0x|[0-9a-f]{13}/i.test(typed) && !(ONLY_DIGITS.test(typed.trim()) && typed.trim().length > 8);
}
