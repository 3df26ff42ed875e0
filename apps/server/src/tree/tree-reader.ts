import { type AclRead, type ChildrenRead, type NodeRead, ZooKeeperError } from '@vivarium/client';
import { ErrorCode, type Stat } from '@vivarium/jute';

/** Why a read has no result: the znode is missing, or its ACL does not permit the read. */
export type Refusal = 'NONODE' | 'NOAUTH';

/** A znode's data and stat. If `isMasked`, `data` is null whatever the znode contains; see `maskedTree`. */
export type DataRead = NodeRead & { readonly isMasked?: true };

/** Read access to a tree of znodes. A refusal is a result; any other failure, such as CONNECTIONLOSS, is thrown. */
export interface TreeReader {
  /** ZooKeeper before 3.9.2 returns the stat even without the read permission. */
  stat(path: string): Promise<Stat | Refusal>;
  data(path: string): Promise<DataRead | Refusal>;
  /** Returns the names in no particular order, in an array that the caller may change. */
  children(path: string): Promise<ChildrenRead | Refusal>;
  /** The hashes of digest ids may be masked; see `maskDigests`. */
  acl(path: string): Promise<AclRead | Refusal>;
}

/** Runs a read that throws NONODE and NOAUTH, and returns these two as results. */
export async function orRefusal<T>(read: () => T | Promise<T>): Promise<T | Refusal> {
  try {
    return await read();
  } catch (error) {
    const code = error instanceof ZooKeeperError ? error.codeName : null;
    if (code === 'NONODE' || code === 'NOAUTH') return code;
    throw error;
  }
}

/** Returns the result of a read. @throws ZooKeeperError NONODE, NOAUTH */
export function orThrow<T extends object | null>(read: T | Refusal): T {
  if (typeof read !== 'string') return read;
  throw new ZooKeeperError(read === 'NONODE' ? ErrorCode.noNode : ErrorCode.noAuth);
}

/** Returns the result of a read; null if the znode is missing. @throws ZooKeeperError NOAUTH */
export function unlessMissing<T extends object>(read: T | Refusal): T | null {
  return read === 'NONODE' ? null : orThrow(read);
}

/** Returns the result of a read; null if it was refused. */
export function orNull<T extends object>(read: T | Refusal): T | null {
  return typeof read === 'string' ? null : read;
}

/** Reads a znode's data. If that is not permitted, tries its stat alone, and `data` is undefined. */
export async function dataOrStat(
  tree: TreeReader,
  path: string,
): Promise<(Partial<DataRead> & Pick<DataRead, 'stat'>) | Refusal> {
  const read = await tree.data(path);
  if (read !== 'NOAUTH') return read;
  const stat = await tree.stat(path);
  return typeof stat === 'string' ? stat : { stat };
}
