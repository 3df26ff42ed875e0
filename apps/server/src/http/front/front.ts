import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import type { FastifyInstance } from 'fastify';
import { faultOf } from '../../base/faults.ts';
import { CONNECTION_LIMITS } from '../../base/timeouts.ts';
import { Certificate, type CertificateFiles } from './certificate.ts';
import { HEADER_BYTES_MAX, refuseUnreadable } from './unreadable-request.ts';

/** URL prefix of an ensemble's API. The rest of the URL is the route within that ensemble. */
const NAMED = /^\/api\/c\/([^/?]+)(?=\/)/;
/** Routes that belong to no particular ensemble: pages, signing in, and `/api/server`. */
const OF_SERVER = /^\/(?!api\/|metrics\b)|^\/api\/(server\/|ticket\b|leave\b)/;

const STARTING_HEADERS = {
  'content-type': 'application/json',
  'cache-control': 'no-store',
  'retry-after': '1',
};

export interface FrontOptions {
  /** Path at which browsers reach the server, with a slash at both ends. Default: `/`. */
  readonly basePath?: string;
  /** Whether the name `local` falls back to the first ensemble. Default: true. */
  readonly isFirstLocal?: boolean;
  /** Default: plain HTTP. */
  readonly tls?: CertificateFiles | null;
  /** Called with null when a renewed certificate is loaded, or with the reason why it cannot be used. */
  readonly onRenewed?: (fault: string | null) => void;
}

/**
 * HTTP listener that dispatches requests to Fastify apps by URL: `/api/c/NAME/…` to that ensemble's app, pages to the
 * server's own app, and `/api/…` without a name to the first ensemble. Each ensemble has its own app, because Fastify
 * accepts no new routes once started, and because this isolates ensembles from each other.
 */
export class Front {
  readonly #server: Server;
  readonly #home: FastifyInstance;
  /** Fastify app of each ensemble by name, in start order; null while the app is being replaced. */
  readonly #ensembles = new Map<string, FastifyInstance | null>();
  /** Names of the ensembles that will be served soon. */
  readonly #starting = new Set<string>();

  readonly #basePath: string;
  readonly #isFirstLocal: boolean;
  readonly #certificate: Certificate | null;

  /**
   * `home` is the Fastify app for requests that belong to no ensemble.
   *
   * @throws StartError for unusable certificates
   */
  constructor(
    home: FastifyInstance,
    { basePath = '/', isFirstLocal = true, tls = null, onRenewed }: FrontOptions = {},
  ) {
    this.#home = home;
    this.#basePath = basePath;
    this.#isFirstLocal = isFirstLocal;
    const { http, requestTimeout, connectionTimeout } = CONNECTION_LIMITS;
    const limits = { ...http, requestTimeout, maxHeaderSize: HEADER_BYTES_MAX };
    const answer = (request: IncomingMessage, response: ServerResponse): void =>
      this.#answer(request, response);
    this.#certificate = tls === null ? null : new Certificate(tls);
    if (this.#certificate === null) this.#server = createServer(limits, answer);
    else {
      const server = createSecureServer({ ...limits, ...this.#certificate.pair }, answer);
      this.#certificate.renewFor(server, onRenewed ?? (() => undefined));
      this.#server = server;
    }
    this.#server.setTimeout(connectionTimeout);
    this.#server.keepAliveTimeout = KEEP_ALIVE_MS;
    this.#server.on('clientError', refuseUnreadable);
    this.#server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
      const server = this.#choose(request)?.server;
      if (server === undefined || server.listenerCount('upgrade') === 0) socket.destroy();
      else server.emit('upgrade', request, socket, head);
    });
  }

  /** Starts listening and resolves with the port. If the port is taken, rejects with EADDRINUSE and may be retried. */
  listen(host: string, port: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen({ host, port }, () => {
        this.#server.off('error', reject);
        resolve((this.#server.address() as AddressInfo).port);
      });
    });
  }

  /** Sets an ensemble's Fastify app, which must be ready. If `app` is null, requests are answered with STARTING. */
  set(name: string, app: FastifyInstance | null): void {
    this.#ensembles.set(name, app);
  }

  /** Answers requests to these ensembles with STARTING, until each is served or `start` has ended. */
  async whileStarting(names: readonly string[], start: () => Promise<void>): Promise<void> {
    for (const name of names) this.#starting.add(name);
    try {
      await start();
    } finally {
      for (const name of names) this.#starting.delete(name);
    }
  }

  remove(name: string): void {
    this.#ensembles.delete(name);
  }

  /** Reorders the ensembles to match `names`. The first ensemble receives the API requests that name no ensemble. */
  arrange(names: readonly string[]): void {
    for (const name of names) {
      const app = this.#ensembles.get(name);
      if (app === undefined) continue;
      this.#ensembles.delete(name);
      this.#ensembles.set(name, app);
    }
  }

  /** Accepts no more connections. */
  refuse(): void {
    this.#certificate?.close();
    this.#server.close();
  }

  /** Closes all connections. Close the Fastify apps first, so that they can notify open pages. */
  close(): void {
    this.#server.closeAllConnections();
  }

  #answer(request: IncomingMessage, response: ServerResponse): void {
    const [path, query] = (request.url ?? '/').split(/(?=\?)/, 2);
    if (`${path}/` === this.#basePath) {
      response.writeHead(308, { location: this.#basePath + (query ?? '') }).end();
      return;
    }
    const app = this.#choose(request);
    if (app === null) response.writeHead(503, STARTING_HEADERS).end(JSON.stringify(faultOf('STARTING')));
    else app.server.emit('request', request, response);
  }

  /** Returns the Fastify app for a request, and strips the base path and the ensemble's name from `request.url`. */
  #choose(request: IncomingMessage): FastifyInstance | null {
    // Strip the base path, unless a reverse proxy has already done so.
    if (request.url?.startsWith(this.#basePath)) request.url = request.url.slice(this.#basePath.length - 1);
    const { url = '/' } = request;
    const [first = this.#starting.size > 0 ? null : this.#home] = this.#ensembles.values();
    const [begin, name] = NAMED.exec(url) ?? [];
    if (begin === undefined || name === undefined) return OF_SERVER.test(url) ? this.#home : first;
    // URLs from earlier releases call every ensemble `local`, so that name falls back to the first ensemble.
    const isAlias = name === 'local' && this.#isFirstLocal && !this.#ensembles.has(name);
    const found = isAlias ? first : this.#ensembles.get(name);
    if (found === undefined) return this.#starting.has(name) ? null : this.#home;
    request.url = `/api${url.slice(begin.length)}`;
    return found;
  }
}

const KEEP_ALIVE_MS = 72_000;
