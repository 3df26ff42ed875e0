import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';

// A write whose reply was lost may have been applied, or may still be. Its undo step is kept whatever a member says
// later, which is safe because a step applies only to the state that its write produces.

/** Whether a write may have been applied although it ended with this error. */
export function mayHaveBeenApplied(error: unknown): boolean {
  return error instanceof ZooKeeperError && error.outcomeUnknown;
}

/**
 * Reads what became of a write whose reply was lost. The session may have moved to a member that is behind, so this
 * syncs first. Even then, a missing result proves nothing: a leader answers a sync before its open proposals commit.
 */
export async function afterLostReply<T>(client: ZooKeeper, read: () => Promise<T>): Promise<T> {
  await client.sync('/');
  return read();
}
