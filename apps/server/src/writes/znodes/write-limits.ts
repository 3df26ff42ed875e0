import { checkRequest, type ZooKeeper } from '@vivarium/client';
import { type Fault, JAVA_VALUE_BYTES_MAX, PATH_BYTES_MAX, PATH_DEPTH_MAX } from '@vivarium/contract';
import { faultOf, tooLarge, unconfirmed } from '../../base/faults.ts';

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

/** The reason for a row of a plan or a job whose request the servers do not accept. */
export const TOO_LARGE_DATA = 'TOO_LARGE DATA_BYTES';

/**
 * Returns the members that could not be asked whether they accept a request of this size.
 * @throws TOO_LARGE if the connection cannot send it
 */
export async function checkSize(client: ZooKeeper, requestBytes: number): Promise<readonly string[]> {
  const { fits, uncheckedMembers } = await checkRequest(client, requestBytes);
  if (!fits) throw tooLarge('DATA_BYTES');
  return uncheckedMembers;
}

/** Returns the warnings of a single write. */
export function sizeWarnings(uncheckedMembers: readonly string[], valueBytes: number): Fault[] {
  const warnings: Fault[] = [];
  if (uncheckedMembers.length > 0)
    warnings.push(unconfirmed({ code: 'LIMIT_UNKNOWN', names: [...uncheckedMembers] }).fault);
  if (valueBytes > JAVA_VALUE_BYTES_MAX) warnings.push(faultOf('JAVA_READ_LIMIT'));
  return warnings;
}

/** Returns the size of a multi of these requests. Each gets a header of 9 bytes instead of its own 8, and the chroot. */
export function transactionBytes(requests: readonly number[], chroot: string): number {
  const frameBytes = 17;
  return requests.reduce((sum, bytes) => sum + bytes + 1 + Buffer.byteLength(chroot), frameBytes);
}
