import type { SubtreeCounts } from '@vivarium/observe';
import type { PartSize, TreeSource } from './tree-source.ts';

/** Reads subtree sizes from the local copy of the tree, which puts no load on the ensemble. */
export function countedSource(counts: SubtreeCounts): TreeSource {
  return {
    async size(path): Promise<PartSize | null> {
      const count = counts.of(path);
      if (count === null) return null;
      const { nodes, dataBytes, ephemerals, children, isClosed } = count;
      return { path, znodes: nodes, bytes: dataBytes, ephemerals, children, isClosed };
    },
    largestBelow: async (path, most) => counts.largestBelow(path, most),
  };
}
