import type { OutlinePart } from '@vivarium/contract';

/** Size of a subtree. */
export type PartSize = Omit<OutlinePart, 'writes'>;

/** Provides the sizes of subtrees. Implementations must limit how many requests they send to the ensemble. */
export interface TreeSource {
  /** Returns the size of the subtree at `path`; null if the node does not exist. */
  size(path: string): Promise<PartSize | null>;
  /** Returns the paths of the children with the largest subtrees, largest first. */
  largestBelow(path: string, most: number): Promise<readonly string[]>;
}
