import type { TreeSample } from './tree-sample.ts';

/**
 * Reads one of many similar subtrees, such as a topic. Declare it once, as a constant: its results are kept for each
 * path until a znode that it has read changes.
 */
export interface PartReader<T> {
  /** Must read nothing outside `path`. */
  read(path: string, tree: TreeSample): Promise<T>;
  /**
   * Frequent changes that may be collected for some seconds, such as a queue's entries. It is matched against the path
   * relative to the subtree, which is `''` for its top and `/state.json` for a child.
   */
  readonly agedBy?: RegExp;
}

/**
 * The tree from which an application's model is computed. On a running ensemble every result is kept until its znode
 * changes, so a model costs reads only for what has changed. Read the few znodes that decide first, then the parts.
 */
export interface ModelTree extends TreeSample {
  /** Returns the result for each path, in order; null for those that are not read yet. */
  parts<T extends object>(reader: PartReader<T>, paths: readonly string[]): Promise<(T | null)[]>;
}
