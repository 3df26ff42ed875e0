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
  title: 'Tree and watches fit in the heap',
  found: (v: HeapUse): FindingText => ({
    text: v.isOfWatches
      ? `Watches are filling the heap on ${v.name}${v.perSecond === null ? '' : ', and their number keeps growing'}`
      : `The tree is filling the heap on ${v.name}`,
    evidence: [
      `Estimated usage is ${bytes(v.watchBytes)} for ${plural(v.watches, 'watch', 'watches')} and ${bytes(v.treeBytes)} for ${plural(v.znodes, 'znode')}, or ${count(v.percent)}% of ${bytes(v.heap)}.`,
      v.perSecond !== null &&
        `About ${v.perSecond.toFixed(1)} watches are being added per second${v.host === null ? '' : `, probably by the client at ${v.host}`}.`,
    ]
      .filter(Boolean)
      .join(' '),
    source: 'mntr, envi',
    consequence:
      'A full heap causes long pauses and eventually an out-of-memory error. The member’s clients then move to the next member.',
    fix: v.isOfWatches
      ? 'Look for a client that watches paths that never change or never exist, because those watches remain until it disconnects. The wchc command lists watches by session but is expensive with this many watches.'
      : 'Look for the largest subtrees and for znodes that are no longer needed. Compare the heap size with the machine’s memory.',
  }),
};
