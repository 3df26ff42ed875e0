import { bulkReader, namesOf, type TreeReader } from './tree-reader.ts';

/** Whether the value of the znode at `path` is masked. Ask at each read: the answer changes with the configuration. */
export type MaskPredicate = (path: string) => boolean;

export const MASKS_NOTHING: MaskPredicate = () => false;

/** Returns the harmless part of a masked value; null if all of it is withheld. */
export type Redactor = (path: string, data: Uint8Array) => Uint8Array | null;

/** Returns a reader that withholds the data of masked znodes. Their names, stats and ACLs stay readable. */
export function maskedTree(tree: TreeReader, isMasked: MaskPredicate, redact?: Redactor): TreeReader {
  return {
    stat: (path) => tree.stat(path),
    async data(path) {
      const read = await tree.data(path);
      if (typeof read === 'string' || !isMasked(path)) return read;
      const data = read.data ? (redact?.(path, read.data) ?? null) : null;
      return data === null ? { data, stat: read.stat, isMasked: true } : { data, stat: read.stat };
    },
    children: (path) => tree.children(path),
    acl: (path) => tree.acl(path),
    names: (path) => namesOf(tree, path),
    bulk: (options) => maskedTree(bulkReader(tree, options), isMasked, redact),
  };
}
