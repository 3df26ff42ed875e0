import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { type EnsembleMark, folderStorage, ManagedStore, S3Storage } from '@vivarium/backups';
import type { DeclaredBackups } from '@vivarium/config';
import { BackupService } from '../backups/backup-service.ts';
import { markOf, NO_BACKUPS, sourcesOf } from '../backups/backup-settings.ts';
import { backupsDirIn } from '../backups/connection-backups.ts';
import { CurrentBackups } from '../backups/current-backups.ts';
import { TransactionCopier } from '../backups/make/transaction-copier.ts';
import { hasOwnSettings, ScheduleFile, type ScheduleSettings, withSaved } from '../backups/saved-schedule.ts';
import type { WatchedEnsemble } from '../source/ensemble/settings/watched-ensemble.ts';
import { KeyFile } from '../storage/files/key-file.ts';
import type { EnsembleContext } from './context.ts';
import type { SharedServices } from './shared.ts';

export interface BackupOptions {
  readonly watched: WatchedEnsemble;
  /** Default: no schedule, and a folder in the data folder. */
  readonly backups?: DeclaredBackups | undefined;
  /** The ensemble's name in its backups, as `vivarium backup --name` writes it. Default: its servers identify it. */
  readonly backupName?: string | undefined;
  /** Whether the schedule that was set on the page applies. Only `vivarium up` follows it. */
  readonly hasSavedSchedule?: boolean;
}

export async function openBackups(
  context: EnsembleContext,
  options: BackupOptions,
  shared: SharedServices,
): Promise<CurrentBackups> {
  const file = options.hasSavedSchedule ? new ScheduleFile(context.state.recordsDir) : null;
  const open = async (backups: DeclaredBackups | undefined) =>
    openService(context, { ...options, backups }, shared, (await file?.read()) ?? null);
  const scheduleFile = hasOwnSettings(options.backups ?? NO_BACKUPS) ? null : file;
  const deps = { open, scheduleFile, wallMs: context.wallMs };
  return context.stack.use(await CurrentBackups.open(deps, options.backups));
}

async function openService(
  { source, state, audit, connection, wallMs, log }: EnsembleContext,
  { watched, backups: given = NO_BACKUPS, backupName }: BackupOptions,
  { team, port }: SharedServices,
  saved: ScheduleSettings | null,
): Promise<BackupService> {
  const declared = withSaved(given, saved);
  const { clients } = source.writer;
  const { to, s3, encryptTo = [], isKeyMissing } = declared;
  const own = backupsDirIn(state.recordsDir);
  const isOwn = to === null && s3 === null;
  const ensemble = watched.embedded
    ? await embeddedMark(state.dir, isOwn)
    : markOf(clients, backupName ?? null);
  const store = new ManagedStore(
    s3 === null ? folderStorage(to ?? own) : new S3Storage(s3, own),
    isOwn ? null : ensemble,
  );
  // The own folder lies beside the history, so a copy there would add nothing.
  const history = isOwn ? null : copiedHistory(watched, declared);
  const copier =
    history === null ? null : new TransactionCopier({ store, live: source, history, encryptTo, wallMs, log });
  const sources = sourcesOf(watched, clients, source, () => [port()], history);
  const origin = hasOwnSettings(given) ? 'flags' : 'page';
  const configuredBy = team === null ? origin : 'file';
  return new BackupService({
    store,
    declared,
    ensemble,
    clients,
    sources,
    copier,
    encryptTo,
    isKeyMissing,
    configuredBy,
    audit,
    connection,
    wallMs,
    log,
  });
}

/** Returns the folder of the history whose transactions go to the place. Without a schedule, nothing would prune them. */
function copiedHistory({ quorumObserver }: WatchedEnsemble, declared: DeclaredBackups): string | null {
  const { everyMs, at, source, transactions = true } = declared;
  const isWanted =
    transactions && !declared.isKeyMissing && (everyMs ?? at) !== null && (source ?? 'tap') === 'tap';
  return isWanted && quorumObserver?.tap === true ? quorumObserver.directory : null;
}

/**
 * Embedded members have no lasting address. Their folder identifies them after its content was lost, and a random key
 * after it has moved or its container has got another host name.
 */
async function embeddedMark(dir: string, isOwnFolder: boolean): Promise<EnsembleMark> {
  const keys = isOwnFolder ? [] : [await new KeyFile(join(dir, 'backups.key')).readOrCreate()];
  const ids = keys.map((key) => createHash('sha256').update(key).digest('hex').slice(0, 16));
  return { name: null, servers: [`${hostname()}:${dir}`, ...ids], chroot: '' };
}
