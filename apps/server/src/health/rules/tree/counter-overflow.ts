import { dueIn } from '@vivarium/base';
import type { FindingLevel } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { treeTrends } from '../../facts/tree-trends.ts';
import { shellLine } from '../shell-line.ts';
import { localize } from './localize.ts';

const COUNTER_MAX = 2 ** 31 - 1;
/** With fewer steps left, a counter needs action whatever its rate is. */
const NEARLY_USED_UP = 1_000_000;

export const counterOverflow = defineRule({
  id: 'counter-overflow',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.counterOverflow.title),
  when: 'a znode’s version or sequence number has reached this percentage of 2^31, or will reach 2^31 within 30 days',
  limit: 90,
  needs: { treeTrends },
  check({ treeTrends: { followed, walked, atMs } }, { limit }) {
    const findings = followed.flatMap(({ path, stat, counters, owner }) =>
      counters.flatMap(({ name, value, trend }): FindingDraft[] => {
        const left = COUNTER_MAX - value;
        const percent = (100 * value) / COUNTER_MAX;
        // Far from the end, a rate of a few seconds says nothing about the next weeks.
        const due = dueIn(left, percent >= 50 || (trend?.spanMs ?? 0) >= 6 * HOUR_MS ? trend : null, atMs);
        const level = levelOf(left, (due.dueMs ?? Number.POSITIVE_INFINITY) - atMs, percent >= limit);
        if (level === null) return [];
        const isBound = name === 'sequence' && stat.isKeeper === true;
        const texts = localize((t) =>
          t.counterOverflow.found({ path, name, left, owner, isBound, perSecond: trend?.perSecond ?? null }),
        );
        return [
          {
            ...aboutZnode(path),
            key: name,
            level,
            value: Math.floor(percent),
            texts,
            ...due,
            ...shellLine('stat', path),
          },
        ];
      }),
    );
    return { findings, summary: localize((t) => t.checked(walked)) };
  },
});

function levelOf(left: number, inMs: number, isHigh: boolean): FindingLevel | null {
  if (left < NEARLY_USED_UP || inMs <= 48 * HOUR_MS) return 'now';
  return isHigh || inMs <= 30 * 24 * HOUR_MS ? 'soon' : null;
}
