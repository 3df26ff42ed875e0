import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { parseConnectString } from '@vivarium/client';
import { adminOf, ConfigError, type DeclaredTeam, loadTeam, type TeamSource } from '@vivarium/config';
import { nullIf } from '@vivarium/platform';
import { Accounts } from '../auth/login/accounts.ts';
import type { TeamSettings, TwinGuards } from '../base/team-settings.ts';
import { KNOWN_RULES } from '../health/rule-settings.ts';
import { resolveEnsemble } from '../source/connection/resolve-ensemble.ts';

/** Poll interval for the configuration file, ms. Kubernetes swaps symlinks, which a file watch would miss. */
const CHECK_INTERVAL_MS = 10_000;
/** Debounce delay, ms, so that a file that an editor is still writing is not loaded. */
const SETTLE_MS = 200;
const NEEDS_RESTART = 'server: has changed, but the previous settings still apply: restart Vivarium';

/**
 * Reads a vivarium.yaml, or the variables that stand for one.
 *
 * @param warn receives each probable mistake that does not stop the start
 * @throws ConfigError with file, line, column and how to fix it
 */
export const readTeamFile = (source: TeamSource, warn?: (warning: string) => void): Promise<DeclaredTeam> =>
  loadTeam(source, {
    parseConnect: parseConnectString,
    rules: KNOWN_RULES,
    warn,
    accountsIn: warn && ((dataDir) => accountNames(source, dataDir)),
  });

/** Returns none if variables declare an admin, because the start creates that account. */
function accountNames(source: TeamSource, dataDir: string): string[] {
  if (typeof source !== 'string' && adminOf(source.env) !== null) return [];
  return new Accounts(dataDir, Date.now).usable().map(({ name }) => name);
}

interface WarnedTeam {
  readonly team: DeclaredTeam;
  readonly warnings: readonly string[];
}

/** Like `readTeamFile`, and also returns the warnings. */
export async function readWithWarnings(
  source: TeamSource,
  warn?: (warning: string) => void,
): Promise<WarnedTeam> {
  const warnings: string[] = [];
  const team = await readTeamFile(source, (warning) => {
    warnings.push(warning);
    warn?.(warning);
  });
  return { team, warnings };
}

/** The configuration file of a team, and its last valid content. */
export class TeamFile implements TeamSettings {
  readonly #source: TeamSource;
  readonly #warn: (warning: string) => void;
  readonly #listeners: ((team: DeclaredTeam) => void)[] = [];
  readonly #faultListeners: (() => void)[] = [];
  readonly #foundTwins = new Map<string, readonly string[]>();
  #team: DeclaredTeam;
  #twinGuards: ReadonlyMap<string, TwinGuards>;
  #warnings: readonly string[];
  /** The file content that was read last, whether valid or not. */
  #seen: string;
  #fault: string | null = null;
  #needsRestart = false;
  /** The names of the accounts with which the warnings were found. */
  #accounts: string;
  /** Why ensembles could not start, by name. */
  readonly #startFaults = new Map<string, string>();
  #looking: ReturnType<typeof setInterval> | undefined;

  private constructor(
    source: TeamSource,
    { team, warnings }: WarnedTeam,
    seen: string,
    warn: (warning: string) => void,
  ) {
    this.#source = source;
    this.#warn = warn;
    this.#team = team;
    this.#twinGuards = twinGuardsOf(team);
    this.#warnings = warnings;
    this.#seen = seen;
    this.#accounts = this.#accountNames();
  }

  /** Calls `warn` for each probable mistake, also at every reload. @throws ConfigError */
  static async open(source: TeamSource, warn: (warning: string) => void): Promise<TeamFile> {
    const seen = await contentOf(source);
    return new TeamFile(source, await readWithWarnings(source, warn), seen, warn);
  }

  readonly current = (): DeclaredTeam => this.#team;

  readonly twinGuardsOf = (name: string): TwinGuards | undefined => this.#twinGuards.get(name);

  /** Notes the entries that lead to the same ensemble as the entry `name`, and applies their safeguards. */
  setTwins(name: string, twins: readonly string[]): void {
    this.#foundTwins.set(name, twins);
    const guards = twinGuardsOf(this.#team, this.#foundTwins);
    if (isDeepStrictEqual(guards, this.#twinGuards)) return;
    this.#twinGuards = guards;
    for (const listener of this.#listeners) listener(this.#team);
  }

  readonly onChange = (listener: (team: DeclaredTeam) => void): void => {
    this.#listeners.push(listener);
  };

  readonly onFault = (listener: () => void): void => {
    this.#faultListeners.push(listener);
  };

  /** The error in the file's current content; null if it is valid. */
  get fault(): string | null {
    return this.#fault;
  }

  get warnings(): readonly string[] {
    const failed = this.#team.ensembles.flatMap(({ name }) => {
      const fault = this.#startFaults.get(name);
      return fault === undefined ? [] : `${name} cannot start: ${fault}`;
    });
    return [...this.#warnings, ...(this.#needsRestart ? [NEEDS_RESTART] : []), ...failed];
  }

  /** Notes why an ensemble could not start, for the administrators; null if it is starting again. */
  setStartFault(name: string, fault: string | null): void {
    if (fault !== null) this.#startFaults.set(name, fault);
    else if (!this.#startFaults.delete(name)) return;
    for (const listener of this.#faultListeners) listener();
  }

  /** Calls `action` after each change of the content. */
  watch(action: () => void, everyMs = CHECK_INTERVAL_MS): void {
    this.#looking = setInterval(async () => {
      const content = await contentOf(this.#source);
      if (content === this.#seen) return this.#followAccounts();
      await delay(SETTLE_MS);
      if (content === (await contentOf(this.#source))) action();
    }, everyMs);
    this.#looking.unref();
  }

  /**
   * Reloads the file, and keeps the current settings if it is invalid. Changes to the section `server:` are never
   * applied, because they need a restart.
   *
   * @returns whether `server:` has changed since the server started
   * @throws ConfigError
   */
  async reload(): Promise<{ readonly needsRestart: boolean }> {
    this.#seen = await contentOf(this.#source);
    try {
      const { team: read, warnings } = await readWithWarnings(this.#source, this.#warn);
      const { server } = this.#team;
      this.#team = { ...read, server };
      this.#twinGuards = twinGuardsOf(this.#team, this.#foundTwins);
      this.#warnings = warnings;
      this.#fault = null;
      this.#needsRestart = JSON.stringify(read.server) !== JSON.stringify(server);
      for (const listener of this.#listeners) listener(this.#team);
      return { needsRestart: this.#needsRestart };
    } catch (error) {
      this.#fault = (error as Error).message;
      for (const listener of this.#faultListeners) listener();
      throw error;
    }
  }

  close(): void {
    clearInterval(this.#looking);
  }

  #accountNames(): string {
    return accountNames(this.#source, this.#team.server.dataDir).join();
  }

  /** Renews the warnings after an account was added or removed. */
  async #followAccounts(): Promise<void> {
    const accounts = this.#accountNames();
    if (accounts === this.#accounts || this.#fault !== null) return;
    this.#accounts = accounts;
    // The next reload reports a file that has become invalid meanwhile.
    const read = await readWithWarnings(this.#source).catch(nullIf(ConfigError));
    this.#warnings = read?.warnings ?? this.#warnings;
    for (const listener of this.#faultListeners) listener();
  }
}

/** Returns the safeguards that each entry gets from its twins, by name. */
function twinGuardsOf(
  { ensembles }: DeclaredTeam,
  found?: ReadonlyMap<string, readonly string[]>,
): Map<string, TwinGuards> {
  return new Map(ensembles.map((each) => [each.name, resolveEnsemble(each, ensembles, found).twins]));
}

/** Reads a file only to detect changes. Returns its content, or the error code if it is unreadable. */
async function contentOf(source: TeamSource): Promise<string> {
  if (typeof source !== 'string') return '';
  return readFile(source, 'latin1').catch(({ code }: NodeJS.ErrnoException) => `${code}`);
}
