import { basename, dirname } from 'node:path';
import { setImmediate as yieldTurn } from 'node:timers/promises';
import { type BackupStore, historyOf, unreadWithin } from '@vivarium/backups';
import { backupMoment } from '@vivarium/contract';
import { TreeBuilder } from '@vivarium/host';
import { movedPath } from '@vivarium/jute';
import { historyFilesAmong, type PastTree, type PastTrees } from '@vivarium/observe';
import { apiError } from '../../base/faults.ts';

const SLICE_NODES = 5_000;

/**
 * Returns the tree of a backup, as seen below the chroot of the connection that made it.
 * @throws NOT_FOUND, BACKUP_DAMAGED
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
    if (state === null) return null;
    const lacksZnodes = (path: string): boolean => {
      const unread = unreadWithin(manifest, movedPath(path, '/', ensemble.chroot || '/'), state.tree);
      return unread.count > 0 && unread.lacks !== 'acl';
    };
    const origin = { moment, isExact, knowsKinds: source !== 'walk', lacksZnodes };
    const tree = ensemble.chroot === '' ? state.tree : await treeBelow(state.tree, ensemble.chroot);
    return { state: { ...state, tree }, timeMs: atMs, origin };
  });
  if (tree === null) throw apiError('BACKUP_DAMAGED', { about: id });
  return tree;
}

/** Returns a tree as a client with the chroot `root` sees it. @throws NONODE */
async function treeBelow(whole: PastTree['tree'], root: string): Promise<PastTree['tree']> {
  const top = whole.find(root);
  if (top < 0) throw apiError('NONODE');
  const builder = new TreeBuilder();
  let count = 0;
  for (const node of whole.subtree(top)) {
    const stored = { cversion: whole.storedCversion(node), ephemeralOwner: whole.ephemeralOwner(node) };
    const path = whole.path(node).slice(root.length) || '/';
    builder.add(path, whole.dataView(node), whole.acl(node), { ...whole.stat(node), ...stored });
    if (++count % SLICE_NODES === 0) await yieldTurn();
  }
  return builder.tree;
}
