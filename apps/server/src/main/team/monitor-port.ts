import { createServer, type Server, type ServerResponse } from 'node:http';
import type { DeclaredServer } from '@vivarium/config';
import type { EventLoopDelay } from '../../base/event-loop-delay.ts';
import type { NotRunningEnsemble } from '../../health/ensemble-card.ts';
import {
  configFamily,
  dashboardFamilies,
  processFamilies,
  startupFamily,
} from '../../http/metrics/own-families.ts';
import { type Family, mergeEnsembleMetrics, prometheusText } from '../../http/metrics/prometheus.ts';
import type { ServedEnsemble } from '../server.ts';

export interface MonitorPortOptions {
  readonly ensembles: () => readonly ServedEnsemble[];
  readonly notRunning: () => readonly NotRunningEnsemble[];
  readonly eventLoopDelay: EventLoopDelay;
  readonly isConfigOk: () => boolean;
  /** Resolves with the reason why the server cannot do its work; null if it can. */
  readonly unready: () => Promise<string | null>;
}

/** HTTP port for Prometheus and health checks. Serves /metrics, /readyz and /healthz without a login. */
export class MonitorPort {
  readonly #options: MonitorPortOptions;
  readonly #server: Server;

  constructor(options: MonitorPortOptions) {
    this.#options = options;
    this.#server = createServer(({ url = '/' }, response) => {
      void this.#answer(url.split('?', 1)[0] ?? '/', response).catch(() => response.destroy());
    });
  }

  /** Starts listening. Rejects if the port is in use. */
  listen({ host, port }: NonNullable<DeclaredServer['metrics']>): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject).listen({ host, port }, resolve);
    });
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #answer(path: string, response: ServerResponse): Promise<void> {
    if (path === '/metrics')
      return send(
        response,
        200,
        prometheusText(this.#families()),
        'text/plain; version=0.0.4; charset=utf-8',
      );
    if (path === '/healthz') return sendStatus(response, null);
    if (path === '/readyz') return sendStatus(response, await this.#options.unready());
    send(response, 404, '{"error":"there are /metrics, /readyz and /healthz"}\n', 'application/json');
  }

  #families(): Family[] {
    const { ensembles, notRunning, eventLoopDelay, isConfigOk } = this.#options;
    const each = ensembles().map(({ name, deps }): [string, Family[]] => [name, dashboardFamilies(deps)]);
    const others = notRunning().map(({ name, startup }): [string, Family[]] => [
      name,
      [startupFamily(startup)],
    ]);
    return [
      ...processFamilies(eventLoopDelay),
      configFamily(isConfigOk()),
      ...mergeEnsembleMetrics(new Map([...each, ...others])),
    ];
  }
}

function sendStatus(response: ServerResponse, cause: string | null): void {
  const body = cause === null ? { status: 'ok' } : { status: 'unready', cause };
  send(response, cause === null ? 200 : 503, `${JSON.stringify(body)}\n`, 'application/json');
}

function send(response: ServerResponse, status: number, body: string, type: string): void {
  response.writeHead(status, { 'content-type': type, 'cache-control': 'no-store' }).end(body);
}
