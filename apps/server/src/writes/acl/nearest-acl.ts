import type { AclView } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import { missingParents } from '../../tree/missing-parents.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';

/** Returns a znode or, if it does not exist, its nearest ancestor that does. `acl` is null if it cannot be read. */
export async function nearestAcl(
  tree: TreeReader,
  path: string,
): Promise<{ readonly path: string; readonly acl: readonly AclView[] | null }> {
  const read = await tree.acl(path);
  if (read !== 'NONODE' || path === '/') return { path, acl: typeof read === 'string' ? null : read.acl };
  const [top = path] = await missingParents(path, async (each) => (await tree.stat(each)) === 'NONODE');
  return nearestAcl(tree, parentOf(top));
}
