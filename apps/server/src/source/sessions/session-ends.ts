import { OpCode } from '@vivarium/jute';
import type { TxnListener } from '@vivarium/observe';
import type { ConnectionLine } from '../four-letter/parse-cons.ts';
import type { LiveSource } from '../source.ts';

/** The cxid of a closeSession transaction caused by expiry. Clients number their own requests from 1. */
const NOBODY_ASKED = 0;
const TIMEOUTS_MAX = 100_000;
const ENDS_MAX = 10_000;
const OWNERS_MAX = 400;
const PATHS_MAX = 20;
/** A silence explains a loss from this long before the expiry time that `dump` showed, to this long after it, ms. */
const EARLY_MS = 3_000;
const LATE_MS = 60_000;

export type End = 'expired' | 'closed';

/** A session of another program that ended while it owned ephemeral znodes. */
interface EndedOwner {
  readonly session: bigint;
  readonly atMs: number;
  readonly how: End;
  readonly paths: string[];
  readonly ephemeralCount: number;
}

/** A session that `dump` shows to be unheard. */
interface SilentSession {
  readonly address: string | null;
  readonly expiresMs: number;
}

/**
 * The record of how sessions ended, by unsigned id. The tap and embedded members report the cause. Without them, an
 * expiry is inferred from `dump` and `mntr`, and `cons` shows only that a client has left.
 */
export class SessionEnds {
  readonly #sources: LiveSource;
  readonly #ends = new Map<bigint, End>();
  /** Limited separately, so that the sessions of short commands cannot push them out. */
  readonly #owners = new Map<bigint, EndedOwner>();
  readonly #timeouts = new Map<bigint, number>();
  readonly #unheard = new Map<bigint, SilentSession>();
  readonly #listeners = new Set<(session: bigint, how: End | null) => void>();
  readonly #causeListeners = new Set<(session: bigint, how: End) => void>();
  #connected = new Set<bigint>();
  #missing: readonly bigint[] = [];
  #tappedSinceMs: number | null = null;

  constructor(sources: LiveSource) {
    this.#sources = sources;
    sources.transactions.listen({ before: (txn) => this.#onTxn(txn), after() {} });
    sources.sessions.listen((lines, isWhole) => this.#onConnections(lines, isWhole));
    sources.status.subscribe((event) => {
      if (event.type !== 'sessionClosed' || sources.transactions.history !== null) return;
      this.#noteCause(BigInt(event.session), event.cause);
      this.#announce(BigInt(event.session));
    });
  }

  /** Returns null if the session lives, or no data source showed how it ended. */
  endOf(session: bigint): End | null {
    return this.#ends.get(session) ?? null;
  }

  timeoutOf(session: bigint): number | null {
    return this.#timeouts.get(session) ?? null;
  }

  /** Returns the silence of a session that was due to expire at about this time; null if it had none. */
  unheardAt(session: bigint, atMs: number): SilentSession | null {
    const unheard = this.#unheard.get(session);
    if (unheard === undefined) return null;
    return atMs >= unheard.expiresMs - EARLY_MS && atMs <= unheard.expiresMs + LATE_MS ? unheard : null;
  }

  /** Returns the ended owners of ephemeral znodes, oldest first; null if the tap has shown no transaction. */
  owners(): { readonly sinceMs: number; readonly ended: EndedOwner[] } | null {
    const sinceMs = this.#tappedSinceMs;
    if (sinceMs === null) return null;
    const ended = [...this.#owners.values()];
    // A full list has dropped its oldest entries, so it covers a shorter time.
    const oldestMs = ended.length < OWNERS_MAX ? sinceMs : (ended[0]?.atMs ?? sinceMs);
    return { sinceMs: Math.max(sinceMs, oldestMs), ended };
  }

  /** Calls `listener` for each client that leaves while there is no tap. Returns a function that unsubscribes. */
  listen(listener: (session: bigint, how: End | null) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Calls `listener` when a source other than the tap shows how a session ended. Returns a function that unsubscribes. */
  onCause(listener: (session: bigint, how: End) => void): () => void {
    this.#causeListeners.add(listener);
    return () => this.#causeListeners.delete(listener);
  }

  /** Records that a session is unheard, or with null that it was heard again. */
  noteUnheard(session: bigint, unheard: SilentSession | null): void {
    if (unheard === null) this.#unheard.delete(session);
    else keep(this.#unheard, session, unheard, ENDS_MAX);
  }

  /** Records an inferred expiry. A reported cause takes precedence, whichever comes first. */
  inferExpiry(session: bigint): void {
    if (!this.#ends.has(session)) this.#noteCause(session, 'expired');
  }

  #noteCause(session: bigint, how: End): void {
    keep(this.#ends, session, how, ENDS_MAX);
    for (const listener of this.#causeListeners) listener(session, how);
  }

  #onTxn({ header, body }: Parameters<TxnListener['before']>[0]): void {
    this.#tappedSinceMs ??= header.timeMs;
    if (body.type === OpCode.createSession)
      keep(this.#timeouts, header.sessionId, body.timeoutMs, TIMEOUTS_MAX);
    if (body.type !== OpCode.closeSession) return;
    const { transactions, writer, status } = this.#sources;
    const session = BigInt.asUintN(64, header.sessionId);
    const how = header.cxid === NOBODY_ASKED ? 'expired' : 'closed';
    keep(this.#ends, session, how, ENDS_MAX);
    const held = transactions.tree?.ephemeralsOf(header.sessionId) ?? [];
    if (held.length === 0 || writer.clients.hasOpened(session) || status.ownSessions().includes(session))
      return;
    const paths = held.slice(0, PATHS_MAX).filter((path) => transactions.reader?.maySee(path) === true);
    const owner: EndedOwner = { session, atMs: header.timeMs, how, paths, ephemeralCount: held.length };
    keep(this.#owners, session, owner, OWNERS_MAX);
  }

  #onConnections(lines: readonly ConnectionLine[], isWhole: boolean): void {
    const { status, transactions } = this.#sources;
    for (const { session, timeoutMs } of lines)
      if (timeoutMs !== null) keep(this.#timeouts, session, timeoutMs, TIMEOUTS_MAX);
    if (!isWhole || status.hasMemberEvents || transactions.history !== null) return;
    // A session must be missing from two polls in a row, because clients move between members.
    const connected = new Set(lines.map(({ session }) => session));
    for (const session of this.#missing) if (!connected.has(session)) this.#announce(session);
    this.#missing = [...this.#connected].filter((session) => !connected.has(session));
    this.#connected = connected;
  }

  #announce(session: bigint): void {
    for (const listener of this.#listeners) listener(session, this.endOf(session));
  }
}

/** Sets a value as the newest, and drops the oldest beyond `most`. */
function keep<T>(map: Map<bigint, T>, session: bigint, value: T, most: number): void {
  const id = BigInt.asUintN(64, session);
  map.delete(id);
  map.set(id, value);
  if (map.size > most) map.delete(map.keys().next().value as bigint);
}
