import { tmpdir } from 'node:os';
import {
  BackupError,
  type EnsembleMark,
  folderStorage,
  MANIFEST_FAULTS,
  ManagedStore,
  type ManifestFault,
  S3Storage,
} from '@vivarium/backups';
import { ConfigError, type DeclaredBackups, validKeep } from '@vivarium/config';
import type { BackupView } from '@vivarium/contract';
import { CloseStack, openScratch, sweepScratch } from '@vivarium/platform';
import { FaultError } from '../../base/faults.ts';
import {
  type ConnectedEnsemble,
  connectedEnsemble,
  withWatch,
} from '../../source/connection/connected-ensemble.ts';
import type { CommandConnection } from '../../source/connection/connection-description.ts';
import { connectedWatch } from '../../source/ensemble/settings/watch-settings.ts';
import { openLiveSource } from '../../source/live-source.ts';
import { StreamHub } from '../../stream/hub.ts';
import { MASKS_NOTHING } from '../../tree/masked-tree.ts';
import { type BackupFlags, markOf, sourcesOf, withFlags } from '../backup-settings.ts';
import { viewsOf } from '../backup-view.ts';
import { backUpAndPrune } from '../cycle.ts';
import { takeBackup } from '../make/take-backup.ts';

/** A schedule in `backups` is ignored. */
export type BackupOnceOptions = CommandConnection & { readonly backups?: BackupFlags };

export interface BackupOutcome {
  readonly store: string;
  /** Null if none was stored; `error` says why. */
  readonly backup: BackupView | null;
  /** Ids of the backups that the retention deleted. */
  readonly deleted: string[];
  readonly error: string | null;
}

/** Makes one backup, and applies the retention if one is given. @throws ConfigError */
export async function backUpOnce(options: BackupOnceOptions): Promise<BackupOutcome> {
  const { external, declared, storage, ensemble } = await prepare(options, true);
  if (external === null) throw new ConfigError('specify the ensemble with --connect or --connect-config');
  const store = new ManagedStore(storage, ensemble);
  const { keep } = declared;
  const { made, deleted, damaged, failures } = await backUpAndPrune({
    ...{ store, keep, wallMs: Date.now, signal: options.signal },
    make: () => make(external, declared, store, options),
  });
  const errors = [made, ...failures].flatMap((each) => (each instanceof BackupError ? each.message : []));
  for (const id of damaged) errors.push(`The stored backup ${id} is corrupt. Check the storage.`);
  const outcome = { store: storage.label, backup: null, deleted, error: errors.join(' ') || null };
  if (made instanceof BackupError) return outcome;
  // A key that may only write cannot list. `made` has the paths that the manifest of an encrypted backup leaves out.
  const nameDamaged = (id: string, why: ManifestFault): void => {
    if (why === 'damaged') options.print?.(`${id} was skipped: ${MANIFEST_FAULTS[why]}`);
  };
  const listed = await store.list(nameDamaged).catch((error: unknown) => {
    if (!(error instanceof FaultError)) throw error;
    options.print?.(
      `Warning: the tree was not compared with earlier backups because they could not be listed: ${error.fault.about}`,
    );
    return [];
  });
  const others = listed.filter(({ manifest }) => manifest.id !== made.manifest.id);
  const views = viewsOf(
    [made, ...others].sort((a, b) => b.manifest.atMs - a.manifest.atMs),
    validKeep(keep),
    Date.now(),
  );
  return { ...outcome, backup: views.find(({ id }) => id === made.manifest.id) ?? null };
}

/** Returns the place that the options name, and the ensemble if they name one. @throws ConfigError */
export async function prepare(options: BackupOnceOptions, needsServers = false) {
  const warn = (warning: string): void => options.print?.(`Warning: ${warning}`);
  // Stored backups can be listed without the ensemble.
  const external = await connectedEnsemble(options, warn, warn, () => !needsServers);
  const declared = await withFlags(external?.backups, options.backups);
  const { to, s3 } = declared;
  const storage = s3 !== null ? new S3Storage(s3, tmpdir()) : to !== null ? folderStorage(to) : null;
  if (storage === null) throw new ConfigError('specify the backup location with --to DIR or --s3 FILE');
  return { external, declared, storage, ensemble: external && ensembleOf(external) };
}

function ensembleOf({ clients, name }: ConnectedEnsemble): EnsembleMark {
  return markOf(clients, name ?? null);
}

async function make(
  external: ConnectedEnsemble,
  { source, encryptTo, isKeyMissing }: DeclaredBackups,
  { storage }: ManagedStore,
  { print, signal = new AbortController().signal }: BackupOnceOptions,
) {
  const { clients, watch } = external;
  const wallMs = Date.now;
  return CloseStack.run(async (stack) => {
    let watched = connectedWatch(withWatch(external, { probe: false, tap: false }), '');
    let live = null;
    if (clients.chroot === '' && (source === null ? watch.tap : source === 'tap')) {
      // The tap keeps its copy of the tree on disk.
      await sweepScratch(tmpdir());
      const { dir, release } = await openScratch(tmpdir());
      stack.defer(release);
      watched = connectedWatch(withWatch(external, { probe: false, tap: true }), dir);
      const hub = stack.use(new StreamHub(wallMs));
      live = stack.use(
        await openLiveSource(watched, { hub, wallMs, port: () => 0, isMasked: MASKS_NOTHING }),
      );
    }
    const all = sourcesOf(watched, clients, live, () => []);
    const sources = all.filter(({ name }) => source === null || name === source);
    // A source that is switched off is not worth a line in each mail of cron.
    const isTried = { tap: watch.tap, admin: watch.adminPort !== 0, walk: true };
    const skipped: string[] = [];
    const backup = await takeBackup(
      { storage, ensemble: ensembleOf(external), clients, encryptTo, isKeyMissing, wallMs },
      {
        sources,
        trigger: 'command',
        signal,
        onProgress: () => {},
        onSkipped: (name, { en }) => isTried[name] && skipped.push(en),
      },
    );
    for (const reason of skipped) print?.(reason);
    return backup;
  });
}
