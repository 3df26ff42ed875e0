import { count, plain } from '@vivarium/base';
import { SERVER_LINES } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule } from '../../engine/rule.ts';
import { aboutEnsemble } from '../../engine/subjects.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const evenVoters = defineRule({
  id: 'even-voters',
  area: 'quorum',
  level: 'advice',
  title: localize((t) => t.evenVoters.title),
  when: 'the number of voters is even',
  command: SERVER_LINES,
  needs: { status },
  check({ status: { members, standing } }) {
    const { verdict, reasons } = standing;
    const even = reasons.find((each) => each.kind === 'evenVoters');
    if (even !== undefined)
      return {
        findings: [{ ...aboutEnsemble(members), texts: localize((t) => t.evenVoters.found(even.voters)) }],
      };
    if ('voters' in verdict) return { summary: plain(count(verdict.voters)) };
    return members.length < 2
      ? { isUnused: true }
      : { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
  },
});
