import { walk } from '@vivarium/client';
import type { StoredZnode } from '@vivarium/host';
import { parentOf } from '@vivarium/jute';
import { type DataRead, type TreeReader, valueBytes } from '../../tree/tree-reader.ts';

/** The persistent znodes of a copy, by what has become of them in a serving tree. */
export type Fates = Record<'same' | 'superseded' | 'missing' | 'different' | 'unreadable', string[]>;

/** A stored znode against the one that is served at its path. */
interface Match {
  readonly fate: keyof Fates;
  /** Whether that very znode has ceased to exist, even if another one has its path. */
  readonly isGone: boolean;
  /** Number of its children that were deleted after the copy. */
  readonly deletes: number;
}

const OF_SERVER = /^\/zookeeper(\/|$)/;

/**
 * Finds the writes of a copy that a serving tree lacks. Clients may have written since, so a znode counts as superseded
 * if it has a later version, or if its parent has counted enough deletes for all its children that are gone. That is
 * no proof if the copy is from another side of a split. With `isExact`, nothing counts as superseded.
 */
export async function fatesOf(
  stored: ReadonlyMap<string, StoredZnode>,
  served: TreeReader,
  isExact = false,
): Promise<Fates> {
  const paths = [...stored.keys()].filter((path) => !OF_SERVER.test(path)).sort();
  const matches = new Map<string, Match>();
  const visit = async (path: string) => {
    const read = await served.data(path);
    matches.set(path, matchOf(stored.get(path) as StoredZnode, read, isExact));
    return { found: null, next: [], bytes: typeof read === 'string' ? 0 : read.stat.dataLength };
  };
  const readAll = async (some: readonly string[]): Promise<void> => {
    for await (const _ of walk(some, visit, { sizeOf: (path) => valueBytes(served, path) }));
  };
  await readAll(paths);
  const goneBelow = new Map<string, number>();
  for (const [path, { isGone }] of matches)
    if (isGone && path !== '/') goneBelow.set(parentOf(path), (goneBelow.get(parentOf(path)) ?? 0) + 1);
  // A child may have been deleted after its parent was read.
  await readAll([...goneBelow.keys()].filter((path) => matches.has(path)));

  const fates: Fates = { same: [], superseded: [], missing: [], different: [], unreadable: [] };
  const deleted = new Set<string>();
  for (const path of paths) {
    const { fate, isGone } = matches.get(path) as Match;
    const parent = path === '/' ? '' : parentOf(path);
    const isCounted = (matches.get(parent)?.deletes ?? 0) >= (goneBelow.get(parent) ?? 1);
    if (isGone && (isCounted || deleted.has(parent))) deleted.add(path);
    if (stored.get(path)?.isEphemeral === false) fates[deleted.has(path) ? 'superseded' : fate].push(path);
  }
  return fates;
}

function matchOf(stored: StoredZnode, read: DataRead | 'NONODE' | 'NOAUTH', isExact: boolean): Match {
  if (read === 'NONODE') return { fate: 'missing', isGone: true, deletes: 0 };
  if (read === 'NOAUTH') return { fate: 'unreadable', isGone: false, deletes: 0 };
  const { ctime, mtime, version, cversion, numChildren } = read.stat;
  const isGone = ctime !== stored.ctime;
  const isSame = Buffer.compare(read.data ?? new Uint8Array(), stored.data ?? new Uint8Array()) === 0;
  const isLater = !isExact && !isGone && version > stored.version && mtime >= stored.mtime;
  const deletes = isGone || isExact ? 0 : (cversion - numChildren) / 2 - stored.deletes;
  return { fate: isSame ? 'same' : isLater ? 'superseded' : 'different', isGone, deletes };
}
