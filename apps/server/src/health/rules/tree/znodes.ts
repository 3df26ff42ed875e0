import { HOUR_MS } from '@vivarium/timeline';
import { measured } from '../../engine/measured.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { status } from '../../facts/status.ts';
import { znodeCount } from '../../facts/znode-count.ts';
import { localize } from './localize.ts';

/** Yesterday's tree counts as having at least this many znodes, or any new data in a small tree would be growth. */
const ZNODES_MIN = 50_000;

export const znodes = defineRule({
  id: 'znodes',
  area: 'data',
  level: 'soon',
  title: localize((t) => t.znodes.title),
  when: 'daily growth in the number of znodes exceeds the limit, as a percentage, in a tree of at least 50,000 znodes',
  limit: 20,
  alert: { forMs: 0, resolveAfterMs: HOUR_MS },
  command: 'getAllChildrenNumber /',
  needs: { znodeCount, status },
  check({ znodeCount: { now, dayAgo }, status: { members } }, { limit }) {
    const factor = 1 + limit / 100;
    if (now <= factor * ZNODES_MIN) return { summary: localize((t) => t.znodes.small(now)) };
    if (dayAgo === null) return { gaps: [{ code: 'tooEarly', reason: localize((t) => t.znodes.tooEarly) }] };
    const value = Math.round((100 * (now - dayAgo)) / Math.max(1, dayAgo));
    if (now <= factor * dayAgo) return measured(value, limit, '%');
    const texts = localize((t) => t.znodes.found({ now, dayAgo, percent: value }));
    return { findings: [{ ...aboutEnsemble(members), link: { page: 'metrics', search: {} }, value, texts }] };
  },
});
