import type { Zxid } from '@vivarium/jute';
import type { Clock, MemberLinksOptions } from '@vivarium/observe';
import type { DashboardNetwork, Socket } from './dashboard-network.ts';
import { READ } from './status-port.ts';

type LinkClient = ReturnType<MemberLinksOptions['open']>;
type Listener = Parameters<LinkClient['subscribe']>[0];

/** Two thirds of the session timeout, after which a client drops a silent connection. */
const SILENCE_MS = 20_000;
const RECONNECT_MS = 700;

/** Stands in for the client behind `MemberLinks`: it reads, notices a lost connection and reconnects. */
export class MonitoringSession implements LinkClient {
  lastZxid = 0 as Zxid;
  readonly #name: string;
  readonly #network: DashboardNetwork;
  readonly #clock: Clock;
  #listener: Listener = () => {};
  #socket: Socket | null = null;
  #isConnected = false;
  #connections = 0;
  #answered: () => void = () => {};
  #cancelTimer: () => void = () => {};

  constructor(name: string, network: DashboardNetwork, clock: Clock) {
    this.#name = name;
    this.#network = network;
    this.#clock = clock;
  }

  subscribe(listener: Listener): () => void {
    this.#listener = listener;
    return () => {};
  }

  async connect(): Promise<void> {
    this.#socket = this.#network.dial(this.#name, READ, {
      received: (text) => this.#received(text),
      closed: () => this.#lost(),
    });
    this.#wait(SILENCE_MS, () => this.#lost());
  }

  exists(): Promise<null> {
    this.#socket?.send(READ);
    return new Promise((resolve) => {
      this.#answered = () => resolve(null);
    });
  }

  async close(): Promise<void> {
    this.#cancelTimer();
    this.#socket?.close();
  }

  #received(text: string): void {
    this.#wait(SILENCE_MS, () => this.#lost());
    if (this.#isConnected) {
      this.lastZxid = Number(text) as Zxid;
      this.#answered();
      return;
    }
    this.#isConnected = true;
    this.#connections += 1;
    this.#report({ name: 'connected', sessionId: '0x1', reattached: this.#connections > 1 });
  }

  #lost(): void {
    const wasConnected = this.#isConnected;
    this.#isConnected = false;
    this.#socket?.close();
    this.#wait(RECONNECT_MS, () => void this.connect());
    if (wasConnected) this.#report({ name: 'disconnected' });
    else if (this.#connections === 0) this.#report({ name: 'closed' });
  }

  #wait(ms: number, then: () => void): void {
    this.#cancelTimer();
    this.#cancelTimer = this.#clock.after(ms, then);
  }

  /** Reports only the fields of a state that `MemberLinks` reads. */
  #report(state: object): void {
    this.#listener(state as Parameters<Listener>[0]);
  }
}
