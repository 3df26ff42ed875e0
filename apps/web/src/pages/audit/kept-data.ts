import type { AuditRecord } from '@vivarium/contract';
import { dataBefore, fetchHistory } from '../../shared/past/node-history.ts';
import { bytesOfBase64 } from '../../shared/wire/bytes.ts';

/** A znode's data before and after a write. Each is null if the znode's history no longer has that version. */
export interface KeptData {
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
}

/**
 * Finds the data before and after a write in the znode's history. The audit log stores only SHA-256 digests of the
 * data, so versions are matched by digest.
 */
export async function findKept(record: AuditRecord, signal: AbortSignal): Promise<KeptData> {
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
