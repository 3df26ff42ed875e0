import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { PassThrough, Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';

/** On a narrow link, connections take turns in pieces of this size, as packets do. */
const PACKET_BYTES = 1_400;
/** A narrow link catches up on at most this much unused time, so that late timers do not lower its rate. */
const BURST_MS = 250;

/** A loopback port, or a function that returns the port for the nth connection. */
type Target = number | ((n: number) => number);

interface RelayOptions {
  /** The listening address; by default a free port of 127.0.0.1. */
  readonly at?: { readonly host: string; readonly port: number };
  /** The rate that the replies of all connections share. The rest waits in the server, as with a slow tunnel. */
  readonly bytesPerSecond?: number;
  /** Lets the rest wait in the relay instead, so that the server is never slowed down. */
  readonly isBuffered?: boolean;
  /** Passes the bytes of a client on to the server in the relay's place, and may hold back or drop some. */
  readonly passRequests?: ((client: Socket, server: Socket) => void) | undefined;
}

/** A TCP proxy on loopback that stages network faults between clients and a server. */
export class Relay {
  target: Target;
  /** Delay of everything that the server sends, ms. As on a long link, the delays of several replies overlap. */
  latencyMs = 0;
  /** See the option of this name. A change applies to new connections. */
  bytesPerSecond: number | undefined;
  /** Number of connections forwarded so far. */
  connections = 0;
  /** Called with both sockets of each forwarded connection, before any data flows. */
  onJoin: (client: Socket, server: Socket) => void = () => {};
  readonly #options: RelayOptions;
  readonly #listener = createServer({ noDelay: true }, (client) => this.#accept(client));
  readonly #clients = new Set<Socket>();
  #port = 0;
  #held: Socket[] | null = null;
  #repliesReleased = Promise.resolve();
  #linkFreeAtMs = 0;

  private constructor(target: Target, options: RelayOptions) {
    this.target = target;
    this.bytesPerSecond = options.bytesPerSecond;
    this.#options = options;
  }

  static async before(target: Target, options: RelayOptions = {}): Promise<Relay> {
    const relay = new Relay(target, options);
    await once(relay.#listener.listen(options.at ?? { host: '127.0.0.1', port: 0 }), 'listening');
    relay.#port = (relay.#listener.address() as AddressInfo).port;
    return relay;
  }

  get port(): number {
    return this.#port;
  }

  get address(): string {
    return `${this.#options.at?.host ?? '127.0.0.1'}:${this.#port}`;
  }

  /** Closes every connection. */
  cut(): void {
    for (const client of this.#clients) client.destroy();
  }

  /** Closes every connection. New connections are accepted but not forwarded until `open`. */
  hold(): void {
    this.#held ??= [];
    this.cut();
  }

  /** Forwards the held connections, and all later ones, to the server. */
  open(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const client of held) if (!client.destroyed) this.#join(client);
  }

  /** Holds back all replies until the returned function is called. */
  holdReplies(): () => void {
    let release = (): void => undefined;
    this.#repliesReleased = new Promise((resolve) => {
      release = resolve;
    });
    return release;
  }

  async close(): Promise<void> {
    this.cut();
    await new Promise((resolve) => this.#listener.close(resolve));
  }

  #accept(client: Socket): void {
    this.#clients.add(client);
    client.on('error', () => client.destroy());
    client.on('close', () => this.#clients.delete(client));
    if (this.#held === null) this.#join(client);
    else this.#held.push(client);
  }

  #join(client: Socket): void {
    const { bytesPerSecond } = this;
    const { isBuffered, passRequests } = this.#options;
    const port = typeof this.target === 'number' ? this.target : this.target(this.connections);
    const server = connect({ host: '127.0.0.1', port, noDelay: true });
    const sent = isBuffered ? server.pipe(new PassThrough({ writableHighWaterMark: 2 ** 30 })) : server;
    const replies = bytesPerSecond === undefined ? sent : Readable.from(this.#paced(sent, bytesPerSecond));
    this.connections += 1;
    for (const stream of new Set([server, sent, replies])) {
      stream.on('error', () => client.destroy());
      client.on('close', () => stream.destroy());
    }
    this.onJoin(client, server);
    if (passRequests === undefined) client.pipe(server);
    else passRequests(client, server);
    this.#passReplies(replies, client);
  }

  #passReplies(replies: Readable, client: Socket): void {
    let passed: Promise<unknown> = Promise.resolve();
    const later = (pass: () => unknown): void => {
      const travelled = this.latencyMs > 0 ? delay(this.latencyMs) : undefined;
      passed = Promise.all([passed, travelled, this.#repliesReleased]).then(() => client.writable && pass());
    };
    replies.on('data', (chunk: Buffer) => later(() => client.write(chunk) || replies.pause()));
    client.on('drain', () => replies.resume());
    replies.on('end', () => later(() => client.destroySoon()));
  }

  async *#paced(server: AsyncIterable<Buffer>, bytesPerSecond: number): AsyncGenerator<Buffer> {
    for await (const chunk of server) {
      for (let at = 0; at < chunk.length; at += PACKET_BYTES) {
        const packet = chunk.subarray(at, at + PACKET_BYTES);
        const nowMs = performance.now();
        const startMs = Math.max(this.#linkFreeAtMs, nowMs - BURST_MS);
        this.#linkFreeAtMs = startMs + (1_000 * packet.length) / bytesPerSecond;
        if (this.#linkFreeAtMs > nowMs) await delay(this.#linkFreeAtMs - nowMs);
        yield packet;
      }
    }
  }
}
