import type { Fault, PageMessage, ServerMessage, Since } from '@vivarium/contract';
import { HEARTBEAT_MS, OPEN_PATHS_MAX } from '@vivarium/contract';
import { fetchTicket, streamAddress } from '../api/sign-in.ts';
import { ApiFault } from '../wire/fault.ts';
import { changes } from './changes.ts';
import { foldMessage, live } from './live.ts';
import { FIGURES_MS, isMotionPaused, onMotion } from './motion.ts';

const BACKOFF_MS = [1_000, 2_000, 4_000, 8_000, 16_000];
/** One socket can fail because the server stopped right after it sent the ticket. */
const BLOCKED_AFTER = 2;

/**
 * The message that describes to the server what the page displays. It lacks `figuresMs` and `hidden`, which apply to
 * the whole browser tab; `Session` adds those two fields when it sends the message.
 */
type Look = Omit<Extract<PageMessage, { type: 'look' }>, 'type' | 'figuresMs' | 'hidden'>;

/**
 * The page's WebSocket. It authenticates with a ticket and reconnects with backoff. On a reconnect it sends its
 * position in the change stream (`since`), so after a short gap the server sends only the missed changes.
 */
export class Session {
  #socket: WebSocket | null = null;
  #since: Since | null = null;
  #stream = '';
  #failures = 0;
  /** Attempts in a row that got a ticket, but whose socket did not open. */
  #unopened = 0;
  /** Attempts in a row at which the server did not know the ensemble. */
  #unfound = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #watchdog: ReturnType<typeof setTimeout> | undefined;
  #look: Look = { open: ['/'], focus: null };
  #drawn: readonly string[] = [];
  /** Collects the znodes that are opened together, because the server limits the rate of messages. */
  #drawing: ReturnType<typeof setTimeout> | undefined;
  #closed = false;
  /** Channel on which other tabs announce a sign-in. That sign-in is valid for this tab too. */
  #entered: BroadcastChannel | null = null;
  #stopMotion: () => void = () => undefined;

  start(): void {
    this.#closed = false;
    this.#entered = new BroadcastChannel('vivarium-entered');
    this.#entered.onmessage = () => {
      if (live.get().link.state === 'refused') this.retryNow();
    };
    addEventListener('online', this.retryNow);
    document.addEventListener('visibilitychange', this.#woken);
    this.#stopMotion = onMotion(() => this.#sendLook());
    // The server has just served the page, so the socket need not wait until the ticket shows that it is reachable.
    void this.#connect(new WebSocket(streamAddress()));
  }

  stop(): void {
    this.#closed = true;
    this.#entered?.close();
    removeEventListener('online', this.retryNow);
    document.removeEventListener('visibilitychange', this.#woken);
    this.#stopMotion();
    clearTimeout(this.#retry);
    clearTimeout(this.#watchdog);
    this.#socket?.close();
  }

  /** Reports to the server what the page displays, so that the server sends only the relevant changes. */
  look(part: Partial<Look>): void {
    this.#look = { ...this.#look, ...part };
    this.#sendLook();
  }

  /** Reports the open znodes of a second tree, which is shown instead of that of the Tree page. */
  draw(open: readonly string[]): void {
    this.#drawn = open;
    clearTimeout(this.#drawing);
    this.#drawing = setTimeout(() => this.#sendLook(), 0);
  }

  retryNow = (): void => {
    if (this.#socket !== null || this.#closed) return;
    clearTimeout(this.#retry);
    void this.#connect();
  };

  #woken = (): void => {
    this.#sendLook();
    if (document.visibilityState === 'visible') this.retryNow();
  };

  async #connect(early?: WebSocket): Promise<void> {
    let ticket: string;
    try {
      ticket = await fetchTicket();
    } catch (error) {
      early?.close();
      this.#unopened = 0;
      if (!(error instanceof ApiFault) || error.isPassing) return this.#lost();
      return this.#refused(error.fault);
    }
    if (this.#closed || this.#socket !== null) return early?.close();
    this.#entered?.postMessage(null);
    const socket =
      early !== undefined && early.readyState <= WebSocket.OPEN ? early : new WebSocket(streamAddress());
    this.#socket = socket;
    this.#unopened += 1;
    const greet = (): void => {
      this.#unopened = 0;
      this.#send({ type: 'hello', ticket, ...(this.#since ? { since: this.#since } : {}) });
      this.#sendLook();
      this.#watch();
    };
    if (socket.readyState === WebSocket.OPEN) greet();
    else socket.onopen = greet;
    let isRefused = false;
    socket.onmessage = ({ data }) => {
      const message = JSON.parse(String(data)) as ServerMessage;
      isRefused = message.type === 'refused';
      this.#receive(message);
    };
    socket.onclose = () => {
      if (this.#socket !== socket) return;
      this.#socket = null;
      clearTimeout(this.#watchdog);
      if (!isRefused) this.#lost();
    };
  }

  #receive(message: ServerMessage): void {
    this.#failures = 0;
    this.#unfound = 0;
    this.#watch();
    live.set(foldMessage(live.get(), message, Date.now()));
    if (message.type === 'refused') return;
    if (message.type === 'reset') this.#stream = message.stream;
    this.#since = { stream: this.#stream, seq: message.seq };
    if (message.type === 'reset') changes.tell({ kind: 'reread' });
    if (message.type !== 'batch') return;
    for (const change of message.changes) changes.tell(change);
  }

  #refused(fault: Fault): void {
    live.set({ ...live.get(), link: { state: 'refused', fault } });
    // A server listens before its ensembles have started, and does not know their names until then.
    const pauseMs = fault.code === 'NOT_FOUND' ? BACKOFF_MS[this.#unfound++] : undefined;
    if (pauseMs !== undefined) this.#retry = setTimeout(this.retryNow, pauseMs);
  }

  #lost(): void {
    if (this.#closed) return;
    const pauseMs = BACKOFF_MS[Math.min(this.#failures, BACKOFF_MS.length - 1)] ?? 16_000;
    this.#failures += 1;
    // Jitter keeps many pages from reconnecting at the same moment after a restart.
    const waitMs = pauseMs * (0.8 + Math.random() * 0.4);
    const isBlocked = this.#unopened >= BLOCKED_AFTER;
    live.set({ ...live.get(), link: { state: 'lost', retryAtMs: Date.now() + waitMs, isBlocked } });
    this.#retry = setTimeout(() => void this.#connect(), waitMs);
  }

  #watch(): void {
    clearTimeout(this.#watchdog);
    this.#watchdog = setTimeout(() => {
      live.set({ ...live.get(), link: { state: 'stale' } });
      // A socket that is silent for this long is probably dead, so reconnect.
      this.#watchdog = setTimeout(() => this.#socket?.close(), HEARTBEAT_MS);
    }, 2 * HEARTBEAT_MS);
  }

  #sendLook(): void {
    const figuresMs = FIGURES_MS[isMotionPaused() ? 'paused' : this.#look.outline ? 'overview' : 'moving'];
    const hidden = document.visibilityState === 'hidden';
    const open = [...new Set([...this.#drawn, ...this.#look.open])].slice(0, OPEN_PATHS_MAX);
    this.#send({ type: 'look', ...this.#look, open, figuresMs, hidden });
  }

  #send(message: PageMessage): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }
}
