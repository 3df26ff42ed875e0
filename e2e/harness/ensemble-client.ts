import { setTimeout as delay } from 'node:timers/promises';
import { type RawReply, RawSession } from './raw-session.ts';

export interface EnsembleClientOptions {
  /** Client ports of the members on loopback, in the order in which they are tried. */
  readonly ports: readonly number[];
  readonly sessionTimeoutMs: number;
  /** Time without a reply after which the client switches to the next member. */
  readonly silenceMs: number;
  /** Pause after a failed connection. Default: 20 ms. */
  readonly retryAfterMs?: number;
}

const defaultRetryAfterMs = 20;

/**
 * A session that moves to another member when its member fails. Like a real client, it keeps its session id and the
 * last zxid it saw. It sends one request at a time.
 */
export class EnsembleClient {
  readonly #options: EnsembleClientOptions;
  #session: RawSession | undefined;
  #identity: { readonly sessionId: bigint; readonly password: Buffer } | undefined;
  #next: number;
  #isClosed = false;
  /** Highest zxid in any reply so far. Later replies must not have a lower one. */
  lastZxid = 0n;
  /** How often the ensemble reported that the session had expired. */
  expiries = 0;
  /** Number of reconnects. Starts at -1, so that the first connection is not counted. */
  reconnects = -1;

  constructor(options: EnsembleClientOptions, first = 0) {
    this.#options = options;
    this.#next = first;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get sessionId(): bigint | undefined {
    return this.#identity?.sessionId;
  }

  /**
   * Sends one request. Returns undefined if the connection ended before the reply; the request may or may not have
   * taken effect.
   */
  async call(request: (session: RawSession) => Promise<RawReply | undefined>): Promise<RawReply | undefined> {
    const session = await this.#connected();
    if (session === undefined) return undefined;
    const reply = await request(session);
    if (reply !== undefined && reply.zxid > this.lastZxid) this.lastZxid = reply.zxid;
    return reply;
  }

  /** Closes the connection for good without closing the session, which then times out. */
  close(): void {
    this.#isClosed = true;
    this.#session?.abandon();
  }

  async #connected(): Promise<RawSession | undefined> {
    while (!this.#isClosed) {
      if (this.#session !== undefined && !this.#session.ended) return this.#session;
      const opened = await this.#dial();
      if (opened === undefined) await delay(this.#options.retryAfterMs ?? defaultRetryAfterMs);
    }
    return undefined;
  }

  async #dial(): Promise<RawSession | undefined> {
    const { ports, sessionTimeoutMs, silenceMs } = this.#options;
    const port = ports[this.#next % ports.length]!;
    this.#next += 1;
    const resume = this.#identity === undefined ? undefined : { ...this.#identity, lastZxid: this.lastZxid };
    let session: RawSession;
    try {
      session = await RawSession.open(port, sessionTimeoutMs, resume, silenceMs);
    } catch {
      return undefined;
    }
    if (session.sessionId === 0n) {
      this.expiries += 1;
      this.#identity = undefined;
      session.abandon();
      return undefined;
    }
    this.reconnects += 1;
    this.#identity = { sessionId: session.sessionId, password: session.password };
    this.#session = session;
    return session;
  }
}
