import { readdir } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { count, plural } from '@vivarium/base';
import { StartError } from '@vivarium/host';
import { epochOf, joinPath, type Zxid } from '@vivarium/jute';
import { historyFilesAmong } from '@vivarium/observe';
import { DAY_MS } from '@vivarium/timeline';
import type { Manifest } from '../files/manifest.ts';
import { historyOf } from '../files/member-files.ts';
import type { StoredBackup } from '../store/backup-store.ts';
import { covers, type Span } from '../store/spans.ts';
import { countsOf, hasShrunk } from '../verify/tree-changes.ts';
import { Recording } from './from-history.ts';
import { accepted, type RestorePoint, type RestoreTarget } from './restore-point.ts';
import { unreadWithin } from './unread-znodes.ts';

/** The margin counts at most this much of the time before a place's last backup, so that pins do not use up epochs. */
const MARGIN_SPAN_MS = 35 * DAY_MS;

/** A tree from one backup, before it is known what else its place holds. */
export type BackupPoint = Omit<RestorePoint, 'lastEpoch' | 'marginFromMs' | 'why'>;

/** Returns how far the epochs of an ensemble have come. The result does not depend on which backup is restored. */
export function epochsOf(manifests: readonly Manifest[]): Pick<RestorePoint, 'lastEpoch' | 'marginFromMs'> {
  const epochIn = ({ zxid, loaded }: Manifest): number =>
    epochOf(Math.max(Number(zxid), Number(loaded?.highestZxid ?? 0)) as Zxid);
  const lastEpoch = Math.max(...manifests.map(epochIn));
  const lastMs = Math.max(...manifests.filter((each) => epochIn(each) === lastEpoch).map(({ atMs }) => atMs));
  const oldestMs = Math.min(...manifests.map(({ atMs }) => atMs));
  return { lastEpoch, marginFromMs: Math.max(oldestMs, lastMs - MARGIN_SPAN_MS) };
}

/** Loads one backup, whose checksum the caller has verified. @throws StartError */
export async function fromBackup(
  manifest: Manifest,
  snapshot: string,
  shown: string,
  choice: RestoreTarget,
): Promise<BackupPoint> {
  const { signal } = choice;
  const { atMs, isExact, source, ensemble, server } = manifest;
  const files = historyFilesAmong(dirname(snapshot), [basename(snapshot)]);
  const state = await historyOf(files).lastState(() => signal.throwIfAborted());
  if (state === null) throw new StartError(`the snapshot in ${shown} cannot be loaded. Use another backup`);
  const isKeeper = server?.kind === 'keeper';
  const warnings = [
    !isExact && 'This is not a point-in-time backup: the tree was read while writes continued.',
    source === 'walk' &&
      'Clients cannot identify container and TTL znodes, so they are restored as persistent znodes.',
    isKeeper &&
      'Keeper does not expose its sequence counters. They are restored as upper bounds, so sequence numbers may jump.',
  ].filter((each) => each !== false);
  const unread = unreadWithin(manifest, choice.subtree, state.tree);
  const examples = unread.paths.length === 0 ? '' : `, such as ${unread.paths.slice(0, 3).join(', ')}`;
  const lack = `Backup ${manifest.id} is missing the data, children, or ACL of ${plural(unread.count, 'znode')}${examples}.`;
  // Znodes that lack only their ACL are named when the tree is checked.
  const isLacking = unread.count > 0 && unread.lacks !== 'acl';
  const losses = isLacking
    ? [accepted(choice, lack, 'If you have a verified backup, specify it as SOURCE.')]
    : [];
  return {
    state: { ...state, isExact },
    isWalked: source === 'walk',
    from: `the backup ${shown}`,
    backupId: manifest.id,
    timeMs: atMs,
    next: null,
    losses,
    warnings,
    isKeeper,
    chroot: ensemble.chroot || undefined,
  };
}

/** Replays the assembled files of a span up to the wanted moment, or else to their end. @throws StartError */
export async function fromTransactions(
  span: Span,
  folder: string,
  shown: string,
  choice: RestoreTarget,
): Promise<BackupPoint> {
  const from = `the backup ${shown} and the transactions after it`;
  const recording = new Recording(from, historyFilesAmong(folder, await readdir(folder)));
  if (choice.wanted !== null && covers(span, choice.wanted)) return recording.read(choice);
  return { ...(await recording.read({ ...choice, wanted: null })), completeMs: span.completeMs };
}

/** Returns a loss if the transactions after a backup have deleted most of its tree. @throws StartError */
export function shrinkageSince(backup: StoredBackup, point: BackupPoint, choice: RestoreTarget): string[] {
  const [had, has] = countsBeside(backup, point);
  if (!hasShrunk(had, has)) return [];
  const shrunk = `The transactions after backup ${backup.manifest.id} leave only ${count(has)} of its ${count(had)} znodes.`;
  return [
    accepted(
      choice,
      shrunk,
      'Specify that backup as SOURCE, or use --at to choose a point before the deletions.',
    ),
  ];
}

/**
 * Returns a loss if the newest tree does not continue that of a backup with a later date. If that one was made while
 * the clock was ahead, the backups of an emptied ensemble count as older, and get no mark.
 * @throws StartError
 */
export function lossBeside(later: StoredBackup, point: BackupPoint, choice: RestoreTarget): string[] {
  const { id, ensemble, origins = [] } = later.manifest;
  const { tree } = point.state;
  const root = ensemble.chroot || '/';
  // The deepest existing ancestor of a child is the chroot, unless that was lost too.
  const top = tree.findAbove(joinPath(root, 'child'));
  const names = tree.path(top) === root ? tree.children(top) : [];
  const isOriginal = (name: string): boolean =>
    origins.includes(tree.ctimeMs(tree.find(joinPath(root, name))));
  const isOtherTree = origins.length > 0 && !names.some(isOriginal);
  const [had, has] = countsBeside(later, point);
  if (!isOtherTree && !hasShrunk(had, has)) return [];
  const loss = `The newest tree has ${count(has)} znodes, but backup ${id} has ${isOtherTree ? 'a different tree with ' : ''}${count(had)}.`;
  return [accepted(choice, loss, 'To restore that tree, specify that backup as SOURCE.')];
}

function countsBeside(backup: StoredBackup, { state: { tree } }: BackupPoint): [had: number, has: number] {
  return countsOf([backup], { znodes: tree.nodeCount - 1, ephemerals: tree.ephemeralsCount });
}
