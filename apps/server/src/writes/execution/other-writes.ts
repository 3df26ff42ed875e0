import type { ZooKeeper } from '@vivarium/client';

/**
 * Detects writes that are not a job's own deletes. Every transaction takes one zxid, so if the newest zxid has risen by
 * exactly the number of those deletes, nothing else has changed, not even an ACL. Anything uncertain, such as a lost
 * reply or a new epoch, counts as another write.
 */
export class OtherWrites {
  #ownTransactions = 0;

  /** Counts a successful delete, or a successful multi of deletes. */
  countOwn(): void {
    this.#ownTransactions += 1;
  }

  /** Returns a number that rises with every other write. Call it after a `sync`, while no delete is in flight. */
  markOf({ lastZxid }: ZooKeeper): number {
    return lastZxid - this.#ownTransactions;
  }
}
