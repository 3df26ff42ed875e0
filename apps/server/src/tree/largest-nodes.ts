import type { LargestNodes } from '@vivarium/contract';
import type { SubtreeCount, SubtreeCounts } from '@vivarium/observe';
import { ExpiringCache } from '../base/expiring-cache.ts';
import type { ReplicaSource } from './replica.ts';

const LISTED = 20;
/** How long the list of the largest znodes is cached, ms. */
const RETENTION_MS = 10_000;

export interface LargestNodesParts {
  readonly replica: ReplicaSource;
  readonly counts: () => Pick<SubtreeCounts, 'ready' | 'of' | 'largestBelow'> | null;
  readonly wallMs: () => number;
}

/**
 * Lists the largest znodes and subtrees, using the dashboard's local copy of the tree (the replica). If there is no
 * replica, the user must run the `sizes` job instead, which reads the whole tree from the ensemble.
 */
export class LargestNodesList {
  readonly #parts: LargestNodesParts;
  readonly #list: ExpiringCache<LargestNodes>;

  constructor(parts: LargestNodesParts) {
    this.#parts = parts;
    this.#list = new ExpiringCache({ ttlMs: RETENTION_MS, nowMs: parts.wallMs, read: () => this.#read() });
  }

  list(): Promise<LargestNodes> {
    return this.#list.get();
  }

  async #read(): Promise<LargestNodes> {
    const replica = this.#parts.replica();
    const counts = replica === null ? null : this.#parts.counts();
    if (replica === null || counts === null) return { nodes: null, subtrees: null };
    await counts.ready();
    const nodes = await replica.biggest('/', LISTED);
    return {
      nodes: nodes
        .filter(({ dataBytes }) => dataBytes > 0)
        .map(({ path, dataBytes }) => ({ path, bytes: dataBytes })),
      subtrees: largestSubtrees(counts),
    };
  }
}

/**
 * Finds the subtrees with the most znodes. A best-first search is enough, because a child's subtree is never larger
 * than its parent's.
 */
function largestSubtrees(counts: Pick<SubtreeCounts, 'of' | 'largestBelow'>): LargestNodes['subtrees'] {
  const largest: { path: string; bytes: number; nodes: number }[] = [];
  const open: { readonly path: string; readonly size: SubtreeCount }[] = [];
  let at = '/';
  while (largest.length < LISTED) {
    for (const path of counts.largestBelow(at, LISTED)) {
      const size = counts.of(path);
      if (size !== null && size.children > 0) open.push({ path, size });
    }
    open.sort((a, b) => b.size.nodes - a.size.nodes);
    const next = open.shift();
    if (next === undefined) break;
    largest.push({ path: next.path, bytes: next.size.dataBytes, nodes: next.size.nodes });
    at = next.path;
  }
  return largest;
}
