import { readNumber } from '@vivarium/observe';
import { hexOf } from './parse-cons.ts';
import type { ComingTime, PrintedTime } from './server-clock.ts';

/**
 * Parsed output of the four-letter command `dump`. Only a leader or a standalone server reports session expiry times.
 */
export interface Dump {
  /** Expiry of each session, by the member's clock; null if unknown. */
  readonly expiries: ReadonlyMap<bigint, PrintedTime | null>;
  /** Timeout of each session, ms. Followers and observers print timeouts instead of expiry times. */
  readonly timeouts: ReadonlyMap<bigint, number>;
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
  /** Times in the `dump` output that must lie in the future. They are used to estimate the member's clock offset. */
  readonly coming: readonly ComingTime[];
}

const BUCKET = /^\d+ expire at (.+):$/;
const GLOBAL = /^(0x[0-9a-f]+)\t(\d+)ms$/;
/**
 * Matches the line with a session id that precedes the list of its ephemeral nodes. ClickHouse Keeper omits the colon
 * and the section heading.
 */
const OWNER = /^(0x[0-9a-f]+):?$/;
const EPHEMERALS = /^(?:ephemeral nodes dump:|Sessions with Ephemerals \()/;
/**
 * Matches a connection without a session, such as the one that sent `dump`. The server closes such a connection after a
 * 10 s timeout, with the deadline rounded up to a multiple of 10 s.
 */
const SESSIONLESS = /^\tip: \S+ sessionId: 0x0$/;
const SESSIONLESS_WITHIN_MS = 20_000;

type DumpSection = 'sessions' | 'ephemerals' | 'connections';

/** Parses the output of `dump`. Each path is on its own line after a tab, and may contain anything but a line feed. */
export function parseDump(text: string): Dump {
  const expiries = new Map<bigint, PrintedTime | null>();
  const timeouts = new Map<bigint, number>();
  const ephemerals = new Map<bigint, string[]>();
  const coming: ComingTime[] = [];
  let part: DumpSection = 'sessions';
  let time: PrintedTime | null = null;
  let paths: string[] | null = null;
  for (const line of text.split('\n')) {
    if (EPHEMERALS.test(line)) part = 'ephemerals';
    else if (line.startsWith('Connections dump:')) part = 'connections';
    else if (part === 'ephemerals') {
      const owner = hexOf(OWNER.exec(line)?.[1]);
      if (owner !== null) {
        paths = [];
        ephemerals.set(owner, paths);
      } else if (line.startsWith('\t')) paths?.push(line.slice(1));
    } else {
      const date = BUCKET.exec(line)?.[1];
      if (date !== undefined) {
        time = timeOf(date);
        if (part === 'sessions' && time !== null) coming.push({ time, withinMs: null });
      } else if (part === 'connections') {
        if (time !== null && SESSIONLESS.test(line)) coming.push({ time, withinMs: SESSIONLESS_WITHIN_MS });
      } else {
        const [, global, timeoutMs] = GLOBAL.exec(line) ?? [];
        const session = hexOf(global ?? line.replace(/^\t/, ''));
        if (session === null) continue;
        expiries.set(session, global === undefined ? time : null);
        const timeout = readNumber(timeoutMs);
        if (timeout !== null) timeouts.set(session, timeout);
      }
    }
  }
  return { expiries, timeouts, ephemerals, coming };
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
/** Java's `EEE MMM dd HH:mm:ss zzz yyyy`. */
const DATE = /^[A-Z][a-z]{2} ([A-Z][a-z]{2}) (\d{2}) (\d{2}):(\d{2}):(\d{2}) (.*) ?(\d{4})$/;

function timeOf(date: string): PrintedTime | null {
  const match = DATE.exec(date);
  const month = MONTHS.indexOf(match?.[1] ?? '');
  if (match === null || month < 0) return null;
  const [day, hour, minute, second] = match.slice(2, 6).map(Number) as [number, number, number, number];
  return { ms: Date.UTC(Number(match[7]), month, day, hour, minute, second), zone: (match[6] ?? '').trim() };
}
