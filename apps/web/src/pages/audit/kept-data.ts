import type { AuditRecord, NodeHistory } from '@vivarium/contract';
import { bytesOfBase64 } from '../../shared/wire/bytes.ts';
import { auditApi } from './audit-api.ts';

/** Data before and after a write; null if the history no longer has it. */
export interface KeptData {
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
}

/** Finds the data before and after a write in the znode's history, by SHA-256: the audit log stores only digests. */
export async function findKept(record: AuditRecord, signal: AbortSignal): Promise<KeptData> {
  if (record.path === null) return { before: null, after: null };
  const history = await auditApi.history(record.path, signal);
  const byDigest = await digestsOf(history);
  const find = (digest: string | null) => (digest === null ? null : (byDigest.get(digest) ?? null));
  return { before: find(record.oldSha256), after: find(record.newSha256) };
}

async function digestsOf({ versions }: NodeHistory): Promise<Map<string, Uint8Array>> {
  const found = new Map<string, Uint8Array>();
  // Without https, `crypto.subtle` is only available on localhost.
  if (globalThis.crypto?.subtle === undefined) return found;
  for (const { data } of versions) {
    if (data === null) continue;
    const bytes = bytesOfBase64(data);
    const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
    found.set([...digest].map((byte) => byte.toString(16).padStart(2, '0')).join(''), bytes);
  }
  return found;
}

/** Decodes UTF-8; returns null for other bytes. */
export function textOfBytes(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
