/** The application that a znode belongs to, or may belong to. */
export interface OwningApplication {
  /** Product name, such as `HBase`; null if the znodes that would tell could not all be read. */
  readonly name: string | null;
  /** False if the znode only may belong to an application. */
  readonly isKnown: boolean;
  /** The znode at which the application was recognised, or at which recognition was incomplete. */
  readonly root: string;
}

/** Says which application znodes belong to. A result of null means that recognition was complete and found none. */
export interface OwnerLookup {
  of(path: string): Promise<OwningApplication | null>;
  /** Like `of`, but also examines the znode itself, which may be the root of an application. */
  within(path: string): Promise<OwningApplication | null>;
  /** Returns the application's own command that removes a znode; null unless the znode is visibly out of use. */
  commandFor(path: string): Promise<string | null>;
}
