import { connect, createServer, type Server, type Socket } from 'node:net';
import type { OpCode } from '@vivarium/jute';

/** Gets a request of a session, without its length. If it rejects, the request is dropped and the connection cut. */
export type OnRequest = (request: Buffer) => Promise<void>;

/** Returns an `OnRequest` that holds back the `nth` request of type `op` until `act` has finished. */
export function beforeNth(op: OpCode, nth: number, act: () => Promise<unknown>): OnRequest {
  let seen = 0;
  return async (request) => {
    if (request.readInt32BE(4) === op && ++seen === nth) await act();
  };
}

/** A TCP proxy that delays every reply from the server behind it, and can hold back each request. */
export class SlowLink {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #released = Promise.resolve();

  private constructor(target: number, delayMs: number, onRequest?: OnRequest) {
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
      if (onRequest === undefined) client.on('data', (chunk) => server.write(chunk));
      else passRequests(client, server, onRequest).catch(() => client.destroy());
      server.on('data', async (chunk) => {
        await this.#released;
        setTimeout(() => client.writable && client.write(chunk), delayMs);
      });
    });
  }

  static async before(target: number, delayMs: number, onRequest?: OnRequest): Promise<SlowLink> {
    const link = new SlowLink(target, delayMs, onRequest);
    await new Promise<void>((resolve) => link.#server.listen(0, '127.0.0.1', resolve));
    return link;
  }

  get port(): number {
    return (this.#server.address() as { port: number }).port;
  }

  /** Holds back all replies until the returned function is called. */
  holdReplies(): () => void {
    let release = (): void => undefined;
    this.#released = new Promise((resolve) => {
      release = resolve;
    });
    return release;
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}

async function passRequests(client: Socket, server: Socket, onRequest: OnRequest): Promise<void> {
  let rest = Buffer.alloc(0);
  let isFirst = true;
  for await (const chunk of client as AsyncIterable<Buffer>) {
    rest = Buffer.concat([rest, chunk]);
    // A four-letter command has no length.
    if (isFirst && rest[0] !== 0) {
      server.write(rest);
      rest = Buffer.alloc(0);
    }
    while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
      const frame = rest.subarray(0, 4 + rest.readInt32BE(0));
      rest = rest.subarray(frame.length);
      if (!isFirst) await onRequest(frame.subarray(4));
      isFirst = false;
      server.write(frame);
    }
  }
}
