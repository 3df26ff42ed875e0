/** A problem in the znode tree, such as a growing queue. The Overview page shows it in its drawing of the tree. */
export interface TreeProblem {
  readonly path: string;
  /** Id of the application that it is about. */
  readonly application?: string | undefined;
  readonly tone: 'bad' | 'warn';
  /** Short description of the problem, shown in the label of the application (such as Kafka) that uses `path`. */
  readonly text: string;
}
