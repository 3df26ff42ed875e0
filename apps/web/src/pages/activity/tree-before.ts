import type { ActivityEntry } from '@vivarium/contract';
import { zxidBefore } from '../../shared/past/node-history.ts';
import type { TreeSearch } from '../../shared/url/tree-search.ts';

/**
 * Returns the URL parameters that show the tree as it was just before an entry. Returns null if the entry does not
 * correspond to one known point in time.
 */
export function treeBefore(
  entry: ActivityEntry,
): { readonly atMs: number; readonly search: TreeSearch & { at: string } } | null {
  if (entry.kind === 'fold' || entry.kind === 'unseen' || entry.kind === 'alert') return null;
  const isWrite = entry.kind === 'write';
  // Zxid 0x0 means unknown. The end of a session has this zxid if there is no observer tap (the feed of transactions).
  if (isWrite && entry.write.zxid === '0x0') return null;
  const atMs = (isWrite ? entry.write.atMs : entry.atMs) - 1;
  // For a write, use the previous zxid instead of a time: several transactions can share a millisecond.
  const at = isWrite ? zxidBefore(entry.write.zxid) : String(Math.floor(atMs));
  const path = isWrite ? entry.write.path : 'path' in entry.facts ? entry.facts.path : null;
  return { atMs, search: { at, ...(path === null ? {} : { path }) } };
}
