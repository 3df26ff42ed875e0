import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EmbeddedEnsemble, lineLogger } from '@vivarium/host';
import { type Dashboard, startDashboard } from '../../../src/index.ts';
import { PageClient } from '../../page-client.ts';

/** A dashboard that connects to a separately started ensemble, as with `--connect`, and a client for its page. */
export class ConnectedDashboard {
  /** The connect string. It lists the servers in reverse order, to catch code that uses a position as a server id. */
  readonly connect: string;
  readonly page: PageClient;
  /** Data directory of the dashboard. */
  readonly folder: string;
  private readonly dataDir: string;
  private readonly ensemble: EmbeddedEnsemble;
  private readonly dashboard: Dashboard;

  private constructor(
    dataDir: string,
    ensemble: EmbeddedEnsemble,
    connect: string,
    dashboard: Dashboard,
    page: PageClient,
  ) {
    this.dataDir = dataDir;
    this.folder = join(dataDir, 'dashboard');
    this.ensemble = ensemble;
    this.connect = connect;
    this.dashboard = dashboard;
    this.page = page;
  }

  /** Starts the members with these zoo.cfg settings, and a dashboard connected to them. */
  static async start(
    voters: number,
    settings: Readonly<Record<string, string>> = {},
  ): Promise<ConnectedDashboard> {
    const dataDir = await mkdtemp(join(tmpdir(), 'vivarium-connected-'));
    const ensemble = await EmbeddedEnsemble.prepare({
      dataDir: join(dataDir, 'members'),
      size: { voters, observers: 0 },
      anyPorts: true,
      logger: lineLogger(() => undefined),
      settings,
    });
    const addresses = ensemble.members.map(({ clientPort }) => `127.0.0.1:${clientPort}`);
    const connect = addresses.reverse().join(',');
    await ensemble.start();
    const dashboard = await startDashboard({
      port: 0,
      dataDir: join(dataDir, 'dashboard'),
      connect,
      adminPort: 0,
      print: () => undefined,
    });
    return new ConnectedDashboard(dataDir, ensemble, connect, dashboard, await PageClient.enter(dashboard));
  }

  async end(): Promise<void> {
    await this.page.close();
    await this.dashboard.close();
    await this.ensemble.stop();
    await rm(this.dataDir, { recursive: true });
  }
}
