import { bytes, count, type FindingText, plural } from '@vivarium/base';

export interface HeapUse {
  readonly name: string;
  readonly percent: number;
  readonly heap: number;
  readonly znodes: number;
  readonly treeBytes: number;
  readonly watches: number;
  readonly watchBytes: number;
  readonly isOfWatches: boolean;
  /** Watches that are added each second; null if their number does not keep rising. */
  readonly perSecond: number | null;
  readonly host: string | null;
}

export const en = {
  title: 'Tree and watches fit the heap',
  found: (v: HeapUse): FindingText => ({
    text: v.isOfWatches
      ? `Watches fill the heap of ${v.name}${v.perSecond === null ? '' : ', and their number keeps growing'}`
      : `The tree fills the heap of ${v.name}`,
    evidence: [
      `By estimate, ${plural(v.watches, 'watch', 'watches')} take ${bytes(v.watchBytes)} and ${plural(v.znodes, 'znode')} take ${bytes(v.treeBytes)}: ${count(v.percent)} % of ${bytes(v.heap)}.`,
      v.perSecond !== null &&
        `About ${v.perSecond.toFixed(1)} watches are added each second${v.host === null ? '' : `, probably by the client at ${v.host}`}.`,
    ]
      .filter(Boolean)
      .join(' '),
    source: 'mntr, envi',
    consequence:
      'A full heap first causes long pauses, then the member runs out of memory. Its clients move on to the next member.',
    fix: v.isOfWatches
      ? 'Look for a client that watches paths that never change or never appear: such watches stay until its connection ends. The command wchc lists them by session, but is costly with this many.'
      : 'Look for the largest subtrees, and for znodes that nobody needs. Compare the heap with the memory of the machine.',
  }),
};
