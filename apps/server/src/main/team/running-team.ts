import type { CloseStack } from '@vivarium/platform';
import { tuneForFleet } from '../../base/garbage-collection.ts';
import type { EventLogger } from '../../base/log-event.ts';
import { hasSignIn } from '../../http/session/no-session.ts';
import { openServerLog, type ServerLog } from '../../storage/files/server-log.ts';
import { AccessAudit } from '../../team/access-audit.ts';
import type { TeamFile } from '../../team/team-file.ts';
import { DashboardServer } from '../server.ts';
import { MonitorPort } from './monitor-port.ts';
import { TeamEnsembles } from './team-ensembles.ts';

interface Output {
  readonly logEvent: EventLogger;
  /** Prints lines for the person who runs the server. */
  readonly print: (line: string) => void;
}

/** A running dashboard server that a team shares, with the ensembles that its configuration file declares. */
export class RunningTeam {
  readonly #settings: TeamFile;
  readonly #logEvent: EventLogger;
  readonly #print: (line: string) => void;
  readonly #server: DashboardServer;
  readonly #ensembles: TeamEnsembles;
  readonly #monitor: MonitorPort | null;
  readonly #accessAudit: AccessAudit;
  /** Promise chain that applies changes of the configuration file one at a time. */
  #queue: Promise<void> = Promise.resolve();
  #isStarted = false;

  private constructor(
    settings: TeamFile,
    server: DashboardServer,
    log: ServerLog,
    { logEvent, print }: Output,
  ) {
    const { dataDir, metrics } = settings.current().server;
    this.#settings = settings;
    this.#logEvent = logEvent;
    this.#print = print;
    this.#server = server;
    this.#ensembles = new TeamEnsembles({ server, settings, dataDir, logEvent, log: log.add });
    this.#accessAudit = new AccessAudit({ team: settings.current, audit: server.shared.audit, log: log.add });
    this.#monitor =
      metrics === null
        ? null
        : new MonitorPort({
            ensembles: () => server.ensembles,
            notRunning: () => server.notRunning,
            eventLoopDelay: server.shared.eventLoopDelay,
            isConfigOk: () => settings.fault === null,
            unready: () => this.#unready(),
          });
  }

  /** Resolves once the server listens and serves every ensemble, whether or not their members answer, or after `signal`. */
  static async start(
    settings: TeamFile,
    output: Output,
    stack: CloseStack,
    signal?: AbortSignal,
  ): Promise<RunningTeam> {
    const { dataDir } = settings.current().server;
    const log = stack.use(openServerLog(dataDir));
    const server = stack.use(
      await DashboardServer.open({ ...output, dataDir, log: log.add, team: settings }),
    );
    const team = stack.use(new RunningTeam(settings, server, log, output));
    if (signal?.aborted) server.cancelStarts();
    signal?.addEventListener('abort', () => server.cancelStarts(), { once: true });
    await team.#start();
    return team;
  }

  get port(): number {
    return this.#server.port;
  }

  /** Reloads the configuration file. If it is invalid, reports the error and keeps the current settings. */
  reload(): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      try {
        const { needsRestart } = await this.#settings.reload();
        await this.#accessAudit.record();
        await this.#ensembles.follow(this.#settings.current());
        this.#logEvent(
          'reloaded',
          needsRestart ? { note: 'changes to the server: section require a restart' } : {},
        );
      } catch (error) {
        this.#logEvent('reload-refused', { fault: (error as Error).message });
      }
    });
    return this.#queue;
  }

  async close(): Promise<void> {
    this.#isStarted = false;
    this.#logEvent('stopping', {});
    this.#settings.close();
    this.#server.cancelStarts();
    await this.#queue;
    await this.#accessAudit.close();
    // Stop the server first, so that /readyz reports the shutdown while it lasts.
    await this.#server.close();
    await this.#ensembles.close();
    this.#monitor?.close();
  }

  async #start(): Promise<void> {
    const team = this.#settings.current();
    const { listen, metrics, publicUrl } = team.server;
    await this.#ensembles.check(team);
    await this.#accessAudit.start();
    if (metrics !== null) await this.#monitor?.listen(metrics);
    await this.#server.listen(listen.port, listen.host);
    this.#logEvent('listening', { host: listen.host, port: this.#server.port, publicUrl: publicUrl.href });
    if (!hasSignIn(this.#server.shared)) this.#print(`Vivarium is at ${this.#server.newUrl()}`);
    await this.#ensembles.follow(team);
    if (this.#server.isStopping) return;
    tuneForFleet();
    this.#isStarted = true;
    this.#settings.watch(() => void this.reload());
  }

  /**
   * Returns the reason why the server is not ready; null if it is ready. The server stays ready when an ensemble loses
   * its quorum, because the page must be able to show that outage.
   */
  async #unready(): Promise<string | null> {
    if (!this.#isStarted) return 'ensembles are starting, or the server is stopping';
    return this.#server.shared.audit.check().then(
      () => null,
      (error: Error) => `the audit log cannot be written: ${error.message}`,
    );
  }
}
