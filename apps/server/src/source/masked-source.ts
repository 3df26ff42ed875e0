import { type MaskPredicate, maskedTree } from '../tree/masked-tree.ts';
import type { Source } from './source.ts';

/** Returns the source as people may see it: each of its tree readers withholds masked values. */
export function maskedSource<S extends Source>(source: S, isMasked: MaskPredicate): S {
  const { tree, znodes, writer } = source;
  return {
    ...source,
    tree: maskedTree(tree, isMasked),
    znodes: znodes.masked(isMasked),
    ...(writer && { writer: { ...writer, tree: maskedTree(writer.tree, isMasked) } }),
  };
}
