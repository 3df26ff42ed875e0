import { basename, dirname } from 'node:path';
import { backupMoment } from '@vivarium/contract';
import { historyFilesAmong, type PastTree, type PastTrees } from '@vivarium/observe';
import { refuse } from '../../base/faults.ts';
import { historyOf } from '../../source/files/member-files.ts';
import type { BackupStore } from '../../storage/backups/backup-store.ts';

/**
 * Returns the tree of a backup, as seen below the chroot of the connection that made it.
 * @throws NOT_FOUND, BACKUP_UNREADABLE
 */
export async function backupTree(
  trees: PastTrees,
  store: Pick<BackupStore, 'fetch'>,
  id: string,
): Promise<PastTree> {
  const moment = backupMoment(id);
  const tree = await trees.stored(moment, async () => {
    const { manifest, snapshot, release } = await store.fetch(id);
    const { atMs, isExact, source, ensemble } = manifest;
    const files = historyFilesAmong(dirname(snapshot), [basename(snapshot)]);
    const state = await historyOf(files).lastState().finally(release);
    const origin = { moment, isExact, knowsKinds: source !== 'walk' };
    return state && { state, timeMs: atMs, root: ensemble.chroot || '/', origin };
  });
  if (tree === null) throw refuse('BACKUP_UNREADABLE');
  return tree;
}
