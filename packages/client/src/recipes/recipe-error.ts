/** The session has ended, and with it all its locks, leaderships and memberships. Open a new client. */
export class SessionLostError extends Error {
  override readonly name = 'SessionLostError';
  override readonly cause: 'expired' | 'auth-failed' | 'closed';

  constructor(cause: 'expired' | 'auth-failed' | 'closed') {
    super(
      `The session has ended (${cause}), and its ephemeral znodes are gone. Open a new client and join again.`,
    );
    this.cause = cause;
  }
}

/** The session is alive, but somebody deleted the node that this client used for the recipe. */
export class PlaceLostError extends Error {
  override readonly name = 'PlaceLostError';
  /** Path of the deleted node. */
  readonly path: string;

  constructor(path: string) {
    super(`${path} was deleted by another client, so its place in line is lost. Join again.`);
    this.path = path;
  }
}

/** The operation did not finish within `deadlineMs`. It leaves nothing behind in the tree. */
export class RecipeDeadlineError extends Error {
  override readonly name = 'RecipeDeadlineError';
  readonly deadlineMs: number;

  constructor(deadlineMs: number) {
    super(`The operation did not finish within ${deadlineMs} ms.`);
    this.deadlineMs = deadlineMs;
  }
}
