import type { TreeIndex } from '../../tree/index/tree-index.ts';
import type { Demand } from '../../tree/index/view.ts';
import type { CollectionRound, Reading } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';

export const BACKGROUND_OFF: Reading<never> = {
  gaps: [{ code: 'backgroundOff', reason: localizeCommon((t) => t.backgroundOff) }],
};

/**
 * Returns the terms on which a collector reads the index; null if it may not read. While changes are not reported, it
 * checks its znodes in each of its rounds.
 */
export function indexDemandFor({ pace, isForced }: CollectionRound, index: TreeIndex): Demand | null {
  if (index.readsInBackground && !isForced) return { priority: 'background', pollMs: 0 };
  return pace === 'rest' ? null : { priority: 'user', pollMs: 0 };
}
