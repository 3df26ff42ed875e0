import type { Stat } from '@vivarium/jute';

/** When a holder acquired a lock or a leadership. With `atLeast`, it was between its ctime and `sinceMs`. */
export interface HoldStart {
  readonly sinceMs: number;
  readonly kind: 'seen' | 'atLeast';
}

interface HolderFacts {
  /** The holder's sequence number, its position in the line, and the stat of its znode. */
  readonly number: number;
  readonly position: number;
  readonly stat: Stat;
}

/**
 * Narrows the observed start of a hold with the parent's stat. A participant acquires the lock when it is created, or
 * when one ahead of it is deleted.
 *
 * @param parent null if the stat is outdated, so that it proves nothing
 * @param siblings the stats of the participants that were read, including the holder
 */
export function holdStartOf(
  observed: HoldStart,
  { number, position, stat }: HolderFacts,
  parent: Stat | null,
  siblings: readonly Stat[],
): HoldStart {
  // `cversion` counts creates and deletes of children, and a sequence number counts the earlier creates.
  const hadNoPredecessor = (parent !== null && parent.cversion === parent.numChildren) || number === position;
  // If the last change of the children created a participant, nothing has been deleted since.
  const lastCreated = siblings.find(({ czxid }) => czxid === parent?.pzxid);
  if (hadNoPredecessor || lastCreated?.czxid === stat.czxid) return { sinceMs: stat.ctime, kind: 'seen' };
  const latestMs = Math.min(observed.sinceMs, lastCreated?.ctime ?? Number.POSITIVE_INFINITY);
  return { sinceMs: Math.max(latestMs, stat.ctime), kind: observed.kind };
}
