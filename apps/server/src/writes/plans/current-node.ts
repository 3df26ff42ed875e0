import { OPEN_ACL, ZooKeeperError } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import { clientTree } from '../../tree/client-tree.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { kindIn, type NodeKind } from '../../tree/node-kind.ts';
import type { Replica } from '../../tree/replica.ts';
import { type SeenAcl, type SeenValue, seenAcl, seenValue } from '../../tree/seen.ts';
import {
  bulkReader,
  type DataRead,
  orNull,
  orRefusal,
  type Refusal,
  type TreeReader,
} from '../../tree/tree-reader.ts';
import { hasMark, withoutMark } from '../acl/unfinished-mark.ts';
import type { Job } from '../jobs/job.ts';
import type { Sources } from '../jobs/read-subtree.ts';
import type { LookUp } from '../jobs/sequence-counters.ts';
import type { DeleteStep } from './step.ts';

/** Up to this size, a value and its stat in a shared request cost less than a request for the stat alone. */
const SMALL_VALUE_BYTES = 512;
const UNREAD_ACL: SeenAcl = { is: 'unread', entries: null };

/** A znode as it is now. */
export interface CurrentNode {
  readonly stat: Stat;
  readonly made: NodeKind;
  readonly value: SeenValue;
  /** Without the temporary entry of `UnfinishedMark`. */
  readonly acl: SeenAcl;
  /** Whether a job created the znode and stopped before it had set the final ACL. */
  readonly isUnfinished: boolean;
}

/** A znode; null if it is missing, and `NOAUTH` if the server refuses even its stat. */
export type CurrentNodeResult = CurrentNode | 'NOAUTH' | null;

/** Decides from the rest of a znode whether its ACL must be read. */
type AclTest = (node: CurrentNode) => boolean;

/** Reads a znode of a plan's target. It may leave the ACL unread if `needsAcl` says so. */
export type CurrentReader = (path: string, needsAcl?: AclTest) => Promise<CurrentNodeResult>;

/** Returns a znode as a planner gets it. Only the job that writes needs the real value, for its undo. */
export function seenNode(
  path: string,
  node: CurrentNodeResult,
  hides: MaskPredicate | false,
): CurrentNodeResult {
  if (node === null || node === 'NOAUTH' || node.value.is !== 'known') return node;
  return { ...node, value: seenValue(path, node.value.data, hides) };
}

/** Reads a znode from the ensemble. */
export function readCurrent(
  sources: Pick<Sources, 'tree' | 'kindOf'>,
  path: string,
  withData = true,
): Promise<CurrentNodeResult> {
  return withAcl(sources, path, withData ? sources.tree.data(path) : null).catch(missingIfInvalid);
}

/** Like `readCurrent`, but reads the value first. Values can share a request, whereas each ACL takes its own. */
async function readValueFirst(
  sources: Pick<Sources, 'tree' | 'kindOf'>,
  path: string,
  needsAcl: AclTest,
): Promise<CurrentNodeResult> {
  const read = await sources.tree.data(path);
  if (read === 'NONODE') return null;
  if (read !== 'NOAUTH') {
    const { stat, data } = read;
    const made = await sources.kindOf(path, stat);
    const node = { stat, made, value: valueOfRead(data), acl: UNREAD_ACL, isUnfinished: false };
    if (!needsAcl(node)) return node;
  }
  return withAcl(sources, path, read);
}

/** @param data the read of the value, which may be in flight; null if the value is not wanted */
async function withAcl(
  { tree, kindOf }: Pick<Sources, 'tree' | 'kindOf'>,
  path: string,
  data: Promise<DataRead | Refusal> | DataRead | Refusal | null,
): Promise<CurrentNodeResult> {
  const [read, list] = await Promise.all([data ?? 'NOAUTH', tree.acl(path)] as const);
  if (read === 'NONODE' || list === 'NONODE') return null;
  // A write that expects the older stat fails if the znode changed between the two reads.
  const stat = olderOf(orNull(read)?.stat, orNull(list)?.stat) ?? (await tree.stat(path));
  if (typeof stat === 'string') return stat === 'NONODE' ? null : stat;
  const value: SeenValue = data === null ? { is: 'unread' } : valueOfRead(orNull(read)?.data);
  return nodeOf(stat, await kindOf(path, stat), value, orNull(list)?.acl ?? null);
}

/** No znode exists at an invalid path. */
function missingIfInvalid(error: unknown): null {
  if (error instanceof ZooKeeperError && error.codeName === 'BADARGUMENTS') return null;
  throw error;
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
  return nodeOf(stat, await sources.kindOf(path, stat), valueOfRead(data), OPEN_ACL);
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
export function currentReaderOf(job: Job, { tree, kindOf }: Sources): CurrentReader {
  const sources = { tree: bulkReader(tree, job.reading()), kindOf };
  return (path, needsAcl) =>
    job.withRetry(() =>
      needsAcl ? readValueFirst(sources, path, needsAcl).catch(missingIfInvalid) : readCurrent(sources, path),
    );
}

/** Reads the replica itself, because a `TreeReader` would mask the digest ids that a plan compares. */
export async function readReplica(replica: Replica, path: string): Promise<CurrentNodeResult> {
  const node = await orRefusal(() => replica.node(path));
  if (typeof node === 'string') return node === 'NONODE' ? null : node;
  const data = node.isReadable ? (node.data ?? null) : undefined;
  return nodeOf(node.stat, kindIn(replica, path, node.stat), valueOfRead(data), replica.acl(path));
}

/** @param data undefined if the server has refused it */
function valueOfRead(data: Uint8Array | null | undefined): SeenValue {
  return data === undefined ? { is: 'denied' } : { is: 'known', isNull: data === null, data };
}

function nodeOf(stat: Stat, made: NodeKind, value: SeenValue, acl: readonly AclView[] | null): CurrentNode {
  return {
    stat,
    made,
    value,
    acl: seenAcl(acl && withoutMark(acl)),
    isUnfinished: acl !== null && hasMark(acl),
  };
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
