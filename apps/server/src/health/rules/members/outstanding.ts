import { measured } from '../../engine/measured.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember } from '../../engine/subjects.ts';
import { isServing, statusWithCounters, unansweredGaps } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const outstanding = defineRule({
  id: 'outstanding',
  area: 'latency',
  level: 'now',
  title: localize((t) => t.outstanding.title),
  when: 'a member’s outstanding requests exceed the limit',
  limit: 10,
  hasSpikes: true,
  pendingMs: 30_000,
  command: 'echo cons | nc HOST PORT',
  needs: { status: statusWithCounters },
  check({ status: { members } }, { limit }) {
    const serving = members.filter(isServing);
    const findings = serving.flatMap((member): FindingDraft[] => {
      const value = member.outstanding ?? 0;
      if (value <= limit) return [];
      return [
        {
          ...aboutMember(member),
          value,
          texts: localize((t) => t.outstanding.found(member.name, value, limit)),
        },
      ];
    });
    return {
      findings,
      gaps: unansweredGaps(
        'srvr',
        members.filter((each) => !isServing(each) || each.outstanding === null),
      ),
      ...measured(Math.max(0, ...serving.map(({ outstanding }) => outstanding ?? 0)), limit),
    };
  },
});
