/** The znodes of an application that is described instead of recognised. All paths lie at or below `root`. */
export interface Declaration {
  readonly name: string;
  readonly root: string;
  /** The ephemeral znode that its leader holds. */
  readonly leader: string | null;
  /** The znode whose lowest sequential child leads. */
  readonly election: string | null;
  readonly members: { readonly path: string; readonly atLeast: number } | null;
  readonly queues: readonly { readonly path: string; readonly limit: number }[];
}
