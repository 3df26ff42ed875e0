import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Received {
  readonly atMs: number;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  // biome-ignore lint/suspicious/noExplicitAny: tests compare the JSON that arrived.
  readonly body: any;
}

/** A receiver of webhooks on a free loopback port. */
export class Receiver {
  readonly received: Received[] = [];
  readonly url: string;
  /** HTTP status of the next responses; null leaves requests unanswered. */
  status: number | null = 200;
  /** Further headers of the next responses. */
  headers: Record<string, string> = {};
  /** Returns the body of the response to a request. */
  answer: (request: Received) => string = () => 'an answer';
  readonly #server: Server;
  #wake: () => void = () => undefined;

  private constructor(server: Server) {
    this.#server = server;
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    server.on('request', async (request, response) => {
      let text = '';
      request.setEncoding('utf8');
      for await (const chunk of request) text += chunk;
      this.received.push({
        atMs: performance.now(),
        path: `${request.method} ${request.url}`,
        headers: request.headers,
        body: text === '' ? null : JSON.parse(text),
      });
      if (this.status !== null)
        response
          .writeHead(this.status, { location: `${this.url}/elsewhere`, ...this.headers })
          .end(this.answer(this.received.at(-1) as Received));
      this.#wake();
    });
  }

  static async start(): Promise<Receiver> {
    const server = createServer();
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new Receiver(server);
  }

  /** Resolves with the message at index `at` once it has arrived. */
  async message(index: number): Promise<Received> {
    while (this.received.length <= index)
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    return this.received[index] as Received;
  }

  async close(): Promise<void> {
    this.#server.closeAllConnections();
    this.#server.close();
    await once(this.#server, 'close');
  }
}
