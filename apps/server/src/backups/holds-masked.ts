import type { PastTree } from '@vivarium/observe';
import type { MaskPredicate } from '../tree/masked-tree.ts';

/** Whether a stored tree has a masked value that is not empty. */
export async function holdsMasked({ reader }: PastTree, isMasked: MaskPredicate): Promise<boolean> {
  for await (const chunk of reader.walk('/', false))
    if (chunk.some(({ path, stat }) => stat.dataLength > 0 && isMasked(path))) return true;
  return false;
}
