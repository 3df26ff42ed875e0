import type { AttentionItem, RecipeView } from '@vivarium/contract';
import type { QueueDepth } from '../../features/recipes/recipe-survey.ts';
import type { Check } from './check.ts';
import { GrowthWatch } from './growth.ts';

/** Queues with fewer items are ignored, because they drain quickly. */
const DEPTH_MIN = 50;
/** Minimum growth that is reported, items per second. */
const PER_SECOND_MIN = 0.05;

/** Finds queues that have grown for several minutes. */
export function growingQueueCheck(recipes: () => readonly (RecipeView | QueueDepth)[]): Check {
  const growth = new GrowthWatch();
  return {
    everyMs: 10_000,
    needsPage: () => false,
    async run(nowMs) {
      return recipes().flatMap(({ path, facts }): AttentionItem[] => {
        if (facts.kind !== 'queue') return [];
        const grows = growth.note(path, facts.depth, nowMs);
        if (grows === null || facts.depth < DEPTH_MIN || grows.perSecond < PER_SECOND_MIN) return [];
        return [{ code: 'queueGrows', path, depth: facts.depth, ...grows }];
      });
    },
  };
}
