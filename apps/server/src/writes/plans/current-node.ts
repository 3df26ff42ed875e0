import { OPEN_ACL, ZooKeeperError } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { clientTree } from '../../tree/client-tree.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { kindIn, type NodeKind } from '../../tree/node-kind.ts';
import type { Replica } from '../../tree/replica.ts';
import { type SeenValue, seenValue } from '../../tree/seen.ts';
import { bulkReader, orNull, orRefusal, type Refusal, type TreeReader } from '../../tree/tree-reader.ts';
import { hasMark, withoutMark } from '../acl/unfinished-mark.ts';
import type { Job } from '../jobs/job.ts';
import type { Sources } from '../jobs/read-subtree.ts';
import type { LookUp } from '../jobs/sequence-counters.ts';
import type { DeleteStep } from './step.ts';

/** Up to this size, a value and its stat in a shared request cost less than a request for the stat alone. */
const SMALL_VALUE_BYTES = 512;

/** A znode as it is now. */
export interface CurrentNode {
  readonly stat: Stat;
  readonly made: NodeKind;
  /** Undefined if it was not requested, or may not be read. */
  readonly data: Uint8Array | null | undefined;
  /** Without the temporary entry of `UnfinishedMark`; null if it may not be read. */
  readonly acl: readonly AclView[] | null;
  /** Whether a job created the znode and stopped before it had set the final ACL. */
  readonly isUnfinished: boolean;
}

/** A znode; null if it is missing, and `NOAUTH` if the server refuses even its stat. */
export type CurrentNodeResult = CurrentNode | 'NOAUTH' | null;

/** A znode as a planner gets it. Only the job that writes needs the real value, for its undo. */
export type SeenNode = Omit<CurrentNode, 'data'> & { readonly value: SeenValue };
export type SeenNodeResult = SeenNode | 'NOAUTH' | null;

export function seenNode(
  path: string,
  node: CurrentNodeResult,
  hides: MaskPredicate | false,
): SeenNodeResult {
  if (node === null || node === 'NOAUTH') return node;
  const { data, ...rest } = node;
  return { ...rest, value: data === undefined ? { is: 'denied' } : seenValue(path, data, hides) };
}

/** Reads a znode from the ensemble. */
export async function readCurrent(
  { tree, kindOf }: Pick<Sources, 'tree' | 'kindOf'>,
  path: string,
  withData = true,
): Promise<CurrentNodeResult> {
  try {
    const [read, list] = await Promise.all([withData ? tree.data(path) : 'NOAUTH', tree.acl(path)] as const);
    if (read === 'NONODE' || list === 'NONODE') return null;
    // A write that expects the older stat fails if the znode changed between the two reads.
    const stat = olderOf(orNull(read)?.stat, orNull(list)?.stat) ?? (await tree.stat(path));
    if (typeof stat === 'string') return stat === 'NONODE' ? null : stat;
    return nodeOf(stat, await kindOf(path, stat), orNull(read)?.data, orNull(list)?.acl ?? null);
  } catch (error) {
    // No znode exists at an invalid path.
    if (error instanceof ZooKeeperError && error.codeName === 'BADARGUMENTS') return null;
    throw error;
  }
}

/** Like `readCurrent`, but saves the request for the ACL if the stat proves that it is still the open one. */
export async function readBeforeDelete(
  sources: Pick<Sources, 'tree' | 'kindOf'>,
  { path, expects, openAversion }: DeleteStep,
): Promise<CurrentNodeResult> {
  const read = openAversion === undefined ? null : orNull(await sources.tree.data(path));
  if (read === null || read.stat.czxid !== expects.czxid || read.stat.aversion !== openAversion)
    return readCurrent(sources, path);
  const { stat, data } = read;
  return { stat, made: await sources.kindOf(path, stat), data, acl: OPEN_ACL, isUnfinished: false };
}

/** Reads a stat from a tree `bulkReader`. `bytes` is the size that the znode's value is expected to have. */
export async function cheapStat(tree: TreeReader, path: string, bytes = Infinity): Promise<Stat | Refusal> {
  if (bytes > SMALL_VALUE_BYTES) return tree.stat(path);
  const read = await tree.data(path);
  if (read === 'NOAUTH') return tree.stat(path);
  return read === 'NONODE' ? read : read.stat;
}

/** Returns the stat that came with the data, unless the ACL is from before it. Bulk reads are sent in any order. */
function olderOf(ofData: Stat | undefined, ofAcl: Stat | undefined): Stat | undefined {
  if (ofData === undefined || ofAcl === undefined) return ofData ?? ofAcl;
  return (ofAcl.czxid - ofData.czxid || ofAcl.aversion - ofData.aversion) < 0 ? ofAcl : ofData;
}

/** Returns `readCurrent` for the many znodes of a plan: it reads in batches, and waits through a lost connection. */
export function currentReaderOf(
  job: Job,
  { tree, kindOf }: Sources,
): (path: string) => Promise<CurrentNodeResult> {
  const sources = { tree: bulkReader(tree, job.reading()), kindOf };
  return (path) => job.withRetry(() => readCurrent(sources, path));
}

/** Reads the replica itself, because a `TreeReader` would mask the digest ids that a plan compares. */
export async function readReplica(replica: Replica, path: string): Promise<CurrentNodeResult> {
  const node = await orRefusal(() => replica.node(path));
  if (typeof node === 'string') return node === 'NONODE' ? null : node;
  const data = node.isReadable ? (node.data ?? null) : undefined;
  return nodeOf(node.stat, kindIn(replica, path, node.stat), data, replica.acl(path));
}

function nodeOf(stat: Stat, made: NodeKind, data: CurrentNode['data'], acl: CurrentNode['acl']): CurrentNode {
  return { stat, made, data, acl: acl && withoutMark(acl), isUnfinished: acl !== null && hasMark(acl) };
}

/** Whether two values have the same bytes. No data counts as empty data. */
export function isSameData(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return Buffer.compare(a ?? Buffer.alloc(0), b ?? Buffer.alloc(0)) === 0;
}

/** Returns a function that reads a job's target from the ensemble. */
export function lookUpIn(job: Job, { client, kindOf }: Pick<Required<Sources>, 'client' | 'kindOf'>): LookUp {
  const tree = clientTree(client);
  return async (path) => {
    const stat = orNull(await job.withRetry(() => tree.stat(path)));
    return stat === null ? null : { stat, made: await kindOf(path, stat) };
  };
}
