import { inParallel } from '@vivarium/base';
import { type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { TreeDoubt } from '@vivarium/contract';
import { hex64, joinPath, type Stat } from '@vivarium/jute';
import { isTransient } from '../../base/faults.ts';
import type { TreeFingerprint } from './tree-facts-schema.ts';

const NODES_MAX = 1_000;
const IN_FLIGHT = 32;

type Fact = TreeFingerprint['nodes'][number];

/** `TreeFingerprint` that were just read from the ensemble, as opposed to stored ones. */
export interface TreeObservation extends TreeFingerprint {
  /**
   * Whether the member synced with its leader before the read. If not, an older `zxid` may only mean that the member is
   * lagging.
   */
  readonly isSynced: boolean;
}

/**
 * Result of comparing a znode tree with `TreeFingerprint` (top-level znodes and latest zxid) that were recorded earlier.
 * - `same`: recorded znodes still exist, and nothing contradicts the record.
 * - `rewound`: recorded znodes still exist, but the zxids contradict the record, as after restoring a backup.
 * - `other`: the tree cannot have developed from the recorded one.
 * - `unknown`: there is no evidence either way.
 */
export type TreeMatch = 'same' | 'rewound' | 'other' | 'unknown';

/**
 * Reads the facts that identify the znode tree (see `treeFacts`).
 * @throws ZooKeeperError if there is no connection
 */
export async function readTreeFacts(client: ZooKeeper, root: string): Promise<TreeObservation> {
  // A member without a quorum cannot sync. Read its tree anyway.
  const isSynced = await client.sync('/').then(
    () => true,
    (error: unknown) => {
      if (error instanceof ZooKeeperError && error.codeName === 'CONNECTIONLOSS') throw error;
      return false;
    },
  );
  const top = await readable(client.exists('/'), null);
  const zxid = hex64(client.lastZxid);
  const children = (await readable(client.getChildren('/'), null))?.children ?? null;
  const names = [...(children ?? [])].sort().slice(0, NODES_MAX);
  const stats = await inParallel(names, IN_FLIGHT, (name) => readable(client.exists(`/${name}`), null));
  const nodes = names.flatMap((name, index) => factOf(joinPath(root, name), stats[index]));
  if (root !== '/') nodes.unshift(...factOf(root, top));
  const config = await readable(client.getConfig(), null);
  const text = Buffer.from(config?.data ?? []).toString('utf8');
  return {
    root,
    zxid,
    nodes,
    isComplete: children !== null && children.length <= NODES_MAX && !stats.includes(null),
    servers: text
      .split('\n')
      .filter((line) => line.startsWith('server.'))
      .sort(),
    isSynced,
  };
}

/** Whether the tree of a client without a chroot has one of the first znodes of a fingerprint. @throws ZooKeeperError */
export async function hasZnodeOf(client: ZooKeeper, { nodes }: TreeFingerprint): Promise<boolean> {
  const isThere = async ({ path, czxid, ctimeMs }: Fact): Promise<boolean> => {
    const [current] = factOf(path, await readable(client.exists(path), null));
    return current?.czxid === czxid && current.ctimeMs === ctimeMs;
  };
  return (await Promise.all(nodes.slice(0, IN_FLIGHT).map(isThere))).includes(true);
}

/** Checks whether the tree `current` can have developed from the tree `earlier`. */
export function compareTrees(earlier: TreeFingerprint, current: TreeObservation): TreeMatch {
  const earlierByPath = new Map(earlier.nodes.map((node) => [node.path, node]));
  const knownZxid = BigInt(earlier.zxid);
  const knowsAll = earlier.isComplete && earlier.root === current.root;
  let isFound = false;
  let isMisfit = current.isSynced && BigInt(current.zxid) < knownZxid;
  for (const { path, czxid, ctimeMs } of current.nodes) {
    const before = earlierByPath.get(path);
    if (before?.czxid === czxid && before.ctimeMs === ctimeMs) isFound = true;
    // A znode with czxid <= `knownZxid` existed when `earlier` was recorded. It is a mismatch if `earlier` lacks it.
    else if (BigInt(czxid) <= knownZxid && (before !== undefined || knowsAll)) isMisfit = true;
  }
  if (isFound) return isMisfit ? 'rewound' : 'same';
  return isMisfit ? 'other' : 'unknown';
}

/**
 * Checks whether `current` is still the tree that `earlier` describes, and returns null if it is. Returns the mismatch and
 * an example znode if the tree was replaced or rolled back, or if all znodes in `earlier` are gone.
 */
export function treeMismatchOf(earlier: TreeFingerprint, current: TreeObservation): TreeDoubt | null {
  const fit = compareTrees(earlier, current);
  const isAllGone = fit === 'unknown' && current.isComplete && earlier.nodes.length > 0;
  if (fit === 'same' || (fit === 'unknown' && !isAllGone)) return null;
  const nodesByPath = new Map(current.nodes.map((node) => [node.path, node]));
  const changed = earlier.nodes.find(({ path, czxid, ctimeMs }) => {
    const node = nodesByPath.get(path);
    return node?.czxid !== czxid || node.ctimeMs !== ctimeMs;
  });
  const path = changed?.path;
  const markOf = (zxid: string, node: Fact | undefined): TreeDoubt['found'] => ({
    zxid,
    node: node === undefined ? null : { path: node.path, czxid: node.czxid, ctimeMs: node.ctimeMs },
  });
  return {
    expected: markOf(earlier.zxid, changed),
    found: markOf(current.zxid, path === undefined ? undefined : nodesByPath.get(path)),
  };
}

/**
 * Returns a one-item list with the values that identify a znode: its path, creation zxid and creation time. The list is
 * empty for a missing znode, and for ZooKeeper's built-in znodes, which have no creation zxid or time.
 */
function factOf(path: string, stat: Stat | null | undefined): Fact[] {
  if (stat === null || stat === undefined || stat.czxid === 0) return [];
  return [{ path, czxid: hex64(stat.czxid), ctimeMs: stat.ctime }];
}

/** Awaits a read; returns `otherwise` on a permanent ZooKeeper error, such as NOAUTH or NONODE. */
async function readable<T>(read: Promise<T>, otherwise: T | null): Promise<T | null> {
  try {
    return await read;
  } catch (error) {
    if (error instanceof ZooKeeperError && !isTransient(error)) return otherwise;
    throw error;
  }
}
