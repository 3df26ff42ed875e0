import { userInfo } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { StartError } from '@vivarium/host';
import type { CloseStack } from '@vivarium/platform';
import { NO_BACKUPS } from '../backups/backup-settings.ts';
import type { Author } from '../base/author.ts';
import { RIGHTS } from '../base/principal.ts';
import { AddedEnsembles } from '../connections/added-ensembles.ts';
import type { ConnectionHost } from '../connections/connection-host.ts';
import { type ConnectedEnsemble, withWatch } from '../source/connection/connected-ensemble.ts';
import { inheritLock, type OpenedState, twinFolders } from '../storage/state/open-state.ts';
import { assembleServices, type Services } from './assemble.ts';
import { type EnsembleHost, openConnected } from './open-connected.ts';
import { openShared } from './shared.ts';

const CONNECT_MS = 15_000;
const POLL_MS = 2;

interface UnservedOptions {
  /** The caller holds its lock. */
  readonly dataDir: string;
  readonly backupsDir?: string;
  readonly print: (line: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Opens the services of a dashboard that has no port, for a command. So its writes are checked against their preview,
 * are audited, and can be undone on the page.
 * @throws StartError
 */
export async function openUnserved(
  external: ConnectedEnsemble,
  { dataDir, backupsDir, print, signal }: UnservedOptions,
  stack: CloseStack,
): Promise<Services> {
  const log = (): void => undefined;
  const shared = await openShared({ dataDir, log, port: () => 0 }, stack);
  const unsupported = (): never => {
    throw new Error('a command opens exactly one ensemble');
  };
  const server: EnsembleHost & ConnectionHost = {
    shared,
    // The saved connections are never opened here, but their tags hold.
    get added() {
      return added;
    },
    ensembles: [],
    port: 0,
    async add(options) {
      const watched = { ...options.watched, isOneShot: true };
      const deps = await assembleServices({ ...options, watched }, shared, stack);
      shared.comparable.set(deps.name, deps.ensembleHandles.current);
      return { name: deps.name, deps };
    },
    replace: unsupported,
    serveSaved: unsupported,
    remove: unsupported,
    setFailed: unsupported,
  };
  const added: AddedEnsembles = stack.use(new AddedEnsembles(server, { dataDir, print: log, log }));
  const beforeServing = async ({ state }: OpenedState): Promise<void> => {
    const { folders } = await twinFolders(dataDir, state.name, external.clients.below(''));
    await inheritLock(state.dir, folders);
  };
  const declaredBackups = backupsDir === undefined ? NO_BACKUPS : { ...NO_BACKUPS, to: backupsDir };
  const page = { dataDir, declaredBackups, print, log, warn: log, beforeServing };
  const { deps } = await openConnected(server, withWatch(external, { probe: false, tap: false }), page);
  const untilMs = performance.now() + CONNECT_MS;
  while (deps.viewModel.view().client.state !== 'connected') {
    if (performance.now() > untilMs)
      throw new StartError(
        `could not open a session with ${deps.connection()}. Run "vivarium doctor" to find out why`,
      );
    await delay(POLL_MS, undefined, { signal });
  }
  return deps;
}

export function terminalAuthor(): Author {
  return { who: `terminal:${userInfo().username}`, rights: RIGHTS, from: 'terminal' };
}

export function undoAdvice(dataDir: string): string {
  return `To undo this, run "vivarium up" with the same connection and --data ${dataDir}, then open the Activity page.`;
}
