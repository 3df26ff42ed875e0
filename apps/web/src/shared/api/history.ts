import { queryOptions } from '@tanstack/react-query';
import type { ActivityWrite, AuditRecord, NodeHistory, NodeVersion, NodeView } from '@vivarium/contract';
import { bytesOfBase64, textOfBytes } from '../wire/bytes.ts';
import { get } from '../wire/call.ts';
import { ApiFault } from '../wire/fault.ts';
import { zxidBefore } from '../zxid.ts';
import { fetchNode } from './tree.ts';

const fetchHistory = (path: string, signal: AbortSignal) => get('/api/history', { path }, signal);

/** The recorded versions of a znode. They are fetched again when its data or ACL changes. */
export const historyQuery = ({ path, stat }: NodeView) =>
  queryOptions({
    queryKey: ['history', path, stat.mzxid, stat.aversion],
    queryFn: ({ signal }) => fetchHistory(path, signal),
    staleTime: 0,
  });

/** The recorded versions of a znode that existed at `zxid` and has been deleted since. */
export const deletedHistoryQuery = (path: string, zxid: string) =>
  queryOptions({
    queryKey: ['history', path, 'deleted', zxid],
    queryFn: ({ signal }) => fetchHistory(path, signal),
    staleTime: 0,
  });

/** The data that a znode had before one of its versions; null if it is unknown. */
export const dataBeforeQuery = (history: NodeHistory, version: NodeVersion) =>
  queryOptions({
    queryKey: ['data before', history.path, version.txn.zxid, version.version],
    queryFn: ({ signal }) => dataBefore(history, history.versions.indexOf(version), signal),
    gcTime: 0,
  });

/** The data before and after a write of the activity list, as text. */
export const writtenTextsQuery = (write: ActivityWrite) =>
  queryOptions({
    queryKey: ['written texts', write.path, write.zxid],
    queryFn: ({ signal }) => fetchTexts(write, signal),
    gcTime: 0,
  });

/** The data before and after the write of an audit record. */
export const auditedDataQuery = (record: AuditRecord) =>
  queryOptions({
    queryKey: ['audited data', record.seq],
    queryFn: ({ signal }) => findKept(record, signal),
    gcTime: 0,
  });

/**
 * Returns the data that a znode had before the version at `index`. If `versions` does not include that data, reads it
 * from the past tree. Returns null if the data is no longer kept or reading it is not permitted.
 */
async function dataBefore(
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
    const node = await fetchNode(path, zxidBefore(write.txn.zxid), signal);
    return node.isMasked === true ? null : bytesOfBase64(node.data);
  } catch (error) {
    if (error instanceof ApiFault) return null;
    throw error;
  }
}

/** Data as text; undefined if unknown, null if binary. */
type DataText = string | null | undefined;

/** Fetches the data before and after a write. */
async function fetchTexts({ path, zxid, op }: ActivityWrite, signal: AbortSignal): Promise<DataText[]> {
  if (path === null) return [];
  const history = await fetchHistory(path, signal);
  const index = history.versions.findIndex((each) => each.txn.zxid === zxid);
  const before = await dataBefore(history, index, signal);
  const after = op === 'delete' ? '' : history.versions[index]?.data;
  return before === null || after == null ? [] : [textOfBytes(before), textOfBytes(bytesOfBase64(after))];
}

/** A znode's data before and after a write. Each is null if the znode's history no longer has that version. */
interface KeptData {
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
}

/**
 * Finds the data before and after a write in the znode's history. The audit log stores only SHA-256 digests of the
 * data, so versions are matched by digest.
 */
async function findKept(record: AuditRecord, signal: AbortSignal): Promise<KeptData> {
  const { path, oldSha256, newSha256 } = record;
  // Browsers provide `crypto.subtle` only over HTTPS or on localhost.
  if (path === null || globalThis.crypto?.subtle === undefined) return { before: null, after: null };
  const history = await fetchHistory(path, signal);
  const byDigest = new Map<string | null, Uint8Array>();
  const add = async (bytes: Uint8Array<ArrayBuffer> | null): Promise<void> => {
    if (bytes !== null) byDigest.set(await sha256(bytes), bytes);
  };
  for (const { data } of history.versions) await add(data === null ? null : bytesOfBase64(data));
  if (oldSha256 !== null && !byDigest.has(oldSha256)) {
    const firstWrite = history.versions.findIndex(({ change }) => change !== 'acl');
    await add(await dataBefore(history, firstWrite, signal));
  }
  return { before: byDigest.get(oldSha256) ?? null, after: byDigest.get(newSha256) ?? null };
}

async function sha256(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
