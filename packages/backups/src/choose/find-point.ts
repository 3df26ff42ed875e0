import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, resolve } from 'node:path';
import { FaultError, plural } from '@vivarium/base';
import { loadS3 } from '@vivarium/config';
import { StartError } from '@vivarium/host';
import { isWithin, shellWord } from '@vivarium/jute';
import { DEFAULT_DATA_DIR, ENSEMBLES, sweepScratch } from '@vivarium/platform';
import { locateFiles } from '../files/locate-files.ts';
import { isBackupId, MANIFEST, parseManifest } from '../files/manifest.ts';
import { LOST_FILE, type MemberFiles } from '../files/member-files.ts';
import { loadIdentities } from '../store/age.ts';
import type { BackupStorage } from '../store/backup-storage.ts';
import { ManagedStore } from '../store/backup-store.ts';
import { folderStorage } from '../store/folder-storage.ts';
import { openBackup } from '../store/open-backup.ts';
import { S3Storage } from '../store/s3-storage.ts';
import { isAfter, spanOf } from '../store/spans.ts';
import { keyNeeded, MANIFEST_FAULTS } from '../verify/problems.ts';
import { epochsOf, fromBackup } from './from-backup.ts';
import { type BackupChoice, fromStore } from './from-backups.ts';
import { ensembleIn, fromDashboard, namesIn, recordingsIn } from './from-dashboard.ts';
import { fromHistory, Recording } from './from-history.ts';
import { accepted, type RestorePoint, timeText } from './restore-point.ts';
import { shortfallOf } from './shortfall.ts';

const PATHS_SHOWN = 20;

export interface RestoreSource extends Omit<BackupChoice, 'id'> {
  /** A path; with `s3File`, the id of a backup. Default: the dashboard's data folder, or the newest backup in S3. */
  readonly source?: string | undefined;
  readonly s3File?: string | undefined;
  /** Files with the private keys of encrypted backups. */
  readonly identityFiles?: readonly string[] | undefined;
}

/**
 * Finds out what kind of source was named, and reads the wanted moment from it.
 * @throws StartError, ConfigError
 */
export async function findPoint(source: RestoreSource): Promise<RestorePoint> {
  // A killed run may have left a downloaded or decrypted snapshot.
  await sweepScratch(tmpdir());
  const identities = await loadIdentities([...(source.identityFiles ?? [])]);
  const found = await readSource(source, identities).catch((error: unknown) => {
    if (error instanceof Error && 'errno' in error) throw new StartError(error.message, { cause: error });
    throw error instanceof FaultError ? new StartError(`${error.fault.meaning} ${error.fault.next}`) : error;
  });
  const point = withChrootAccepted(found, source);
  const closed = point.state.unknownAcls.filter((path) => isWithin(path, source.subtree ?? '/'));
  if (closed.length === 0) return point;
  const loss = `The snapshot is missing the ACL for ${plural(closed.length, 'znode')}, which only the superuser could access after a restore: ${closed.slice(0, PATHS_SHOWN).join(', ')}${closed.length > PATHS_SHOWN ? ' and others' : ''}.`;
  return {
    ...point,
    losses: [...point.losses, accepted(source, loss, 'Use a different backup or point in time.')],
  };
}

/** Refuses a backup of a chroot if more than the chroot is wanted, unless the user accepts that. @throws StartError */
function withChrootAccepted(
  point: RestorePoint,
  { subtree = '/', acceptsChroot }: RestoreSource,
): RestorePoint {
  const { chroot } = point;
  if (chroot === undefined || isWithin(subtree, chroot)) return point;
  const scope = `This backup contains only ${chroot}.`;
  if (acceptsChroot === true) return { ...point, warnings: [...point.warnings, scope] };
  throw new StartError(
    `${scope} To restore it into a running ensemble, use --subtree ${shellWord(chroot)}. To create a data directory that has nothing else, use --to with --chroot-only`,
  );
}

async function readSource(
  { source, s3File, ...choice }: RestoreSource,
  identities: readonly string[],
): Promise<RestorePoint> {
  const storeAt = (storage: BackupStorage) => new ManagedStore(storage, null, { identities });
  if (s3File !== undefined) {
    const store = storeAt(new S3Storage(await loadS3(s3File), tmpdir()));
    return fromStore(store, { ...choice, id: source === undefined ? undefined : basename(source) });
  }
  if (source?.startsWith('s3://') === true)
    throw new StartError(
      `${source}: the S3 endpoint and credentials are read from a YAML file. Add --s3 FILE`,
    );
  const path = source ?? DEFAULT_DATA_DIR;
  const names = await namesIn(path);
  if (names.includes(ENSEMBLES))
    return fromDashboard(await ensembleIn(path, choice.ensemble), choice, identities);
  if (source === undefined)
    throw new StartError(
      `no dashboard data directory exists at ${resolve(path)}. Specify a backup or data directory as SOURCE`,
    );
  if (names.includes('ensemble.json')) return fromDashboard(path, choice, identities);
  if (names.includes('earlier')) return fromHistory(await recordingsIn(path), choice);
  if (names.some(isBackupId)) return fromStore(storeAt(folderStorage(resolve(path))), choice);
  if (names.includes(MANIFEST))
    return fromLoose({ dir: resolve(path), shown: path, isUnpacked: false }, choice, identities);
  const located = await locateFiles(path, { allowsEncrypted: true });
  try {
    const [member, ...others] = located.members;
    if (member === undefined || others.length > 0)
      throw new StartError(
        `${path} contains multiple data directories: ${located.members.map((each) => each.snapshotFolder.shown).join(', ')}. Specify one; "vivarium open" shows which is the newest`,
      );
    return await (member.manifest === null
      ? fromMember(member, path, choice)
      : fromLoose(
          { dir: dirname(member.manifest.path), shown: path, isUnpacked: member.archive !== null },
          choice,
          identities,
        ));
  } finally {
    await located.close();
  }
}

async function fromMember(member: MemberFiles, shown: string, choice: BackupChoice): Promise<RestorePoint> {
  const point = await fromHistory([new Recording(shown, member)], choice);
  const { wanted } = choice;
  const isOpenEnded = wanted === null || 'timeMs' in wanted;
  const noLogs = `${shown} has no transaction log, so anything written after its last snapshot is missing.`;
  // A repair writes no log. A server may have run on its folder since, so the user must still name both folders.
  const isRepaired =
    shown.includes(',') &&
    member.snapshots.length === 1 &&
    member.others.some(({ name }) => name === LOST_FILE);
  const losses =
    member.kind === 'folder' && member.logs.length === 0 && isOpenEnded && !isRepaired
      ? [accepted(choice, noLogs, 'If the member has a dataLogDir, specify both directories: DATA,LOGS.')]
      : [];
  let { lastEpoch } = point;
  for (const file of [member.currentEpoch, member.acceptedEpoch]) {
    const text = file === null || file.bytes > 64 ? '' : await readFile(file.path, 'latin1');
    lastEpoch = Math.max(lastEpoch, Number(/^\s*(\d{1,10})\s*$/.exec(text)?.[1] ?? 0));
  }
  return { ...point, lastEpoch, losses: [...point.losses, ...losses] };
}

/** Reads a backup that was named itself: its folder, under any name, or its download. */
async function fromLoose(
  { dir, shown, isUnpacked }: { readonly dir: string; readonly shown: string; readonly isUnpacked: boolean },
  choice: BackupChoice,
  identities: readonly string[],
): Promise<RestorePoint> {
  const manifest = parseManifest(await readFile(resolve(dir, MANIFEST), 'utf8'));
  if (typeof manifest === 'string')
    throw new StartError(
      `${shown}: ${MANIFEST_FAULTS[manifest]}. To restore it without verification, specify its snapshot file as SOURCE`,
    );
  const span = spanOf({ manifest, isPinned: false, storedBytes: manifest.file.bytes });
  if (isAfter(span.from, choice.wanted))
    throw new StartError(
      `${shown} was taken at ${timeText(span.from.timeMs)} (zxid ${manifest.zxid}) and cannot be restored to an earlier point`,
    );
  // In its place, the other backups show how far the epoch has come, and transactions may lead to a later moment.
  const store = new ManagedStore(folderStorage(dirname(dir)), manifest.ensemble, { identities });
  const warnings: string[] = [];
  const beside = await store.list().catch((error: unknown) => {
    if (!(error instanceof FaultError)) throw error;
    warnings.push(
      `Cannot list the other backups in this location, which may have a higher epoch: ${error.fault.about}.`,
    );
    return [];
  });
  if (!isUnpacked && basename(dir) === manifest.id && beside.length > 0)
    return fromStore(store, { ...choice, id: manifest.id });
  const { losses } = shortfallOf(span, choice);
  const { snapshot, release } = await openBackup(dir, manifest, identities).catch((error: unknown) => {
    const lacksKey = error instanceof FaultError && error.fault.code === 'BACKUP_ENCRYPTED';
    throw lacksKey ? new StartError(`${shown}: ${keyNeeded(span.recipients)}`) : error;
  });
  const point = await fromBackup(manifest, snapshot, shown, choice).finally(release);
  return {
    ...point,
    ...epochsOf([manifest, ...beside.map((each) => each.manifest)]),
    why: 'you specified it',
    losses: [...losses, ...point.losses],
    warnings: [...warnings, ...point.warnings],
  };
}
