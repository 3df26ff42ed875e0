/** A problem in the znode tree, such as a growing queue. The Overview page shows it in its drawing of the tree. */
export interface TreeProblem {
  readonly path: string;
  /** Id of the application that it is about. */
  readonly application?: string | undefined;
  readonly level: 'now' | 'soon';
  /** Short description of the problem, shown in the label of the application (such as Kafka) that uses `path`. */
  readonly text: string;
}

interface SubtreeState {
  readonly trouble: TreeProblem | null;
  /** Set if an application was recognized in the subtree. */
  readonly ids?: readonly string[] | undefined;
}

/** Sorts subtrees: critical ones, those with a warning, recognized applications, and then the rest. */
export function worstFirst<T>(subtrees: readonly T[], getState: (subtree: T) => SubtreeState): T[] {
  const rank = (subtree: T): number => {
    const { trouble, ids } = getState(subtree);
    return [trouble?.level === 'now', trouble !== null, ids !== undefined, true].indexOf(true);
  };
  return subtrees.toSorted((a, b) => rank(a) - rank(b));
}
