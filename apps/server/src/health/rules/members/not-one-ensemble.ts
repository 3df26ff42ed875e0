import { SERVER_LINES } from '../../engine/look.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble, namesOf } from '../../engine/subjects.ts';
import { isSilent, status, unanswered } from '../../facts/status.ts';
import { say } from './say.ts';

export const notOneEnsemble = defineRule({
  id: 'not-one-ensemble',
  level: 'now',
  title: say((t) => t.notOneEnsemble.title),
  when: 'one of several servers runs standalone',
  command: SERVER_LINES,
  procedure: 'restore',
  needs: { status },
  check({ status: { members, standing } }) {
    const { verdict } = standing;
    if (members.length < 2) return { isUnused: true };
    const alone = members.filter(({ id }) => verdict.kind === 'split' && verdict.standalone.includes(id));
    if (alone.length === 0) return { gaps: unanswered('srvr', members.filter(isSilent)) };
    const words = say((t) => t.notOneEnsemble.found(namesOf(alone)));
    return { found: [{ ...aboutEnsemble(members), words }] };
  },
});
