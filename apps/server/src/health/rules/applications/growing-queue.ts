import { type Backlog, GROWS_FOR_MS, reasonOf } from '@vivarium/applications';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { queues } from '../../facts/recipes.ts';
import { say } from './say.ts';

/** Nobody has said how long such a queue should be, so slower growth is not reported, items a second. */
const MAY_GROW_BY = 0.05;

/** The rule for the backlogs of applications, applied to the queues that Recipes finds. */
export const growingQueue = defineRule({
  id: 'growing-queue',
  level: 'soon',
  title: say((t) => t.growingQueue.title),
  when: 'a queue with at least as many items as the limit grows for 5 min',
  limit: 50,
  needs: { queues },
  check({ queues }, { limit, nowMs, watchedMs }) {
    const limits = { drainsFrom: limit, mayGrowBy: MAY_GROW_BY };
    const long = queues.filter(({ depth }) => depth >= limit);
    const found = long.flatMap(({ path, depth, grows }): FindingDraft[] => {
      const backlog: Backlog = { name: path, path, waiting: depth, oldestMs: null, ...limits };
      if (grows === null || reasonOf(backlog, grows, nowMs) === null) return [];
      const { perSecond, sinceMs } = grows;
      return [
        {
          ...aboutZnode(path),
          link: { page: 'recipes/queues', search: { path } },
          value: depth,
          sinceMs,
          words: say((t) => t.growingQueue.found({ path, depth, perMinute: 60 * perSecond })),
        },
      ];
    });
    const isEarly = long.length > 0 && found.length === 0 && watchedMs < GROWS_FOR_MS;
    return { found, gaps: isEarly ? [{ reason: say((t) => t.growingQueue.tooEarly) }] : [] };
  },
});
