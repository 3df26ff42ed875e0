import { connect, createServer, type Server, type Socket } from 'node:net';

/**
 * A TCP proxy in front of one server. After `hold`, clients can connect but receive nothing until `open` is called.
 * Otherwise the proxy forwards all traffic. If the server refuses a connection, the proxy closes the client's side.
 */
export class Gate {
  readonly #target: number;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  /** Called with both sockets of each forwarded connection, before any data flows. */
  onJoin: (client: Socket, server: Socket) => void = () => {};
  #held: Socket[] | null = null;

  private constructor(target: number) {
    this.#target = target;
    this.#server = createServer((socket) => this.#arrived(socket));
  }

  static async before(target: number): Promise<Gate> {
    const gate = new Gate(target);
    await new Promise<void>((resolve) => gate.#server.listen(0, '127.0.0.1', resolve));
    return gate;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as { port: number }).port}`;
  }

  /** Closes every connection. New connections are accepted but not forwarded until `open`. */
  hold(): void {
    this.#held ??= [];
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Forwards the held connections, and all later ones, to the server. */
  open(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const socket of held) this.#join(socket);
  }

  async close(): Promise<void> {
    this.hold();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #arrived(socket: Socket): void {
    this.#keep(socket);
    if (this.#held !== null) this.#held.push(socket);
    else this.#join(socket);
  }

  #join(client: Socket): void {
    if (client.destroyed) return;
    const server = connect({ host: '127.0.0.1', port: this.#target, noDelay: true });
    this.#keep(server);
    this.onJoin(client, server);
    client.pipe(server);
    server.pipe(client);
    client.on('close', () => server.destroy());
    server.on('close', () => client.destroy());
  }

  #keep(socket: Socket): void {
    socket.setNoDelay(true);
    this.#sockets.add(socket);
    // Ignore the error here; the `close` event that follows also closes the other side.
    socket.on('error', () => socket.destroy());
    socket.on('close', () => this.#sockets.delete(socket));
  }
}
