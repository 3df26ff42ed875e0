import type { NodeHistory } from '@vivarium/contract';
import { api } from '../wire/api.ts';
import { bytesOfBase64 } from '../wire/bytes.ts';
import { get } from '../wire/call.ts';
import { ApiFault } from '../wire/fault.ts';

/** Fetches the recorded versions of a znode. Rejects with `ApiFault`. */
export function fetchHistory(path: string, signal?: AbortSignal): Promise<NodeHistory> {
  return get('/api/history', { path }, signal);
}

/** Returns the zxid just before this one. Reading the tree there gives the state before the transaction. */
export function zxidBefore(zxid: string): string {
  return `0x${(BigInt(zxid) - 1n).toString(16)}`;
}

/**
 * Returns the data that a znode had before the version at `index`. If `versions` does not include that data, reads it
 * from the past tree. Returns null if the data is no longer kept or reading it is not permitted.
 */
export async function dataBefore(
  { path, versions }: NodeHistory,
  index: number,
  signal?: AbortSignal,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const write = versions[index];
  if (write === undefined) return null;
  if (write.change === 'created') return new Uint8Array();
  const earlier = versions.slice(0, index).findLast(({ change }) => change !== 'acl');
  // `earlier` may not be the previous version: writes are not recorded while the observer connection is down.
  const isPrevious = write.change !== 'data' || earlier?.version === write.version - 1;
  if (earlier?.data != null && isPrevious) return bytesOfBase64(earlier.data);
  try {
    const node = await api.node(path, signal, zxidBefore(write.txn.zxid));
    return node.isMasked === true ? null : bytesOfBase64(node.data);
  } catch (error) {
    if (error instanceof ApiFault) return null;
    throw error;
  }
}
