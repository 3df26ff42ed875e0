import { bulkReader, namesOf, type TreeReader } from './tree-reader.ts';

/** Whether the value of the znode at `path` is masked. Ask at each read: the answer changes with the configuration. */
export type MaskPredicate = (path: string) => boolean;

export const MASKS_NOTHING: MaskPredicate = () => false;

/** Returns a reader that withholds the data of masked znodes. Their names, stats and ACLs stay readable. */
export function maskedTree(tree: TreeReader, isMasked: MaskPredicate): TreeReader {
  return {
    stat: (path) => tree.stat(path),
    async data(path) {
      const read = await tree.data(path);
      return typeof read === 'string' || !isMasked(path)
        ? read
        : { data: null, stat: read.stat, isMasked: true };
    },
    children: (path) => tree.children(path),
    acl: (path) => tree.acl(path),
    names: (path) => namesOf(tree, path),
    bulk: (options) => maskedTree(bulkReader(tree, options), isMasked),
  };
}
