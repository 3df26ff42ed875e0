import type { TeamSource } from '@vivarium/config';
import { CloseStack } from '@vivarium/platform';
import { explainFullDisk, openDataFolder } from '../../storage/state/data-folder.ts';
import { readFirstAccount, storeFirstAccount } from '../../team/first-account.ts';
import { jsonLines } from '../../team/log-lines.ts';
import { TeamFile } from '../../team/team-file.ts';
import { RunningTeam } from './running-team.ts';

export interface TeamOptions {
  /** The configuration file, or the variables that stand for it. */
  readonly file: TeamSource;
  /** Receives the machine-readable event log, one JSON line per event. */
  readonly write: (line: string) => void;
  /** Prints lines for the person who runs the server, such as a sign-in URL if no sign-in method is set up. */
  readonly print: (line: string) => void;
  /** Ends the startup early. The ensembles that have not started are then left out, and the caller closes the server. */
  readonly signal?: AbortSignal;
}

/** A running server that hosts the dashboards of all ensembles in a configuration file. */
export interface TeamServer {
  readonly port: number;
  /** Reloads the configuration file. If it is invalid, reports the error and keeps the current settings. */
  reload(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Serves all ensembles of a configuration file until `close`.
 *
 * @throws ConfigError, StartError and other errors with a message for the operator
 */
export async function serveTeam({ file, write, print, signal }: TeamOptions): Promise<TeamServer> {
  const logEvent = jsonLines(write);
  const settings = await TeamFile.open(file, (text) => logEvent('config-warning', { text }));
  const { dataDir } = settings.current().server;
  const account = readFirstAccount(file);
  return CloseStack.open(async (stack) => {
    const lock = await openDataFolder(dataDir, stack, print);
    if (account !== null) await storeFirstAccount(dataDir, account);
    const team = await RunningTeam.start(settings, { logEvent, print }, stack, signal);
    await lock.serves(settings.current().server.publicUrl.href);
    return { port: team.port, reload: () => team.reload(), close: () => stack.close() };
  }).catch(explainFullDisk(dataDir));
}
