import type { DeclaredEnsemble, DeclaredTeam } from '@vivarium/config';
import type { EventLogger } from '../../base/log-event.ts';
import { type ConnectedEnsemble, declaredEnsemble } from '../../source/connection/connected-ensemble.ts';
import { allMasksOf, describeVisibleValues } from '../../team/guard-lines.ts';
import type { TeamFile } from '../../team/team-file.ts';
import { TwinSearch } from '../../team/twin-search.ts';
import { openConnected } from '../open-connected.ts';
import type { DashboardServer } from '../server.ts';

export interface TeamEnsemblesOptions {
  readonly server: DashboardServer;
  readonly settings: TeamFile;
  readonly dataDir: string;
  readonly logEvent: EventLogger;
  readonly log: (text: string) => void;
}

/** Runs the dashboards of the ensembles in the configuration file. Starts and stops each as the file changes. */
export class TeamEnsembles {
  readonly #options: TeamEnsemblesOptions;
  /** Settings with which each running ensemble was started, by name. */
  readonly #started = new Map<string, string>();
  /** Latest description of the values that the masks leave visible, by ensemble name. */
  readonly #visible = new Map<string, string | null>();
  readonly #searches = new Map<string, TwinSearch>();

  constructor(options: TeamEnsemblesOptions) {
    this.#options = options;
  }

  /**
   * Rejects a start at which no ensemble's secrets and certificates can be read. Otherwise an unreadable file fails only
   * its own ensemble. @throws ConfigError
   */
  async check({ ensembles }: DeclaredTeam): Promise<void> {
    const results = await Promise.allSettled(
      ensembles.map((each) => declaredEnsemble({ ...each, tunnel: null })),
    );
    const [first] = results;
    if (first?.status === 'rejected' && results.every(({ status }) => status === 'rejected'))
      throw first.reason;
  }

  /** Starts added ensembles, stops removed ones, and restarts those whose startup settings (`startOf`) changed. */
  async follow(team: DeclaredTeam): Promise<void> {
    for (const each of team.ensembles) this.#logVisibleValues(each);
    const wanted = new Map(team.ensembles.map((each) => [each.name, startOf(each)]));
    const gone = [...this.#started].filter(([name, start]) => wanted.get(name) !== start);
    // A changed file is the only way in which a team's server repeats a refused login.
    for (const { deps } of this.#options.server.ensembles) deps.clients.tunnel?.reset();
    await Promise.all(gone.map(([name]) => this.#stop(name)));
    await Promise.all(team.ensembles.map((each) => this.#reconfigure(each)));
    const missing = team.ensembles.filter(({ name }) => !this.#started.has(name));
    // Start in parallel, because an unreachable ensemble takes seconds and must not delay the others.
    await Promise.all(missing.map((each) => this.#start(each, team)));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#searches.values()].map((search) => search.close()));
  }

  #logVisibleValues(ensemble: DeclaredEnsemble): void {
    const { settings, logEvent } = this.#options;
    const { name } = ensemble;
    const visible = describeVisibleValues(allMasksOf(ensemble, settings.twinGuardsOf(name)));
    if (visible !== null && visible !== this.#visible.get(name))
      logEvent('notice', { ensemble: name, text: `Visible: ${visible}` });
    this.#visible.set(name, visible);
  }

  /** If the new settings cannot be applied, stops the ensemble, whose next start then reports why. */
  async #reconfigure(ensemble: DeclaredEnsemble): Promise<void> {
    const running = this.#options.server.ensembles.find(({ name }) => name === ensemble.name);
    try {
      await running?.deps.title.change(ensemble.title);
      await running?.deps.backups.reconfigure(ensemble.backups);
    } catch {
      await this.#stop(ensemble.name);
    }
  }

  async #start(ensemble: DeclaredEnsemble, team: DeclaredTeam): Promise<void> {
    const { server, settings, dataDir, log, logEvent } = this.#options;
    const { name } = ensemble;
    const print = (line: string): void => logEvent('notice', { ensemble: name, text: line });
    const warn = (text: string): void => logEvent('config-warning', { ensemble: name, text });
    server.setFailed(name, false);
    settings.setStartFault(name, null);
    try {
      const limits = { ownPorts: [server.port], networks: team.server.reach };
      const external = withoutMode(
        await declaredEnsemble({ ...ensemble, ...limits }, 'unattended', server.stopSignal),
      );
      if (server.isStopping) return;
      await openConnected(server, external, {
        dataDir,
        log,
        print,
        warn,
        beforeServing: (opened) => {
          const search = new TwinSearch({ name, opened, clients: external.clients, settings, log });
          this.#searches.set(name, search);
          return search.start();
        },
      });
      this.#started.set(name, startOf(ensemble));
      logEvent('ensemble-started', { ensemble: name });
    } catch (error) {
      await this.#endSearch(name);
      if (server.isStopping) return;
      server.setFailed(name, true);
      settings.setStartFault(name, (error as Error).message);
      logEvent('ensemble-failed', { ensemble: name, fault: (error as Error).message });
      log(`${name} cannot start: ${(error as Error).stack}`);
    }
  }

  async #endSearch(name: string): Promise<void> {
    await this.#searches.get(name)?.close();
    this.#searches.delete(name);
  }

  async #stop(name: string): Promise<void> {
    await this.#options.server.remove(name);
    await this.#endSearch(name);
    this.#started.delete(name);
    this.#options.logEvent('ensemble-stopped', { ensemble: name });
  }
}

/** Removes `safeMode` from the start options, because that setting can change in the file without a restart. */
function withoutMode({ safeMode: _safeMode, ...external }: ConnectedEnsemble): ConnectedEnsemble {
  return external;
}

/**
 * Serializes the settings that take effect only when the ensemble's dashboard restarts. All other settings are read
 * each time they are used, or applied by `#reconfigure`.
 */
function startOf(ensemble: DeclaredEnsemble): string {
  const { mask: _mask, maskSecrets: _secrets, title: _title, backups: _backups, writes, ...rest } = ensemble;
  return JSON.stringify([rest, writes.protect]);
}
