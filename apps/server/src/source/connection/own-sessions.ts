import { setTimeout as delay } from 'node:timers/promises';
import type { ClientState, Endpoint, ZooKeeperOptions } from '@vivarium/client';
import { nullIf } from '@vivarium/platform';

/**
 * Every session timeout that Vivarium asks for ends in this many ms. Members print timeouts in `cons`, `dump` and their
 * logs, so one Vivarium recognises the sessions of another.
 */
const MARK_MS = 73;
/** More than the number of sessions that the dashboard opens within one session timeout. */
const REMEMBERED_MAX = 1_000;
/** An election restarts all timeouts, so a session can be closed for as long as an outage lasts; give up after this, ms. */
const CLOSING_MS = 60_000;
/** An unanswered request for a session counts as a lost session after this long, because a leader may count it, ms. */
const PRESUMED_LOST_MS = 10_000;
/** A frozen member shows only when it wakes up that it has granted no session, so its answer is awaited this long, ms. */
const HANDSHAKE_MS = 120_000;
const ATTEMPT_MS = 1_000;
/** Pause after all servers were tried, ms. The shortest timeout of a session is 4 s. */
const ROUND_MS = 500;
const STOP_MS = 500;
/** Each takes one of the connections that `maxClientCnxns` allows this host. */
const AT_ONCE_MAX = 16;

type AbandonedSession = Parameters<NonNullable<ZooKeeperOptions['onAbandon']>>[0];

/** A session of this dashboard that has expired, or may. */
export interface ExpiredSession {
  /** Null if the server never answered the request for it. */
  readonly id: bigint | null;
  /** Since when it has had no connection. */
  readonly atMs: number;
}

/** Whether a session with this timeout was opened by Vivarium, in any process. */
export function isOwnTimeout(timeoutMs: number | null): boolean {
  return timeoutMs !== null && timeoutMs % 1_000 === MARK_MS;
}

/**
 * Marks and remembers the sessions that this process opens at one ensemble. It closes a session that has lost its
 * member through another member, because its expiry would look like the fault of a client.
 */
export class OwnSessions {
  /** Called when `unclosed` has changed. */
  onUnclosed: () => void = () => {};
  wallMs: () => number = () => Date.now();
  /** Oldest first. Ended sessions are kept too, because members list them until they expire. */
  readonly #opened = new Set<bigint>();
  readonly #unclosed = new Set<bigint>();
  readonly #closed = new Set<bigint>();
  /** The sessions that have lost their connection, or that an earlier run has left. */
  readonly #losses = new Map<bigint, ExpiredSession>();
  readonly #abandoned = new Set<bigint>();
  readonly #closing = new Set<Promise<void>>();
  readonly #stopped = new AbortController();
  readonly #stopping = new AbortController();
  #expired: readonly ExpiredSession[] = [];
  /** The range of marked timeouts that the servers grant, as far as they have shown it. */
  #leastMs = 0;
  #mostMs = Number.POSITIVE_INFINITY;

  /**
   * A leader can count an expiry before its client learns of it, so a session is listed as soon as it has no connection.
   * It leaves the list if it reconnects or is closed, or if its server shows that it does not exist.
   */
  get expired(): readonly ExpiredSession[] {
    return this.#expired;
  }

  /** The sessions that would be left to expire if this process ended now. */
  get unclosed(): ReadonlySet<bigint> {
    return this.#unclosed;
  }

  /** Takes the sessions that an earlier run has left to expire. */
  continueWith(left: readonly bigint[]): void {
    for (const id of left) {
      this.#keep(id);
      this.#noteLost(id);
    }
  }

  /** Call once the lost sessions are on record, and a leader is running down their timeouts. */
  settleLost(): void {
    for (const { id } of this.#expired) if (id !== null && this.#unclosed.delete(id)) this.onUnclosed();
  }

  /** @param id an unsigned session id */
  has(id: bigint): boolean {
    return this.#opened.has(id);
  }

  /** Whether a server has confirmed the close of a session, which therefore has not expired. */
  wasClosed(id: bigint): boolean {
    return this.#closed.has(id);
  }

  /** Returns the marked timeout to request instead of `wantedMs`. A server that changes it would remove the mark. */
  timeoutFor(wantedMs: number): number {
    return Math.min(Math.max(markedBelow(wantedMs + MARK_MS), this.#leastMs), this.#mostMs);
  }

  /** Returns a listener for the states of one client that has requested `askedMs`. */
  follower(askedMs: number): (state: ClientState) => void {
    let id: bigint | null = null;
    return (state) => {
      if (id !== null && (state.name === 'disconnected' || state.name === 'expired')) this.#noteLost(id);
      if (id !== null && state.name === 'closed' && !this.#abandoned.has(id)) this.#noteClosed(id);
      if (state.name === 'expired' || state.name === 'closed') id = null;
      if (!('sessionId' in state)) return;
      id = BigInt(state.sessionId);
      this.#keep(id);
      this.#unlist(this.#losses.get(id));
      this.#losses.delete(id);
      const { timeoutMs } = state;
      if (timeoutMs > askedMs) this.#leastMs = markedBelow(timeoutMs + 999);
      else if (timeoutMs < askedMs && timeoutMs > 2_000) this.#mostMs = markedBelow(timeoutMs);
    };
  }

  /** Closes a session in the background, at whichever of `servers` accepts it first. */
  close(session: AbandonedSession, servers: readonly Endpoint[]): void {
    const closing = this.#close(session, servers).finally(() => this.#closing.delete(closing));
    this.#closing.add(closing);
  }

  /** Lets the attempts under way finish, for a moment, and starts no others. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    const timer = setTimeout(() => this.#stopped.abort(), STOP_MS);
    await Promise.all(this.#closing);
    clearTimeout(timer);
  }

  async #close(session: AbandonedSession, servers: readonly Endpoint[]): Promise<void> {
    const untilMs = performance.now() + CLOSING_MS;
    const isCrowded = this.#closing.size >= AT_ONCE_MAX;
    let outcome = 'failed';
    const unanswered = { id: null, atMs: this.wallMs() };
    let presumed: ExpiredSession | undefined;
    let id: bigint | null = null;
    const readId = (): bigint | null => {
      if (id !== null || session.sessionId === null) return id;
      const granted = BigInt(session.sessionId);
      this.#abandoned.add(granted);
      this.#keep(granted);
      this.#unlist(presumed);
      this.#noteLost(granted);
      return granted;
    };
    id = readId();
    const timer = setTimeout(() => {
      if (session.sessionId === null) presumed = this.#list(unanswered);
    }, PRESUMED_LOST_MS).unref();
    for (let index = 0; outcome === 'failed'; index++) {
      const server = servers[index % servers.length] as Endpoint;
      const limitMs = session.sessionId === null && !isCrowded ? HANDSHAKE_MS : ATTEMPT_MS;
      outcome = await this.#attempt(session, server, limitMs);
      id = readId();
      if (outcome !== 'failed' || (index + 1) % servers.length > 0) continue;
      if (isCrowded || this.#stopping.signal.aborted || performance.now() > untilMs) break;
      await delay(ROUND_MS, undefined, { ref: false, signal: this.#stopping.signal }).catch(
        nullIf('ABORT_ERR'),
      );
    }
    clearTimeout(timer);
    if (id !== null) this.#abandoned.delete(id);
    if (id !== null && outcome === 'closed') this.#noteClosed(id);
    else if (outcome === 'closed') this.#unlist(presumed);
    else if (id === null) this.#list(unanswered);
  }

  async #attempt(session: AbandonedSession, server: Endpoint, limitMs: number): Promise<string> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), limitMs).unref();
    const outcome = await session.closeAt(server, AbortSignal.any([late.signal, this.#stopped.signal]));
    clearTimeout(timer);
    return outcome;
  }

  #keep(id: bigint): void {
    this.#opened.add(id);
    const [oldest] = this.#opened;
    if (this.#opened.size > REMEMBERED_MAX && oldest !== undefined) {
      this.#opened.delete(oldest);
      this.#losses.delete(oldest);
      this.#closed.delete(oldest);
    }
    if (this.#unclosed.has(id)) return;
    this.#unclosed.add(id);
    this.onUnclosed();
  }

  #noteLost(id: bigint): void {
    this.#closed.delete(id);
    const lost = this.#losses.get(id) ?? { id, atMs: this.wallMs() };
    this.#losses.set(id, this.#list(lost));
  }

  #noteClosed(id: bigint): void {
    if (this.#opened.has(id)) this.#closed.add(id);
    this.#unlist(this.#losses.get(id));
    if (this.#unclosed.delete(id)) this.onUnclosed();
  }

  #list(lost: ExpiredSession): ExpiredSession {
    if (!this.#expired.includes(lost)) this.#expired = [...this.#expired.slice(1 - REMEMBERED_MAX), lost];
    return lost;
  }

  #unlist(lost: ExpiredSession | undefined): void {
    if (lost !== undefined) this.#expired = this.#expired.filter((each) => each !== lost);
  }
}

/** Returns the longest marked timeout that is not above `ms`. */
export function markedBelow(ms: number): number {
  return Math.floor((ms - MARK_MS) / 1_000) * 1_000 + MARK_MS;
}
