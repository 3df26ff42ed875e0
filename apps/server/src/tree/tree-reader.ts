import {
  type AclRead,
  type BulkOptions,
  type ChildrenRead,
  type NodeRead,
  type Refusal,
  ZooKeeperError,
} from '@vivarium/client';
import { ErrorCode, type Stat } from '@vivarium/jute';

export type { Refusal };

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
  /** Present if names cost less without the stat; see `namesOf`. */
  readonly names?: (path: string) => Promise<string[] | Refusal>;
  /** Present if reads can be requests; see `bulkReader`. */
  readonly bulk?: (options: BulkOptions) => TreeReader;
}

/**
 * Returns the same tree for reading many znodes. Its reads share requests, and slow down while the member is slow, so
 * use it for walks and not for what a person has clicked on.
 */
export function bulkReader(tree: TreeReader, options: BulkOptions = {}): TreeReader {
  return tree.bulk?.(options) ?? tree;
}

/** Returns the names of a znode's children, in no particular order. */
export function namesOf(tree: TreeReader, path: string): Promise<string[] | Refusal> {
  return (
    tree.names?.(path) ??
    tree.children(path).then((read) => (typeof read === 'string' ? read : read.children))
  );
}

/** Returns the size of a znode's value without reading it, as the option `sizeOf` of a walk; 0 if it is unknown. */
export async function valueBytes(tree: TreeReader, path: string): Promise<number> {
  return orNull(await tree.stat(path))?.dataLength ?? 0;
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
