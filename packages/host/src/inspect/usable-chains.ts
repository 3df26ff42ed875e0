import { type Chain, chainsOf } from './chain.ts';
import { treeOf } from './chain-tree.ts';
import type { FolderScan, ScanOptions } from './scan-types.ts';

/**
 * Returns the chains from which a member's tree is built, best first.
 *
 * After a power cut, Apache ends a log at its first incomplete record, and continues the history in a new log. The
 * records behind that one were never part of it. Later damage can look the same, but then the tree contradicts its digest.
 */
export async function usableChains(scan: FolderScan, options: ScanOptions): Promise<Chain[]> {
  const whole = chainsOf(scan);
  const [served] = chainsOf(scan, { skipsLogEnds: true });
  if (served === undefined || served.last <= (whole[0]?.last ?? 0)) return whole;
  const tree = await treeOf(served, options);
  return tree === null || tree.fitsDigest === false ? whole : [served, ...whole];
}
