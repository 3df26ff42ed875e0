import { walk } from '@vivarium/client';
import { counterBoundsOf } from '@vivarium/contract';
import type { StoredZnode } from '@vivarium/host';
import { joinPath, parentOf } from '@vivarium/jute';
import { isKeeperTop } from '../../tree/client-tree.ts';
import { isSession } from '../../tree/node-kind.ts';
import {
  type DataRead,
  namesOf,
  orNull,
  type Refusal,
  type TreeReader,
  valueBytes,
} from '../../tree/tree-reader.ts';
import { compareMetadata, type MetadataOutcome } from './acls-and-counters.ts';

/**
 * The persistent znodes of a copy, by what has become of them in a serving tree.
 *
 * - `changed`: it has a later data or ACL version, or its parent has counted enough deletes for all children that are
 *   gone. A client may have done that, but two trees cannot prove it: unrelated writes can hide a lost one.
 * - `undeleted`: it is served and older than the copy, which lacks it and has counted deletes there.
 * - `acl`, `counter`, `unchecked`: see `compareMetadata`. Such a znode can be in several lists.
 */
export type ZnodesByOutcome = Record<
  'same' | 'changed' | 'missing' | 'different' | 'undeleted' | 'unreadable' | MetadataOutcome,
  string[]
>;

/** `unproven` if clients may have caused all differences, or if an ACL or a counter could not be checked. */
export type ComparisonOutcome = 'complete' | 'unproven' | 'incomplete';

type StoredZnodes = ReadonlyMap<string, StoredZnode>;

/** A stored znode against the one that is served at its path. */
interface Match {
  readonly fate: keyof ZnodesByOutcome;
  /** Whether that very znode has ceased to exist, even if another one has its path. */
  readonly isGone: boolean;
  /** Number of its children that were deleted after the copy. */
  readonly deletes: number;
}

const OF_SERVER = /^\/zookeeper(\/|$)/;

/** Finds the writes of a copy that a serving tree lacks. `isExact` says that no client has written since. */
export async function outcomesOf(
  stored: StoredZnodes,
  served: TreeReader,
  isExact = false,
): Promise<ZnodesByOutcome> {
  const paths = [...stored.keys()].filter((path) => !OF_SERVER.test(path)).sort();
  const matches = new Map<string, Match>();
  const metadata = new Map<string, MetadataOutcome[]>();
  const visit = async (path: string) => {
    const znode = stored.get(path) as StoredZnode;
    const [read, aclRead] = await Promise.all([served.data(path), served.acl(path)]);
    matches.set(path, matchOf(znode, read, isExact));
    if (typeof read !== 'string') {
      // The ACL comes with its own version, because a client may set it between the two reads.
      const { acl, stat = read.stat } = orNull(aclRead) ?? {};
      const { ctime, aversion } = stat;
      const counter = counterBoundsOf(read.stat);
      metadata.set(path, compareMetadata(znode, { ctime, aversion, acl, counter }, isExact));
    }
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

  const undeleted = await undeletedBelow(
    paths.filter((path) => stored.get(path)?.deletes !== 0 && !matches.get(path)?.isGone),
    stored,
    served,
  );
  const outcomes: ZnodesByOutcome = { ...noOutcomes(), undeleted };
  const deleted = new Set<string>();
  for (const path of paths) {
    const { fate, isGone } = matches.get(path) as Match;
    const parent = path === '/' ? '' : parentOf(path);
    const isCounted = (matches.get(parent)?.deletes ?? 0) >= (goneBelow.get(parent) ?? 1);
    if (isGone && (isCounted || deleted.has(parent))) deleted.add(path);
    if (stored.get(path)?.isEphemeral !== false) continue;
    if (deleted.has(path)) outcomes.changed.push(path);
    else addZnode(outcomes, path, fate, metadata.get(path));
  }
  return outcomes;
}

/** Finds the writes of a copy that another stored tree lacks. Only a later ACL counts as `changed`. */
export function outcomesBetween(stored: StoredZnodes, other: StoredZnodes, isExact = false): ZnodesByOutcome {
  const outcomes = noOutcomes();
  for (const path of [...new Set([...stored.keys(), ...other.keys()])].sort()) {
    const [own, znode] = [stored.get(path), other.get(path)];
    if (OF_SERVER.test(path) || (own ?? znode)?.isEphemeral) continue;
    if (znode === undefined) outcomes.missing.push(path);
    else if (own !== undefined) {
      const counter = znode.counter === undefined ? undefined : { least: znode.counter, most: znode.counter };
      const metadata = compareMetadata(own, { ...znode, acl: znode.acl, counter }, isExact);
      addZnode(outcomes, path, hasSameData(own, znode) ? 'same' : 'different', metadata);
    } else if (path !== '/' && stored.get(parentOf(path))?.deletes) outcomes.undeleted.push(path);
  }
  return outcomes;
}

function noOutcomes(): ZnodesByOutcome {
  return {
    same: [],
    changed: [],
    missing: [],
    different: [],
    undeleted: [],
    unreadable: [],
    acl: [],
    counter: [],
    unchecked: [],
  };
}

/** Lists a znode under each of its outcomes. It counts as `same` only if it has no other. */
function addZnode(
  outcomes: ZnodesByOutcome,
  path: string,
  fate: Match['fate'],
  metadata: readonly MetadataOutcome[] = [],
): void {
  if (fate !== 'same' || metadata.length === 0) outcomes[fate].push(path);
  for (const outcome of metadata) if (outcome !== fate) outcomes[outcome].push(path);
}

export function outcomeOf({
  changed,
  missing,
  different,
  acl,
  counter,
  undeleted,
  unreadable,
  unchecked,
}: ZnodesByOutcome): ComparisonOutcome {
  if ([missing, different, acl, counter, undeleted, unreadable].some(({ length }) => length > 0))
    return 'incomplete';
  return changed.length + unchecked.length > 0 ? 'unproven' : 'complete';
}

async function undeletedBelow(
  parents: readonly string[],
  stored: StoredZnodes,
  served: TreeReader,
): Promise<string[]> {
  const undeleted: string[] = [];
  const visit = async (path: string) => {
    if (stored.has(path)) {
      const children = (orNull(await namesOf(served, path)) ?? []).map((name) => joinPath(path, name));
      return { found: null, next: children.filter((each) => !stored.has(each) && !OF_SERVER.test(each)) };
    }
    const stat = orNull(await served.stat(path));
    const { pzxid } = stored.get(parentOf(path)) as StoredZnode;
    const isPersistent = stat !== null && !isSession(stat.ephemeralOwner) && !isKeeperTop(path, stat);
    if (isPersistent && stat.czxid < pzxid) undeleted.push(path);
    return { found: null, next: [] };
  };
  for await (const _ of walk(parents, visit));
  return undeleted.sort();
}

function matchOf(stored: StoredZnode, read: DataRead | Refusal, isExact: boolean): Match {
  if (read === 'NONODE') return { fate: 'missing', isGone: true, deletes: 0 };
  if (read === 'NOAUTH') return { fate: 'unreadable', isGone: false, deletes: 0 };
  const { ctime, mtime, version, cversion, numChildren } = read.stat;
  const isGone = ctime !== stored.ctime;
  const isSame = hasSameData(read, stored);
  const isLater = !isExact && !isGone && version > stored.version && mtime >= stored.mtime;
  const deletes = isGone || isExact ? 0 : (cversion - numChildren) / 2 - stored.deletes;
  return { fate: isSame ? 'same' : isLater ? 'changed' : 'different', isGone, deletes };
}

function hasSameData(a: Pick<StoredZnode, 'data'>, b: Pick<StoredZnode, 'data'>): boolean {
  return Buffer.compare(a.data ?? new Uint8Array(), b.data ?? new Uint8Array()) === 0;
}
