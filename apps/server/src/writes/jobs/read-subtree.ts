import { type AclView, JOB_NODES_MAX } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { joinPath, NO_SESSION, ZERO_ZXID } from '@vivarium/jute';
import { refuse } from '../../base/faults.ts';
import { sequenceCounterOf } from '../../tree/line-name.ts';
import { kindIn, type NodeKind } from '../../tree/node-kind.ts';
import type { Replica, ReplicaNode } from '../../tree/replica.ts';
import { orNull } from '../../tree/tree-reader.ts';
import { type Visit, walk } from '../../tree/walk.ts';
import type { Job } from './job.ts';
import type { SourceNode } from './sequence-counters.ts';
import { withoutMark } from './unfinished-mark.ts';
import type { ReadingTools } from './works/tools.ts';

const CHUNK = 128;
const IN_FLIGHT = 32;
/**
 * Longest wait for the local replica to catch up, ms. After that the job reads from the ensemble, which is far slower
 * for many znodes.
 */
const CATCH_UP_MS = 10_000;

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

export interface Walked {
  readonly path: string;
  readonly stat: Stat;
  /** False if the server refused even the stat, as ZooKeeper does since 3.9.2. All its fields are 0 then. */
  readonly hasStat: boolean;
  readonly made: NodeKind;
  /** The node's data; undefined if the caller did not request it or it could not be read. */
  readonly data: Uint8Array | null | undefined;
  /** The node's ACL. Omits the entry that a job adds temporarily while it creates children (see `UnfinishedMark`). */
  readonly acl: readonly AclView[] | undefined;
  /** Error code if part of the node, such as its data or ACL, could not be read. */
  readonly fault: string | null;
}

export interface WalkWants {
  readonly data: boolean;
  readonly acl: boolean;
  /** Paths that are left out with everything below them. */
  readonly except?: readonly string[];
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
export function sizeOf({ stat, hasStat }: Walked): number | null {
  return hasStat ? stat.dataLength : null;
}

export function sourceNodeOf({ path, stat, made }: Walked): SourceNode {
  return { path, kind: made.kind, hasChildren: stat.numChildren > 0, counter: sequenceCounterOf(stat) };
}

export type Sources = Pick<ReadingTools, 'client' | 'tree' | 'replica' | 'kindOf'>;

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
): AsyncGenerator<Walked[]> {
  const replica = wants.mayUseReplica === true ? await upToDate(job, sources, top) : null;
  if (replica !== null) {
    // The replica's own walk reads a whole chunk synchronously, without a promise for each of a million znodes.
    for await (const chunk of replica.walk(top, wants.data, job.signal))
      yield chunk.map(fromReplica(replica));
    return;
  }
  await catchUp(job, sources);
  const visit: Visit<Walked> = async (path) => {
    const read = await job.patiently(() => readNode(sources, path, wants));
    if (read === null && path === top) throw refuse('NONODE');
    if (read === null) return null;
    const children = read.children.map((name) => joinPath(path, name));
    const isWanted = (child: string) =>
      wants.except?.includes(child) !== true && wants.only?.(child) !== false;
    return { found: read.node, next: children.filter(isWanted) };
  };
  for await (const { found, queued } of walk(top, visit, { inFlight: IN_FLIGHT, batchSize: CHUNK })) {
    if (queued > JOB_NODES_MAX) throw refuse('TOO_MANY_NODES');
    yield found;
  }
}

/**
 * Calls `sync`, because the connected member may be behind. Afterwards, reads see every write that was acknowledged to
 * any client before the job started. If there is no quorum, the job waits and reports that it is waiting.
 */
export async function catchUp(job: Job, { client }: Pick<Sources, 'client'>): Promise<void> {
  if (client !== undefined) await job.patiently(() => client().sync('/'));
}

/**
 * Waits until the local replica has the last committed transaction, and returns the replica. Returns null if there is
 * no replica or the wait times out.
 */
export async function upToDate(job: Job, { client, replica }: Sources, top: string): Promise<Replica | null> {
  if (client === undefined || replica() === null) return replica();
  const newest = await job.patiently(async () => {
    const session = client();
    await session.sync('/');
    const stat = await session.exists(top);
    return stat === null ? null : Math.max(stat.mzxid, stat.pzxid, session.lastZxid);
  });
  if (newest === null) throw refuse('NONODE');
  const source = replica();
  return source !== null && (await source.reaches(newest, CATCH_UP_MS)) ? source : null;
}

function fromReplica(replica: Replica): (node: ReplicaNode) => Walked {
  return ({ path, stat, isReadable, data }) => {
    const made = kindIn(replica, path, stat);
    return { path, stat, hasStat: true, made, data, acl: undefined, fault: isReadable ? null : 'NOAUTH' };
  };
}

/** Returns the current znode and the names of its children; null if it does not exist. */
export async function readNode(
  { tree, kindOf }: Pick<Sources, 'tree' | 'kindOf'>,
  path: string,
  wants: WalkWants,
): Promise<{ node: Walked; children: string[] } | null> {
  const [shown, listed, read, acl] = await Promise.all([
    tree.stat(path),
    tree.children(path),
    wants.data ? tree.data(path) : undefined,
    wants.acl ? tree.acl(path) : undefined,
  ]);
  if (shown === 'NONODE' || listed === 'NONODE' || read === 'NONODE' || acl === 'NONODE') return null;
  // The admin permission is enough to read the ACL, which comes with the stat.
  const known = orNull(shown) ?? (typeof acl === 'object' ? acl.stat : null);
  const stat = known ?? NO_STAT;
  const codes = [shown, listed, read, acl].filter((each) => typeof each === 'string');
  const isRead = typeof read === 'object';
  const made = await kindOf(path, stat);
  return {
    node: {
      path,
      // Return the stat that was read together with the data, so that a later conditional write expects the version of
      // exactly this data.
      stat: isRead ? read.stat : stat,
      hasStat: isRead || known !== null,
      made,
      data: isRead ? read.data : undefined,
      acl: typeof acl === 'object' ? withoutMark(acl.acl) : undefined,
      fault: codes[0] ?? null,
    },
    children: typeof listed === 'object' ? listed.children.sort() : [],
  };
}
