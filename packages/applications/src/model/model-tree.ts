import type { TreeSample } from './tree-sample.ts';

/**
 * Reads one of many similar subtrees, such as a topic. Declare it once, as a constant: its results are kept for each
 * path until the subtree changes. The patterns are matched against the path of a changed znode relative to the subtree,
 * which is `''` for its top and `/state.json` for a child.
 */
export interface PartReader<T> {
  /** Must read nothing outside `path`. No budget ends in the middle of it. */
  read(path: string, tree: TreeSample): Promise<T>;
  /** Changes that make the result wrong, so that it is dropped at once. Default: all. */
  readonly decidedBy?: RegExp;
  /** Frequent changes that only age the result, such as a queue's entries. It is read again as the budget allows. */
  readonly agedBy?: RegExp;
}

/**
 * The tree from which an application's model is computed. On a running ensemble every result is kept until its znode
 * changes, so a model costs reads only for what has changed. Read the few znodes that decide first, then the parts.
 */
export interface ModelTree extends TreeSample {
  /** Returns the result for each path, in order; null where the budget has not allowed to read it yet. */
  parts<T extends object>(reader: PartReader<T>, paths: readonly string[]): Promise<(T | null)[]>;
}
