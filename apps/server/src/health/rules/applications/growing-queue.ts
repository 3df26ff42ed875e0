import { GROWS_FOR_MS } from '@vivarium/applications';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { queues } from '../../facts/recipes.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

/** Nobody has said how long such a queue should be, so slower growth is not reported, items a second. */
const MAY_GROW_BY = 0.05;

export const growingQueue = defineRule({
  id: 'growing-queue',
  area: 'applications',
  level: 'soon',
  title: localize((t) => t.growingQueue.title),
  when: 'a queue has reached the limit and keeps growing',
  limit: 50,
  pendingMs: GROWS_FOR_MS,
  isOrdinaryAtFirst: true,
  needs: { queues },
  check({ queues }, context) {
    const long = queues.filter(({ depth }) => depth >= context.limit);
    const findings = long.flatMap(({ path, depth, grows }): FindingDraft[] => {
      if (grows === null || grows.perSecond <= MAY_GROW_BY) return [];
      const { perSecond, sinceMs } = grows;
      return [
        {
          ...aboutZnode(path),
          link: { page: 'recipes/queues', search: { path } },
          ...shellLine('stat', path),
          value: depth,
          sinceMs,
          texts: localize((t) => t.growingQueue.found({ path, depth, perMinute: 60 * perSecond })),
        },
      ];
    });
    const isEarly = long.length > 0 && context.isBefore(context.startedMs + GROWS_FOR_MS);
    return {
      findings,
      gaps: isEarly ? [{ code: 'tooEarly', reason: localize((t) => t.growingQueue.tooEarly) }] : [],
    };
  },
});
