import { connect, createServer, type Server, type Socket } from 'node:net';

/** A TCP proxy that delays every reply from the server behind it. */
export class SlowLink {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor(target: number, delayMs: number) {
    this.#server = createServer({ noDelay: true }, (client) => {
      const server = connect({ host: '127.0.0.1', port: target, noDelay: true });
      for (const [socket, other] of [
        [client, server],
        [server, client],
      ] as const) {
        this.#sockets.add(socket);
        socket.on('error', () => socket.destroy());
        socket.on('close', () => other.destroy());
      }
      client.on('data', (chunk) => server.write(chunk));
      server.on('data', (chunk) => setTimeout(() => client.writable && client.write(chunk), delayMs));
    });
  }

  static async before(target: number, delayMs: number): Promise<SlowLink> {
    const link = new SlowLink(target, delayMs);
    await new Promise<void>((resolve) => link.#server.listen(0, '127.0.0.1', resolve));
    return link;
  }

  get port(): number {
    return (this.#server.address() as { port: number }).port;
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
