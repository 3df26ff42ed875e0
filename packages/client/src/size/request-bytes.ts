import { type CreateOptions, OPEN_ACL } from '../multi.ts';

/** Bytes of a create or setData besides path, data and ACL: header, two lengths, and flags or version. */
const WRITE_BYTES = 20;
/** Bytes of an ACL entry besides scheme and id: permissions and two lengths. */
const ENTRY_BYTES = 12;
const TTL_BYTES = 8;

/** Returns the size of a setData request, without a chroot. */
export function setRequestBytes(path: string, dataBytes: number): number {
  return WRITE_BYTES + Buffer.byteLength(path) + dataBytes;
}

/** Returns the size of a create request, without a chroot. */
export function createRequestBytes(
  path: string,
  dataBytes: number,
  acl: CreateOptions['acl'] = OPEN_ACL,
  ttlMs: number | null = null,
): number {
  let aclBytes = 4;
  for (const { scheme, id } of acl)
    aclBytes += ENTRY_BYTES + Buffer.byteLength(scheme) + Buffer.byteLength(id);
  return setRequestBytes(path, dataBytes + aclBytes + (ttlMs === null ? 0 : TTL_BYTES));
}
