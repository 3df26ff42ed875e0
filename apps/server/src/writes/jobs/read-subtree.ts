import { sequenceCounterOf } from '@vivarium/base';
import { OPEN_ACL, type Visit, type WalkOptions, walk, type ZooKeeper } from '@vivarium/client';
import { type AclView, JOB_NODES_MAX } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { joinPath, NO_SESSION, sortByName, ZERO_ZXID } from '@vivarium/jute';
import { apiError } from '../../base/faults.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { type KindSource, kindIn, type NodeKind } from '../../tree/node-kind.ts';
import type { Replica, ReplicaNode, ReplicaSource } from '../../tree/replica.ts';
import { type SeenAcl, type SeenValue, seenAcl, seenValue } from '../../tree/seen.ts';
import {
  bulkReader,
  namesOf,
  orNull,
  type Refusal,
  type TreeReader,
  valueBytes,
} from '../../tree/tree-reader.ts';
import { isOpenAcl } from '../acl/acl-rules.ts';
import { withoutMark } from '../acl/unfinished-mark.ts';
import type { Job } from './job.ts';
import type { SourceNode } from './sequence-counters.ts';

/** Number of children from which a list gets a request of its own, because it may be long. */
const LISTED_ALONE_FROM = 1_000;
/**
 * Longest wait for the local replica to catch up, ms. After that the job reads from the ensemble, which is slower
 * for many znodes.
 */
const CATCH_UP_MS = 10_000;

const UNREAD = { is: 'unread', entries: null } as const;
const DENIED = { is: 'denied', entries: null } as const;

/** Stands in for a stat that the server refuses. */
export const NO_STAT: Stat = {
  czxid: ZERO_ZXID,
  mzxid: ZERO_ZXID,
  pzxid: ZERO_ZXID,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: NO_SESSION,
  dataLength: 0,
  numChildren: 0,
};

export interface SubtreeNode {
  readonly path: string;
  readonly stat: Stat;
  /** False if the stat was not wanted, or was refused, as ZooKeeper does since 3.9.2. All its fields are 0 then. */
  readonly hasStat: boolean;
  readonly made: NodeKind;
  readonly value: SeenValue;
  /** The node's ACL. Omits the entry that a job adds temporarily while it creates children (see `UnfinishedMark`). */
  readonly acl: SeenAcl;
  /** Error code if part of the node, such as its data or ACL, could not be read. */
  readonly fault: string | null;
  /** With `WalkWants.aclFirst`: the ACL as the server sent it, if it belongs to `stat`. */
  readonly storedAcl?: readonly AclView[] | undefined;
}

export interface WalkWants {
  /** False if no values are wanted. Otherwise it says which of them are masked. */
  readonly data: MaskPredicate | false;
  readonly acl: boolean;
  /** Chooses the znodes whose stat is needed, if neither data nor ACLs are. Names alone are read fastest. Default: all. */
  readonly stat?: (path: string) => boolean;
  /** Asks for each ACL first. For a leaf with the open ACL, that one reply tells everything but the data. */
  readonly aclFirst?: boolean;
  /** Paths that are left out with everything below them. */
  readonly except?: readonly string[];
  /** Reads these subtrees below the top instead, without their ancestors. It cannot be combined with `mayUseReplica`. */
  readonly tops?: readonly string[];
  /** Further chooses which paths are read. Like `except`, it cannot be combined with `mayUseReplica`. */
  readonly only?: ((path: string) => boolean) | undefined;
  /**
   * Allows reading the nodes from the local copy of the tree, if that copy catches up with the ensemble in time. Set
   * this only if no write depends on the result.
   */
  readonly mayUseReplica?: boolean;
}

export const STATS_ONLY: WalkWants = { data: false, acl: false, mayUseReplica: true };

/** Returns the size of a znode's data; null if it is unknown. */
export function sizeOf({ stat, hasStat }: SubtreeNode): number | null {
  return hasStat ? stat.dataLength : null;
}

export function sourceNodeOf({ path, stat, made }: Pick<SubtreeNode, 'path' | 'stat' | 'made'>): SourceNode {
  return { path, kind: made.kind, hasChildren: stat.numChildren > 0, counter: sequenceCounterOf(stat) };
}

export interface Sources {
  /** Absent for a tree that never changes. */
  readonly client?: () => ZooKeeper;
  /** Reads from the ensemble itself, because writes depend on the results. */
  readonly tree: TreeReader;
  /** Returns the local replica of the tree. If it returns null, jobs read from `tree` instead. */
  readonly replica: ReplicaSource;
  readonly kindOf: KindSource;
}

/**
 * Returns a subtree in chunks, parents before children and siblings by name. Nodes that are deleted meanwhile are left
 * out; unreadable ones have a `fault`.
 *
 * @throws NONODE if `top` does not exist
 */
export async function* readSubtree(
  job: Job,
  sources: Sources,
  top: string,
  wants: WalkWants,
): AsyncGenerator<SubtreeNode[]> {
  const replica = wants.mayUseReplica === true ? await upToDate(job, sources, top) : null;
  if (replica !== null) {
    // The replica's own walk reads a whole chunk synchronously, without a promise for each of a million znodes.
    for await (const chunk of replica.walk(top, wants.data !== false, job.signal))
      yield chunk.map(fromReplica(replica, wants));
    return;
  }
  await syncWithLeader(job, sources);
  const reading = { kindOf: sources.kindOf, tree: bulkReader(sources.tree, job.reading()) };
  const visit: Visit<SubtreeNode> = async (path) => {
    const read = await readNode(reading, path, wants);
    if (read === null && path === top) throw apiError('NONODE');
    if (read === null) return null;
    const children = read.children.map((name) => joinPath(path, name));
    const isWanted = (child: string) =>
      wants.except?.includes(child) !== true && wants.only?.(child) !== false;
    return {
      found: read.node,
      next: children.filter(isWanted),
      bytes: wants.data ? read.node.stat.dataLength : undefined,
    };
  };
  const options: WalkOptions = {
    attempt: (round) => job.withRetry(round),
    sizeOf: wants.data ? (path) => valueBytes(reading.tree, path) : undefined,
  };
  for await (const { found, queued } of walk([...(wants.tops ?? [top])], visit, options)) {
    if (queued > JOB_NODES_MAX) throw apiError('TOO_MANY_NODES');
    yield found;
  }
}

/**
 * Calls `sync`, because the connected member may be behind. Afterwards, reads see every write that was acknowledged to
 * any client before the job started. If there is no quorum, the job waits and reports that it is waiting.
 */
export async function syncWithLeader(job: Job, { client }: Pick<Sources, 'client'>): Promise<void> {
  if (client !== undefined) await job.withRetry(() => client().sync('/'));
}

/**
 * Waits until the local replica has the last committed transaction, and returns the replica. Returns null if there is
 * no replica or the wait times out.
 */
export async function upToDate(job: Job, { client, replica }: Sources, top: string): Promise<Replica | null> {
  if (client === undefined || replica() === null) return replica();
  const newest = await job.withRetry(async () => {
    const session = client();
    await session.sync('/');
    const stat = await session.exists(top);
    return stat === null ? null : Math.max(stat.mzxid, stat.pzxid, session.lastZxid);
  });
  if (newest === null) throw apiError('NONODE');
  const source = replica();
  return source !== null && (await source.reaches(newest, CATCH_UP_MS)) ? source : null;
}

function fromReplica(replica: Replica, wants: WalkWants): (node: ReplicaNode) => SubtreeNode {
  return ({ path, stat, isReadable, data }) => {
    const made = kindIn(replica, path, stat);
    const value = isReadable ? seenValue(path, data ?? null, wants.data) : DENIED;
    return { path, stat, hasStat: true, made, value, acl: UNREAD, fault: isReadable ? null : 'NOAUTH' };
  };
}

/** Returns the current znode and the names of its children; null if it does not exist. */
export async function readNode(
  { tree, kindOf }: Pick<Sources, 'tree' | 'kindOf'>,
  path: string,
  wants: WalkWants,
): Promise<{ node: SubtreeNode; children: string[] } | null> {
  const first = wants.aclFirst === true ? orNull(await tree.acl(path)) : null;
  // ClickHouse Keeper does not count the children of its own znodes, whose czxid is 0.
  if (first !== null && first.stat.numChildren === 0 && first.stat.czxid > 0 && isOpenAcl(first.acl)) {
    const { stat } = first;
    const known = { path, stat, hasStat: true, made: await kindOf(path, stat), storedAcl: OPEN_ACL };
    return { node: { ...known, value: UNREAD, acl: UNREAD, fault: null }, children: [] };
  }
  const [own, acl] = wants.acl
    ? await Promise.all([readContent(tree, path, wants), tree.acl(path)])
    : [await readContent(tree, path, wants), undefined];
  if (own === 'NONODE' || acl === 'NONODE') return null;
  const content = orNull(own);
  const shown = content === null ? await tree.stat(path) : content.stat;
  if (shown === 'NONODE') return null;
  // The admin permission is enough to read the ACL, which comes with the stat.
  const knownStat = orNull(shown ?? 'NOAUTH') ?? (typeof acl === 'object' ? acl.stat : null);
  const stat = knownStat ?? NO_STAT;
  return {
    node: {
      path,
      stat,
      hasStat: knownStat !== null,
      made: await kindOf(path, stat),
      value: content === null ? DENIED : seenValue(path, content.data ?? null, wants.data),
      acl: acl === 'NOAUTH' ? DENIED : acl ? seenAcl(withoutMark(acl.acl)) : UNREAD,
      fault: content === null || acl === 'NOAUTH' ? 'NOAUTH' : null,
      storedAcl:
        first?.stat.czxid === stat.czxid && first.stat.aversion === stat.aversion ? first.acl : undefined,
    },
    children: sortByName(content?.names ?? []),
  };
}

/** The parts of a znode that need the read permission. */
interface Content {
  readonly names: string[];
  readonly stat?: Stat;
  readonly data?: Uint8Array | null;
}

/** Reads them with the fewest requests: one for a leaf. */
async function readContent(tree: TreeReader, path: string, wants: WalkWants): Promise<Content | Refusal> {
  if (!wants.data && !wants.acl && wants.stat?.(path) === false) {
    const names = await namesOf(tree, path);
    return typeof names === 'string' ? names : { names };
  }
  if (!wants.data) {
    const listed = await tree.children(path);
    return typeof listed === 'string' ? listed : { names: listed.children, stat: listed.stat };
  }
  const read = await tree.data(path);
  if (typeof read === 'string') return read;
  // Keep the stat that was read with the data, so that a conditional write expects the version of exactly this data.
  const { data, stat } = read;
  // ClickHouse Keeper does not count its own znode below the root.
  if (stat.numChildren === 0 && path !== '/') return { names: [], stat, data };
  if (!wants.acl && stat.numChildren < LISTED_ALONE_FROM) {
    const names = await namesOf(tree, path);
    return typeof names === 'string' ? names : { names, stat, data };
  }
  const listed = await tree.children(path);
  if (typeof listed === 'string') return listed;
  // A copy needs the sequence counter from the same moment as the names, so that it is above each of them.
  const { cversion, numChildren, pzxid } = listed.stat;
  return { names: listed.children, stat: { ...stat, cversion, numChildren, pzxid }, data };
}
