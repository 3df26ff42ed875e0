/** The stat fields from which a parent's sequence counter can be derived. */
export interface Counted {
  readonly cversion: number;
  readonly numChildren: number;
  readonly isKeeper?: true;
}

interface CounterBounds {
  readonly least: number;
  readonly most: number;
}

/**
 * Returns the bounds of a znode's sequence counter: the number of children ever created, which its next sequential
 * child gets.
 *
 * ZooKeeper shows twice this number, less the existing children, as the 32-bit `cversion` (Apache's DataNode), so both
 * bounds are equal. ClickHouse Keeper does not show its counter. Its `cversion` counts each create, delete and data
 * change of a child (KeeperStorageImpl.cpp), and starts at the counter in a tree that was converted from ZooKeeper
 * (ZooKeeperDataReader.cpp).
 */
export function counterBoundsOf({ cversion, numChildren, isKeeper }: Counted): CounterBounds {
  if (isKeeper === true) {
    const most = cversion >>> 0;
    return { least: Math.min(most, Math.max(numChildren, 1)), most };
  }
  const exact = (cversion + numChildren) >>> 1;
  return { least: exact, most: exact };
}
