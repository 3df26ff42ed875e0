import { localizeCommon } from '../../engine/localize.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { stalledQueues } from '../../facts/stalled-queues.ts';
import { acceptsWrites, status } from '../../facts/status.ts';
import { localize } from './localize.ts';

/** Longer than syncLimit (10 s by default), after which a leader without followers steps down. */
const STALL_MS = 12_000;
/** The counter of an idle member can be stuck above 0, so the queues must also have grown by this much. */
const GROWTH_MIN = 2;

export const stalledWrites = defineRule({
  id: 'stalled-writes',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.stalledWrites.title),
  when: 'the members are serving requests, but nothing is being committed and requests are piling up',
  pendingMs: STALL_MS,
  isOrdinaryAtFirst: true,
  command: 'iostat -x 1 5',
  needs: { status, stalledQueues },
  check({ status: { members, standing }, stalledQueues: queues }, clock) {
    if (!acceptsWrites(standing.verdict))
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    const stalled = queues.filter(({ from, to }) => to > from);
    const sum = (part: 'from' | 'to'): number => stalled.reduce((total, each) => total + each[part], 0);
    if (sum('to') - sum('from') < GROWTH_MIN) return {};
    const sinceMs = Math.min(...stalled.map((each) => each.sinceMs));
    const texts = localize((t) =>
      t.stalledWrites.found({ from: sum('from'), to: sum('to'), ms: clock.nowMs - sinceMs }),
    );
    return { findings: [{ ...aboutEnsemble(members), sinceMs, isDated: true, texts }] };
  },
});
