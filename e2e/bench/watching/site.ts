import { Relay, type RunningServer, startEnsemble, startServer } from '../../harness/index.ts';
import { type ApplicationAt, Dashboard, GIVE_UP_MS, timeUntil } from './dashboard.ts';
import { Processes } from './processes.ts';
import { Tally } from './tally.ts';
import type { WatchedTree } from './trees.ts';

/** A way to the server that can be cut, and whose traffic is counted. */
interface Link {
  readonly gate: Relay;
  readonly tally: Tally;
}

export interface Watcher extends Link {
  readonly dashboard: Dashboard;
  /** Time from signing in, right after the start, until the page had no unread unit, ms. */
  readonly firstReadMs: number;
}

/** Apache's servers, the application on them, and its dashboards. */
export class Site {
  readonly servers: readonly RunningServer[];
  /** The server that the application and the dashboards use. */
  readonly server: RunningServer;
  readonly processes: Processes;
  readonly #opened: { close(): Promise<void> }[] = [];

  private constructor(servers: readonly RunningServer[]) {
    this.servers = servers;
    this.server = servers.at(-1) as RunningServer;
    this.processes = new Processes(this.server.address);
  }

  static async during(
    version: string,
    size: number,
    use: (site: Site) => Promise<void>,
    settings: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    const config = { maxClientCnxns: '0', forceSync: 'no', ...settings };
    const kind = `apache-${version}` as const;
    const ensemble = size === 1 ? null : await startEnsemble({ members: Array(size).fill(kind), config });
    const site = new Site(
      ensemble?.members.map(({ server }) => server) ?? [
        await startServer({ kind, config, readyTimeoutMs: GIVE_UP_MS }),
      ],
    );
    try {
      await use(site);
    } finally {
      for (const each of site.#opened.reverse()) await each.close();
      await site.processes.stop();
      for (const server of site.servers) await server.kill();
    }
  }

  async link(server = this.server): Promise<Link> {
    const [gate, tally] = [await Relay.before(server.port), new Tally()];
    gate.onJoin = tally.follow;
    this.#opened.push(gate);
    return { gate, tally };
  }

  /** Starts a dashboard behind a link of its own. */
  async start(
    application: ApplicationAt,
    launcher?: readonly string[],
  ): Promise<Omit<Watcher, 'firstReadMs'>> {
    const link = await this.link();
    const dashboard = await Dashboard.start(application, ['--connect', link.gate.address], launcher);
    this.#opened.push(dashboard);
    return { ...link, dashboard };
  }

  /** Starts a dashboard, and asks for the application's page every `pollMs` until all of it is read. */
  async watch(tree: WatchedTree, pollMs: number, launcher?: readonly string[]): Promise<Watcher> {
    const { gate, tally, dashboard } = await this.start(tree, launcher);
    const firstReadMs = await timeUntil(() => dashboard.isComplete(), GIVE_UP_MS, pollMs);
    if (!Number.isFinite(firstReadMs)) throw new Error(`${tree.name} was never read in full`);
    if (tally.reads < tree.count)
      throw new Error(`${tree.name} is called complete after ${tally.reads} reads`);
    return { gate, tally, dashboard, firstReadMs };
  }
}
