import { hostOf, type SessionView } from '@vivarium/contract';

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

/** Search text with at least this many words may be a pasted log line, so not all of its words have to match. */
const LINE_WORDS = 4;

/** Parsed search text: a session id, a znode path, or plain words. */
export interface SessionQuery {
  readonly text: string;
  /** Hex digits of a session id or of its beginning, without leading zeros; null if the text contains no id. */
  readonly digits: string | null;
  readonly isWholeId: boolean;
  readonly path: string | null;
}

/** Parses the search text of the session list: typed input, or a line pasted from a client or server log. */
export function readQuery(typed: string): SessionQuery {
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
export function isPublic(typed: string): boolean {
  return !/0x|[0-9a-f]{13}/i.test(typed) && !(ONLY_DIGITS.test(typed.trim()) && typed.trim().length > 8);
}

/**
 * Returns the sessions that match the query. A session matches in any of these cases:
 * - The server's search found it (its alias is in `found`).
 * - Its id begins with the query's hex digits.
 * - Every word of the query occurs in its alias, address or member name.
 *
 * If no session matches and the text may be a pasted log line, returns the sessions whose address is in that line.
 */
export function matching(
  sessions: readonly SessionView[],
  query: SessionQuery,
  found: readonly string[],
  memberName: (session: SessionView) => string,
): readonly SessionView[] {
  const { text, digits, isWholeId, path } = query;
  if (text === '') return sessions;
  const words = text.toLowerCase().split(/\s+/);
  const direct = sessions.filter((session) => {
    const { alias, id, address } = session;
    if (found.includes(alias)) return true;
    if (digits !== null && id?.slice(2).startsWith(digits) === true) return true;
    const facts = `${alias} ${path === null ? '/' : ''}${address ?? ''} ${memberName(session)}`.toLowerCase();
    return words.every((word) => facts.includes(word));
  });
  // Never match by address if the text has a full session id. That session may have ended, and another session may now
  // use its address.
  if (direct.length > 0 || isWholeId || words.length < LINE_WORDS) return direct;
  const named = sessions.filter(({ address }) => address !== null && isPart(address, text));
  if (named.length > 0) return named;
  return sessions.filter(({ address }) => address !== null && isPart(hostOf(address), text));
}

function isPart(name: string, text: string): boolean {
  const at = text.indexOf(name);
  if (at < 0) return false;
  const around = `${text[at - 1] ?? ''}${text[at + name.length] ?? ''}`;
  return !/[\w.-]/.test(around);
}
