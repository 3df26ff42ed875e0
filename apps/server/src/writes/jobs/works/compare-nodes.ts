import { ZooKeeperError } from '@vivarium/client';
import type { AclView } from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import type { NodeKind } from '../../../tree/node-kind.ts';
import { maskDigests } from '../../../tree/replica-tree.ts';
import { unlessMissing } from '../../../tree/tree-reader.ts';
import type { UndoLedger } from '../../guard/undo-ledger.ts';
import type { UploadNode } from '../../transfer/upload-file.ts';
import { isMasked } from '../../znodes/znode-writer.ts';
import type { Job } from '../job.ts';
import { hasMark, withoutMark } from '../unfinished-mark.ts';
import type { Tools } from './tools.ts';

/** The effect that importing or restoring a node would have on the current tree. */
export type Difference = 'create' | 'change' | 'same' | 'conflict' | 'skipped';

/** An existing node. */
export interface Found {
  readonly data: Uint8Array | null;
  readonly stat: Stat;
  readonly made: NodeKind;
  /** The node's ACL; null if the dashboard may not read it. */
  readonly acl: readonly AclView[] | null;
  /** Whether an earlier import created the node and stopped before all of its children existed. */
  readonly isUnfinished: boolean;
  /** Whether the data must not be compared, because the result would confirm a guess of a masked value. */
  readonly isMasked: boolean;
}

/** A node to import or restore. */
export interface WantedNode extends UploadNode {
  /** For a restore: the transaction that wrote the data, and its time. */
  readonly mzxid?: number;
  readonly mtime?: number;
}

/** A node to import or restore, compared with the node that is currently at its path. */
export interface Compared {
  readonly path: string;
  readonly node: UploadNode;
  readonly now: Found | null;
  readonly difference: Difference;
  readonly isDataSame: boolean;
  readonly isAclSame: boolean;
}

/** Reads the existing node and compares it with the wanted one. `ledger` is null for a job that writes nothing. */
export async function compareWithNow(
  job: Job,
  tools: Tools,
  path: string,
  node: WantedNode,
  isExact: boolean,
  ledger: UndoLedger | null,
): Promise<Compared> {
  const now = await job.patiently(() => findLive(tools, path));
  if (now === null) return compare(path, node, null, isExact);
  // A resumed job recognises its own writes. Repeating them would invalidate their undo steps.
  const isHidden = tools.hides(job.author, path) && ledger?.wroteEarlier(path, now.stat.version) !== true;
  return compare(path, node, { ...now, isMasked: isHidden }, isExact);
}

/**
 * Whether to report the node in the job's results. An ancestor that the imported file implies but does not list is
 * reported only if it does not exist yet.
 */
export function isNews({ node, difference }: Compared): boolean {
  return !node.isImplied || difference !== 'same';
}

/** Reads a znode from the ensemble; null if it does not exist. @throws NOAUTH */
export async function findLive(
  { tree, kindOf }: Pick<Tools, 'tree' | 'kindOf'>,
  path: string,
): Promise<Omit<Found, 'isMasked'> | null> {
  try {
    const [read, list] = await Promise.all([tree.data(path).then(unlessMissing), tree.acl(path)]);
    if (read === null || list === 'NONODE') return null;
    const acl = list === 'NOAUTH' ? null : list.acl;
    const made = await kindOf(path, read.stat);
    return { ...read, made, acl: acl && withoutMark(acl), isUnfinished: acl !== null && hasMark(acl) };
  } catch (error) {
    // No znode exists at an invalid path.
    if (error instanceof ZooKeeperError && error.codeName === 'BADARGUMENTS') return null;
    throw error;
  }
}

/**
 * Compares the wanted `node` with the existing one, `now`. If `isExact`, null data and empty data count as different.
 */
export function compare(path: string, node: WantedNode, now: Found | null, isExact: boolean): Compared {
  const isData = now !== null && isDataSame(node, now, isExact);
  const isAcl = now !== null && isAclSame(node, now);
  const difference = (): Difference => {
    if (node.kind === 'ephemeral') return 'skipped';
    if (now === null || now.isUnfinished) return 'create';
    if (now.made.kind === 'ephemeral' || !isKindSame(node, now)) return 'conflict';
    return isData && isAcl ? 'same' : 'change';
  };
  return { path, node, now, difference: difference(), isDataSame: isData, isAclSame: isAcl };
}

/** Whether both nodes have the same kind and TTL, which no write can change. An unknown kind counts as the same. */
function isKindSame({ kind, kindKnown, ttlMs }: UploadNode, { made }: Found): boolean {
  if (!kindKnown || !made.isKnown) return true;
  return kind === made.kind && ttlMs === made.ttlMs;
}

/**
 * Whether both nodes have the same data. If `isExact`, null data and empty data count as different. Only Vivarium's own
 * export format distinguishes the two.
 */
function isDataSame(node: WantedNode, now: Found, isExact: boolean): boolean {
  if (node.isImplied) return true;
  // Everybody sees the stat, so it is no secret that a value is empty or was not written since.
  if (now.isMasked && now.stat.dataLength > 0)
    return node.mzxid === now.stat.mzxid && node.mtime === now.stat.mtime;
  const isSame = Buffer.from(now.data ?? []).equals(Buffer.from(node.data ?? []));
  return isSame && (!isExact || (now.data === null) === (node.data === null));
}

function isAclSame({ acl, isImplied }: UploadNode, now: Found): boolean {
  if (acl === null || isImplied) return true;
  if (now.acl === null) return false;
  // Servers hide the hash in digest ids from clients without the admin permission. Then compare only the user names.
  const shown = isMasked(now.acl) ? maskDigests(acl) : acl;
  return JSON.stringify(now.acl) === JSON.stringify(shown);
}
