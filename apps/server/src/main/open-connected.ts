import { join } from 'node:path';
import type { DeclaredAlerts, DeclaredBackups } from '@vivarium/config';
import type { SafeMode } from '@vivarium/contract';
import { carrySchedule } from '../backups/connection-backups.ts';
import type { HostOutput, ServeOptions, StateSeparator } from '../connections/connection-host.ts';
import { plainConnectionOf, settingsOf } from '../connections/find-served.ts';
import { type ConnectedEnsemble, labelOf } from '../source/connection/connected-ensemble.ts';
import { connectedWatch } from '../source/ensemble/settings/watch-settings.ts';
import { isRandomName } from '../storage/state/ensemble-state.ts';
import {
  type OpenedState,
  openConnectedState,
  openSeparateState,
  twinFolders,
} from '../storage/state/open-state.ts';
import type { DashboardServer, EnsembleOptions } from './server.ts';

/** The part of a server that holds its ensembles. A command has one without HTTP. */
interface EnsembleHost<Served> extends Pick<DashboardServer, 'shared' | 'added'> {
  add(options: EnsembleOptions): Promise<Served>;
  replace(name: string, options: EnsembleOptions): Promise<Served>;
}

export interface PageOptions extends HostOutput, ServeOptions {
  readonly alerts?: DeclaredAlerts | undefined;
  readonly alertsFile?: string | undefined;
  /** Default: as the ensemble declares them. */
  readonly declaredBackups?: DeclaredBackups;
  /** See `WriteOptions.defaultMode`. */
  readonly defaultMode?: SafeMode | undefined;
  /** See `HealthOptions.checkUpMs`. */
  readonly checkUpMs?: number;
  /** See `WriteOptions.configWarnings`. */
  readonly configWarnings?: readonly string[];
  /** See `WriteOptions.warn`. Default: prints the warning. */
  readonly warn?: (warning: string) => void;
}

/** Serves the dashboard of an external ensemble. Each such ensemble stores its state in its own folder. */
export async function openConnected<Served>(
  server: EnsembleHost<Served>,
  external: ConnectedEnsemble,
  {
    dataDir,
    alerts,
    alertsFile,
    declaredBackups: backups = external.backups,
    defaultMode,
    checkUpMs,
    isRestart = false,
    separate: ownSeparate,
    beforeServing,
    configWarnings,
    print,
    warn = (warning) => print(`Warning: ${external.title}: ${warning}`),
    log,
  }: PageOptions,
): Promise<Served> {
  const { clients, safeMode, protectedPrefixes, title } = external;
  clients.onKerberosFault = (cause) => print(`Warning: ${cause}`);
  if (clients.tunnel !== null && !title.includes(clients.tunnel.name))
    print(`Connecting to ${title} through ${clients.tunnel.name}`);
  const savedAs = server.added?.storedAs(external.name);
  const opened = await openConnectedState({ dataDir, log: print }, clients, external.name, savedAs);
  await beforeServing?.(opened);
  const saved = await server.added?.identityOf(opened, external);
  const { name } = saved ?? opened.state;
  const tag = saved?.tag ?? external.tag ?? null;
  // A reload changes a team's title and backups in place, so a later rebuild must not return to these.
  const latest = (): { readonly title: string; readonly backups: DeclaredBackups | undefined } => {
    const entry = server.shared.team?.current().ensembles.find((each) => each.name === name);
    return entry === undefined ? { title, backups } : { title: entry.title ?? name, backups: entry.backups };
  };
  const pageOf = ({ state, known, check }: OpenedState): EnsembleOptions => ({
    name,
    dataDir,
    state,
    describe: (each) => known.describe(each),
    watched: {
      ...connectedWatch({ ...external, label: labelOf(latest().title, tag) }, join(state.dir, 'history')),
      check,
    },
    // A team's entries have their own rights, so a lock chosen in one must not reach another.
    ...(server.shared.team === null && {
      async shareLock() {
        const { folders, isComplete } = await twinFolders(dataDir, state.name, clients.below(''));
        await server.shared.locks.lock(folders);
        return isComplete;
      },
    }),
    protectedPrefixes,
    fileGuards: external.fileGuards,
    declaredSettings: settingsOf(external),
    plainConnection: plainConnectionOf(external),
    defaultMode,
    configWarnings,
    warn,
    safeMode,
    tag: tag ?? undefined,
    ...latest(),
    // A generated name would not remind anybody which ensemble they unlock.
    unlockName: saved?.isKnownByTitle || isRandomName(name) ? title : undefined,
    alerts,
    alertsFile,
    checkUpMs,
    applications: external.applications ?? [],
    backupName: external.name && (state === opened.state ? external.name : state.name),
    separate: ownSeparate ?? separate,
    log,
  });
  // Called when the user confirms that a different ensemble now answers at the same addresses. Rebuilds the dashboard
  // with fresh state, because the old jobs, undo steps and safe mode apply only to the old ensemble.
  const separate: StateSeparator = async (tree) => {
    const next = await openSeparateState(opened, clients.addresses, tree);
    await carrySchedule(opened.state.recordsDir, next.state.recordsDir, Date.now());
    await beforeServing?.(next);
    return () =>
      void server.replace(name, pageOf(next)).then(
        () =>
          print(
            `This is a different ensemble, and its state is stored as "${next.state.name}"; use that for --name`,
          ),
        (error: Error) => print(`The dashboard has stopped: ${error.message}. Start Vivarium again`),
      );
  };
  return isRestart ? server.replace(name, pageOf(opened)) : server.add(pageOf(opened));
}
