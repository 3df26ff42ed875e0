import type { ActivityEntry } from '@vivarium/contract';
import { zxidBefore } from '../../shared/past/node-history.ts';
import type { TreeSearch } from '../../shared/url/tree-search.ts';

/** Returns the URL of the tree as it was just before an entry; null if the entry has no single time. */
export function treeBefore(
  entry: ActivityEntry,
): { readonly atMs: number; readonly search: TreeSearch & { at: string } } | null {
  if (entry.kind === 'fold' || entry.kind === 'unseen' || entry.kind === 'alert') return null;
  // Without the observer tap (the feed of transactions), the end of a session has no known zxid.
  const isWrite = entry.kind === 'write';
  if (isWrite && entry.write.zxid === '0x0') return null;
  const atMs = (isWrite ? entry.write.atMs : entry.atMs) - 1;
  // For a write, use the previous zxid instead of a time: several transactions can share a millisecond.
  const at = isWrite ? zxidBefore(entry.write.zxid) : String(Math.floor(atMs));
  const path = isWrite ? entry.write.path : 'path' in entry.facts ? entry.facts.path : null;
  return { atMs, search: { at, ...(path === null ? {} : { path }) } };
}
