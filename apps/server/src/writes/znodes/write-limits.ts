import { OPEN_ACL } from '@vivarium/client';
import { type AclView, PATH_BYTES_MAX, PATH_DEPTH_MAX, WRITE_BYTES_MAX } from '@vivarium/contract';
import { tooLarge } from '../../base/faults.ts';

/** Bytes of a create or setData request besides path, data and ACL: header, two lengths, and flags or version. */
const REQUEST_BYTES = 20;
/** Bytes of an ACL entry besides scheme and id: permissions and two lengths. */
const ENTRY_BYTES = 12;

/** Returns the limit that the path of a new znode exceeds; null if there is none. */
export function limitOfPath(path: string): 'PATH_DEPTH' | 'PATH_BYTES' | null {
  if (path.length > PATH_DEPTH_MAX && path.split('/', PATH_DEPTH_MAX + 2).length > PATH_DEPTH_MAX + 1)
    return 'PATH_DEPTH';
  return Buffer.byteLength(path) > PATH_BYTES_MAX ? 'PATH_BYTES' : null;
}

/**
 * Checks a path that a person has chosen for a new znode. An undo or restore is not checked, because other clients may
 * create any path.
 * @throws TOO_LARGE
 */
export function checkNewPath(path: string): void {
  const limit = limitOfPath(path);
  if (limit !== null) throw tooLarge(limit);
}

/** Whether the request that creates this znode is within `WRITE_BYTES_MAX`. */
export function fitsCreate(path: string, dataBytes: number, acl: readonly AclView[] = OPEN_ACL): boolean {
  const aclBytes = acl.reduce((sum, { scheme, id }) => sum + ENTRY_BYTES + Buffer.byteLength(scheme + id), 4);
  return fitsSet(path, dataBytes + aclBytes);
}

/** @throws TOO_LARGE */
export function checkCreate(path: string, dataBytes: number, acl?: readonly AclView[]): void {
  checkNewPath(path);
  if (!fitsCreate(path, dataBytes, acl)) throw tooLarge('DATA_BYTES');
}

/** @throws TOO_LARGE */
export function checkSet(path: string, dataBytes: number): void {
  if (!fitsSet(path, dataBytes)) throw tooLarge('DATA_BYTES');
}

/** Whether the request that sets this data is within `WRITE_BYTES_MAX`. */
export function fitsSet(path: string, dataBytes: number): boolean {
  return REQUEST_BYTES + Buffer.byteLength(path) + dataBytes <= WRITE_BYTES_MAX;
}
