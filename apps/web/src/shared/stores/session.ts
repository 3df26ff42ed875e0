import type { Fault, PageMessage, ServerMessage, Since } from '@vivarium/contract';
import { HEARTBEAT_MS } from '@vivarium/contract';
import { fetchTicket, probeForTicket, streamAddress } from '../api/sign-in.ts';
import { ApiFault } from '../http/fault.ts';
import { changeEmitter } from './changes.ts';
import { FIGURES_MS, isMotionPaused, onMotion } from './motion.ts';
import { foldMessage, streamStore } from './stream-store.ts';
import { type Subscription, subscriptionOf } from './subscription.ts';
import { shownByView } from './znode-view.ts';

const BACKOFF_MS = [1_000, 2_000, 4_000, 8_000, 16_000];
/** Refusals that end when an administrator corrects the configuration, or when the user closes another tab. */
const CORRECTABLE_CODES: readonly string[] = ['START_FAILED', 'NO_RIGHT', 'NOT_FOUND', 'TOO_MANY'];
/** One socket can fail because the server stopped right after it sent the ticket. */
const BLOCKED_AFTER = 2;
/** Shortest time between two reports of what the page shows, ms. The server limits the rate of messages. */
const CHECK_INTERVAL_MS = 80;
/** A message is answered with a ping if the last one is older than this, ms. A hidden tab's timers would be too slow. */
const PING_MS = 2_000;
/** The page is not live once it may lack changes that are older than this, ms. */
const BEHIND_MS = 2 * HEARTBEAT_MS;
/** A socket or a request for a ticket counts as dead after this much silence, ms. */
const DEAD_MS = 3 * HEARTBEAT_MS;

/** What the page shows besides znodes. */
type Topics = Pick<Subscription, 'recipes' | 'outline'>;

/**
 * The page's WebSocket. It authenticates with a ticket and reconnects with backoff. On a reconnect it sends its
 * position in the change stream (`since`), so after a short gap the server sends only the missed changes.
 *
 * A message may have waited in the server, the network or the browser. So the page counts as current only up to the
 * time at which it sent its last answered ping.
 */
export class StreamSession {
  #socket: WebSocket | null = null;
  #since: Since | null = null;
  /** A position that precedes all reads of the page. Only the first attempt uses it: reads may have failed with that. */
  #servedAt: Since | null = null;
  #stream = '';
  #failures = 0;
  /** Attempts in a row that got a ticket, but whose socket did not open. */
  #unopened = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #watchdog: ReturnType<typeof setTimeout> | undefined;
  #topics: Topics = {};
  /** Set while the server has not been told what the page shows, with the position at which that began. */
  #pendingPublish: { readonly seq: number | undefined } | null = null;
  #publishTimer: ReturnType<typeof setTimeout> | undefined;
  #reportedAtMs = Number.NEGATIVE_INFINITY;
  /** When the unanswered ping was sent; null if there is none. */
  #pingedAtMs: number | null = null;
  #currentAtMs = 0;
  #closed = false;
  /** Channel on which other tabs announce a sign-in. That sign-in is valid for this tab too. */
  #entered: BroadcastChannel | null = null;
  #unsubscribe: (() => void)[] = [];

  start(): void {
    const { stream, seq } = document.documentElement.dataset;
    this.#servedAt = stream === undefined ? null : { stream, seq: Number(seq) };
    this.#closed = false;
    this.#entered = new BroadcastChannel('vivarium-entered');
    this.#entered.onmessage = () => {
      if (streamStore.get().link.state === 'refused') this.retryNow();
    };
    addEventListener('online', this.retryNow);
    document.addEventListener('visibilitychange', this.#woken);
    this.#unsubscribe = [onMotion(this.#subscribeSoon), shownByView.subscribe(this.#subscribeSoon)];
    // The server has just served the page, so the socket need not wait until the ticket shows that it is reachable.
    void this.#connect(fetchTicket(AbortSignal.timeout(DEAD_MS)), new WebSocket(streamAddress()));
  }

  stop(): void {
    this.#closed = true;
    this.#entered?.close();
    removeEventListener('online', this.retryNow);
    document.removeEventListener('visibilitychange', this.#woken);
    for (const end of this.#unsubscribe) end();
    clearTimeout(this.#retry);
    clearTimeout(this.#watchdog);
    this.#socket?.close();
  }

  /** Reports to the server what the page displays, so that the server sends only the relevant changes. */
  setTopics(topics: Topics): void {
    this.#topics = { ...this.#topics, ...topics };
    this.#subscribeSoon();
  }

  retryNow = (): void => {
    if (!this.#needsSocket) return;
    clearTimeout(this.#retry);
    void this.#connect();
  };

  #woken = (): void => {
    this.#subscribeSoon();
    if (document.visibilityState === 'visible') this.retryNow();
  };

  /** Attempts to connect can overlap, so each checks this again when its ticket request ends. */
  get #needsSocket(): boolean {
    return this.#socket === null && !this.#closed;
  }

  get #seq(): number | undefined {
    return (this.#since ?? this.#servedAt)?.seq;
  }

  async #connect(request = fetchTicket(AbortSignal.timeout(DEAD_MS)), early?: WebSocket): Promise<void> {
    let ticket: string;
    try {
      ticket = await request;
    } catch (error) {
      early?.close();
      this.#servedAt = null;
      if (!this.#needsSocket) return;
      this.#unopened = 0;
      if (!(error instanceof ApiFault)) return this.#lost();
      if (error.isTransient) return this.#lost(error.fault.code === 'STARTING');
      streamStore.set({ ...streamStore.get(), link: { state: 'refused', fault: error.fault } });
      return this.#refused(error.fault);
    }
    if (!this.#needsSocket) return early?.close();
    this.#entered?.postMessage(null);
    const socket =
      early !== undefined && early.readyState <= WebSocket.OPEN ? early : new WebSocket(streamAddress());
    this.#socket = socket;
    this.#unopened += 1;
    // Closing a socket that has not opened needs no handshake.
    this.#watchdog = setTimeout(() => socket.close(), DEAD_MS);
    const greet = (): void => {
      this.#unopened = 0;
      this.#send({
        type: 'hello',
        ticket,
        ...(this.#since && { since: this.#since }),
        ...(this.#servedAt && { servedAt: this.#servedAt }),
      });
      this.#currentAtMs = Date.now();
      this.#pendingPublish ??= { seq: this.#seq };
      this.#sendSubscription();
      this.#watch();
    };
    if (socket.readyState === WebSocket.OPEN) greet();
    else socket.onopen = greet;
    let refusal: Fault | null = null;
    socket.onmessage = ({ data }) => {
      const message = JSON.parse(String(data)) as ServerMessage;
      refusal = message.type === 'refused' ? message.fault : null;
      this.#receive(message);
    };
    socket.onclose = () => {
      if (this.#socket !== socket) return;
      this.#socket = null;
      clearTimeout(this.#watchdog);
      if (refusal === null) this.#lost();
      else this.#refused(refusal);
    };
  }

  #receive(message: ServerMessage): void {
    if (message.type !== 'refused') this.#failures = 0;
    const nowMs = Date.now();
    if (message.type === 'pong') {
      this.#currentAtMs = this.#pingedAtMs ?? this.#currentAtMs;
      this.#pingedAtMs = null;
    }
    this.#watch();
    const ageMs = Math.abs(nowMs - this.#currentAtMs);
    streamStore.set(
      foldMessage(streamStore.get(), message, nowMs, ageMs < BEHIND_MS ? null : this.#currentAtMs),
    );
    if (message.type === 'refused') return;
    if (this.#pendingPublish !== null) this.#subscribeSoon();
    if (this.#pingedAtMs === null && ageMs >= PING_MS) {
      if (this.#pendingPublish === null) this.#ping();
      else this.#sendSubscription();
    }
    if (message.type === 'reset') this.#stream = message.stream;
    this.#since = { stream: this.#stream, seq: message.seq };
    this.#servedAt = null;
    if (message.type === 'batch') for (const change of message.changes) changeEmitter.emit(change);
    if (message.type !== 'reset') return;
    if (message.missed === undefined) this.#pendingPublish &&= { seq: message.seq };
    for (const change of message.missed ?? [{ kind: 'reread' }]) changeEmitter.emit(change);
  }

  #refused({ code }: Fault): void {
    if (this.#closed || !CORRECTABLE_CODES.includes(code)) return;
    // Reads are rejected too. Without a position, the server sends a reset, which repeats them.
    this.#since = null;
    this.#retryLater();
  }

  #lost(isStarting = false): void {
    if (this.#closed) return;
    const retryAtMs = this.#retryLater(isStarting);
    const isBlocked = this.#unopened >= BLOCKED_AFTER;
    streamStore.set({ ...streamStore.get(), link: { state: 'lost', retryAtMs, isBlocked, isStarting } });
  }

  /** Schedules the next attempt to connect, and returns its time. */
  #retryLater(isStarting = false): number {
    this.#servedAt = null;
    const pauseMs = BACKOFF_MS[Math.min(this.#failures, BACKOFF_MS.length - 1)] ?? 16_000;
    this.#failures = isStarting ? 0 : this.#failures + 1;
    // Jitter keeps many pages from reconnecting at the same moment after a restart.
    const waitMs = pauseMs * (0.8 + Math.random() * 0.4);
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => void this.#connect(), waitMs);
    return Date.now() + waitMs;
  }

  #watch(): void {
    clearTimeout(this.#watchdog);
    const heardAtMs = Date.now();
    this.#watchdog = setTimeout(
      () => {
        streamStore.set({ ...streamStore.get(), link: { state: 'stale' }, heardAtMs: this.#currentAtMs });
        const leftMs = Math.max(HEARTBEAT_MS, heardAtMs + DEAD_MS - Date.now());
        this.#watchdog = setTimeout(() => this.#replaceSocket(), leftMs);
      },
      this.#currentAtMs + BEHIND_MS - heardAtMs,
    );
  }

  /** Does not wait for the socket's `close` event, which Chromium delays by 60 s if the server does not answer. */
  #replaceSocket(): void {
    const silent = this.#socket;
    this.#socket = null;
    silent?.close();
    // Requests may hang too. Without a position, the server sends a reset, which restarts them.
    this.#since = null;
    this.#servedAt = null;
    void this.#connect(probeForTicket());
  }

  /** Waits for the last ping's answer, so that messages cannot pile up in a stalled link and arrive all at once. */
  #subscribeSoon = (): void => {
    this.#pendingPublish ??= { seq: this.#seq };
    this.#publishTimer ??= setTimeout(
      () => {
        this.#publishTimer = undefined;
        if (this.#pingedAtMs === null) this.#sendSubscription();
      },
      Math.max(0, this.#reportedAtMs + CHECK_INTERVAL_MS - performance.now()),
    );
  };

  #sendSubscription(): void {
    if (this.#pendingPublish === null || this.#socket?.readyState !== WebSocket.OPEN) return;
    const figuresMs = FIGURES_MS[isMotionPaused() ? 'paused' : this.#topics.outline ? 'overview' : 'moving'];
    const hidden = document.visibilityState === 'hidden';
    const znodes = subscriptionOf([...shownByView.get().values()], this.#pendingPublish.seq);
    this.#pendingPublish = null;
    this.#reportedAtMs = performance.now();
    this.#send({ type: 'look', ...this.#topics, ...znodes, figuresMs, hidden });
    this.#ping();
  }

  #ping(): void {
    this.#pingedAtMs = Date.now();
    this.#send({ type: 'ping' });
  }

  #send(message: PageMessage): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }
}
