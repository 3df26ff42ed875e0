import type { Change } from '@vivarium/contract';

const mergedWrites = new WeakMap<Change, number>();

/** Returns the number of writes that a znode's change stands for, which includes those that it has replaced. */
export const writesIn = (change: Change): number => mergedWrites.get(change) ?? 1;

/** Changes that wait for the next batch. If a change replaces an earlier one, only the newer is sent. */
export class ChangeBuffer {
  readonly #changes = new Map<string | number, Change>();
  #serial = 0;

  add(change: Change): void {
    const key = keyOf(change);
    if (key === null) {
      this.#serial += 1;
      this.#changes.set(this.#serial, change);
      return;
    }
    const replaced = change.kind === 'znode' && change.change === 'changed' && this.#changes.get(key);
    if (replaced) mergedWrites.set(change, writesIn(replaced) + 1);
    // Delete first, so that the new change goes to the end: it may depend on the changes queued before it.
    this.#changes.delete(key);
    this.#changes.set(key, change);
  }

  /**
   * Returns and removes all queued changes, oldest first. A change that replaced another is ordered by its own arrival.
   */
  drain(): readonly Change[] {
    if (this.#changes.size === 0) return [];
    const all = [...this.#changes.values()];
    this.#changes.clear();
    return all;
  }
}

/**
 * Returns a key that is equal for changes that replace each other; null for changes that must all be sent.
 */
function keyOf(change: Change): string | null {
  switch (change.kind) {
    case 'member':
      return `member ${change.member.id}`;
    case 'failover':
      return `failover ${change.failover.id}`;
    case 'event':
      return `event ${change.event.id}`;
    case 'job':
      return `job ${change.job.id}`;
    case 'recipe':
      return `recipe ${change.recipe.as} ${change.recipe.path}`;
    case 'listing':
      return `listing ${change.path}`;
    case 'znode':
      // Never merge creates or deletes; each one is sent.
      return change.change === 'created' || change.change === 'deleted'
        ? null
        : `${change.isCheck ? 'check' : change.change} ${change.path}`;
    case 'standing':
    case 'dataSources':
    case 'client':
    case 'guard':
    case 'health':
    case 'fileProblems':
    case 'outline':
    case 'notices':
    case 'demo':
    case 'scenario':
      return change.kind;
    default:
      return null;
  }
}
