import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { AddEnsembleBody, AddEnsembleResult, SavedConnection } from '@vivarium/contract';
import { lineLogger, startServer, zooConfigFrom } from '@vivarium/host';
import { expect, onTestFinished } from 'vitest';
import type { DashboardOptions } from '../../src/main/dashboard-options.ts';
import { type Dashboard, startDashboard } from '../../src/main/start-dashboard.ts';
import { enter } from '../dashboard.ts';
import { type Sent, send } from '../send.ts';

export const SAVED = { isSavedOnly: true };

export async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-connections-'));
  onTestFinished(() => rm(folder, { recursive: true, maxRetries: 5 }));
  return folder;
}

export interface Standalone {
  readonly port: number;
  readonly address: string;
  stop(): Promise<void>;
  start(): Promise<void>;
}

/** Starts a server for the running test, with the znode `/NAME`. */
export async function startStandalone(
  name: string,
  wantedPort = 0,
  settings: Readonly<Record<string, string>> = {},
): Promise<Standalone> {
  const dataDir = await temporaryFolder();
  const start = (port: number) =>
    startServer(
      zooConfigFrom({ ...settings, dataDir, clientPortAddress: '127.0.0.1', clientPort: String(port) }),
      {
        logger: lineLogger(() => undefined),
      },
    );
  let server = await start(wantedPort);
  onTestFinished(() => server.stop());
  const port = server.clientPort as number;
  const address = `127.0.0.1:${port}`;
  const client = new ZooKeeper(address);
  await client.connect();
  await client.create(`/${name}`);
  await client.close();
  return {
    port,
    address,
    stop: () => server.stop(),
    async start() {
      server = await start(port);
    },
  };
}

/** Returns what the page sends for a form in which only `fields` are filled in. */
export function formOf(servers: string, fields: Partial<AddEnsembleBody> = {}): AddEnsembleBody {
  return { servers, title: '', tag: null, login: null, tls: null, options: { adminPort: 0 }, ...fields };
}

/** Runs of `vivarium up` in one data folder, with a signed-in user. */
export class Desktop {
  readonly dataDir: string;
  #dashboard: Dashboard | null = null;
  #headers = { cookie: '', origin: '' };

  private constructor(dataDir: string) {
    this.dataDir = dataDir;
    onTestFinished(() => this.#dashboard?.close());
  }

  static async start(options: DashboardOptions): Promise<Desktop> {
    const desktop = new Desktop(await temporaryFolder());
    await desktop.restart(options);
    return desktop;
  }

  async stop(): Promise<void> {
    await this.#dashboard?.close();
    this.#dashboard = null;
  }

  async restart(options: DashboardOptions): Promise<void> {
    await this.stop();
    const print = (): void => undefined;
    const serving = await startDashboard({ port: 0, adminPort: 0, dataDir: this.dataDir, print, ...options });
    this.#dashboard = serving;
    const base = `http://127.0.0.1:${serving.port}`;
    this.#headers = { cookie: await enter({ serving, base }), origin: base };
  }

  /** Sends a request below `/api`: POST with a body, otherwise GET. */
  send(path: string, body?: unknown): Promise<Sent> {
    const headers = this.#headers;
    return send(`${headers.origin}/api${path}`, {
      method: body === undefined ? 'GET' : 'POST',
      headers,
      body,
    });
  }

  async ask<T>(path: string, body?: unknown): Promise<T> {
    const answer = await this.send(path, body);
    expect(answer.status, `${path}: ${answer.text}`).toBe(200);
    return answer.json<T>();
  }

  /** Adds a connection, and returns its name once it has a session. */
  async add(servers: string, fields: Partial<AddEnsembleBody> = {}): Promise<string> {
    const result = await this.ask<AddEnsembleResult>('/server/ensembles/add', formOf(servers, fields));
    if (result.name === null) throw new Error(`not added: ${JSON.stringify(result)}`);
    await this.connected(result.name);
    return result.name;
  }

  async saved(): Promise<SavedConnection[]> {
    return (await this.ask<{ connections: SavedConnection[] }>('/server/ensembles/saved')).connections;
  }

  async connected(name: string): Promise<void> {
    await expect.poll(async () => (await this.send(`/c/${name}/tree/node?path=/`)).status).toBe(200);
  }
}
