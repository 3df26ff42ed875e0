import { isAnswering } from '@vivarium/timeline';
import { SERVER_LINES } from '../../engine/diagnostic-command.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble, namesOf } from '../../engine/subjects.ts';
import { isServing, status, unansweredGaps } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const twoLeaders = defineRule({
  id: 'two-leaders',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.twoLeaders.title),
  when: 'two members claim to be the leader',
  // Longer than syncLimit (10 s by default), after which a leader that is cut off from its followers steps down.
  pendingMs: 15_000,
  alert: { forMs: 15_000, resolveAfterMs: 15_000 },
  command: SERVER_LINES,
  procedure: 'restore',
  needs: { status },
  check({ status: { members } }) {
    const leaders = members.filter(
      (each) => isAnswering(each) && each.mode === 'leader' && (each.thread ?? 'running') === 'running',
    );
    if (leaders.length < 2) return { gaps: members.some(isServing) ? [] : unansweredGaps('srvr', members) };
    const texts = localize((t) => t.twoLeaders.found(namesOf(leaders)));
    return { findings: [{ ...aboutEnsemble(members), value: leaders.length, texts }] };
  },
});
