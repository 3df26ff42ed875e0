import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Transform } from 'node:stream';

/** A TCP proxy in front of one server that can delay its answers. */
export class SlowNetwork {
  /** Delay added to each chunk of data that the server sends, ms. */
  latencyMs = 0;
  readonly #server: Server;
  readonly #clients = new Set<Socket>();

  private constructor(port: number) {
    this.#server = createServer((client) => {
      const server = connect({ host: '127.0.0.1', port, noDelay: true });
      const late = new Transform({
        transform: (part, _encoding, done) => void setTimeout(done, this.latencyMs, null, part),
      });
      client.setNoDelay(true);
      client.pipe(server);
      server.pipe(late).pipe(client);
      this.#clients.add(client);
      client.on('error', () => client.destroy());
      client.on('close', () => {
        this.#clients.delete(client);
        server.destroy();
      });
      server.on('error', () => client.destroy());
    });
  }

  static async before(port: number): Promise<SlowNetwork> {
    const network = new SlowNetwork(port);
    await new Promise<void>((resolve) => network.#server.listen(0, '127.0.0.1', resolve));
    return network;
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    for (const client of this.#clients) client.destroy();
    await closed;
  }
}
