import type { UploadNode } from '../transfer/upload-file.ts';
import { type CurrentNode, isSameData } from './current-node.ts';

/** A znode to import, restore or copy, under the path that it has in the target. */
export interface WantedNode extends UploadNode {
  /** Set if the original may not be read. */
  readonly isHidden?: boolean;
  /** Set if the source is a folder, where an implied znode is a subfolder and not a missing parent. */
  readonly isFromFolder?: boolean;
  /** For an import from several sources: the position of the one that has this znode. */
  readonly source?: number | undefined;
  /** For a restore: the transaction that wrote the data, and its time. */
  readonly mzxid?: number;
  readonly mtime?: number;
  /** For a copy: the path of the original and, if it is ephemeral, the alias of its owner. */
  readonly from?: string;
  readonly owner?: string;
}

/** Returns a znode that is only created if it is missing. */
export function missingParent(path: string): WantedNode {
  const kind = { kind: 'persistent', kindKnown: false, ttlMs: null } as const;
  return { path, data: null, acl: null, ...kind, isImplied: true, hasChildren: true };
}

/** Whether both znodes have the same kind and TTL, which no write can change. An unknown kind counts as the same. */
export function hasSameKind({ kind, kindKnown, ttlMs }: WantedNode, { made }: CurrentNode): boolean {
  if (made.kind === 'ephemeral') return false;
  return !kindKnown || !made.isKnown || (kind === made.kind && ttlMs === made.ttlMs);
}

/** Whether both znodes have the same data. If `isExact`, null data and empty data count as different. */
export function hasSameData(node: WantedNode, { stat, value }: CurrentNode, isExact: boolean): boolean {
  if (!('isNull' in value)) return false;
  // Everybody sees the stat, so it is no secret that a value is empty or was not written since.
  if (value.is === 'masked' && stat.dataLength > 0)
    return node.mzxid === stat.mzxid && node.mtime === stat.mtime;
  const isSame = isSameData(value.is === 'known' ? value.data : null, node.data);
  return isSame && (!isExact || value.isNull === (node.data === null));
}
