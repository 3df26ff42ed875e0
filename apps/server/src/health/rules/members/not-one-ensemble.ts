import { isSilent } from '@vivarium/timeline';
import { SERVER_LINES } from '../../engine/diagnostic-command.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { status, unansweredGaps } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const notOneEnsemble = defineRule({
  id: 'not-one-ensemble',
  area: 'quorum',
  level: 'now',
  title: localize((t) => t.notOneEnsemble.title),
  when: 'one of several servers is running in standalone mode',
  command: SERVER_LINES,
  procedure: 'restore',
  needs: { status },
  check({ status: { members, standing } }) {
    if (members.length < 2 && standing.verdict.kind !== 'split') return { isUnused: true };
    const alone = members.filter((each) => each.mode === 'standalone' && !isSilent(each));
    if (alone.length === 0) return { gaps: unansweredGaps('srvr', members.filter(isSilent)) };
    if (members.some(({ mode }) => mode !== null && mode !== 'standalone'))
      return {
        findings: alone.map((member) => ({
          ...aboutMember(member),
          texts: localize((t) => ({
            ...t.notOneEnsemble.found(member.name),
            ...t.notOneEnsemble.stray(member.name),
          })),
        })),
      };
    const texts = localize((t) => ({
      ...t.notOneEnsemble.found(namesOf(alone)),
      ...(members.length === 1 ? t.notOneEnsemble.shared(namesOf(alone)) : {}),
    }));
    return { findings: [{ ...aboutEnsemble(members), texts }] };
  },
});
