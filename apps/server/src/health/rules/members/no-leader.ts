import { defineRule } from '../../engine/rule.ts';
import { sayCommon } from '../../engine/say.ts';
import { aboutEnsemble, namesOf } from '../../engine/subjects.ts';
import { acceptsWrites, isSilent, isUnresolved, status } from '../../facts/status.ts';
import { controlSteps } from '../../fixes/embedded.ts';
import { withSteps } from '../../fixes/steps.ts';
import { say } from './say.ts';

export const noLeader = defineRule({
  id: 'no-leader',
  level: 'now',
  title: say((t) => t.noLeader.title),
  when: 'there is no leader, or the ensemble is not observed',
  holdMs: 5_000,
  alert: { forMs: 10_000, calmMs: 5_000 },
  isOutage: true,
  needs: { status },
  check({ status: { members, standing, isStarting } }) {
    const { verdict } = standing;
    const { kind } = verdict;
    const isUncertain = 'isUncertain' in verdict;
    if (acceptsWrites(verdict) && !isUncertain) return {};
    if (kind === 'unknown' || kind === 'leaderUnseen' || isStarting)
      return { gaps: [{ code: 'noLeader', reason: sayCommon((t) => t.noLeader), isPending: true }] };
    const silent = namesOf(members.filter(isSilent));
    const electing = namesOf(members.filter((each) => !isSilent(each) && each.mode === 'looking'));
    const isEnough =
      ('answering' in verdict && verdict.answering >= verdict.needed) || (silent === '' && !isUncertain);
    const words = say((t) =>
      kind === 'unreachable'
        ? t.noLeader.unreachable({ silent, isUncertain, isUnresolved: members.some(isUnresolved) })
        : members.length === 1 && silent === '' && !isUncertain
          ? t.noLeader.alone(namesOf(members))
          : t.noLeader.found({ silent, electing, isEnough, isUncertain }),
    );
    // If nothing answers, the addresses may be wrong; if enough members run, starting more does not help.
    const starting = kind === 'unreachable' || isEnough ? [] : members.filter(isSilent);
    const goal = { kind: 'run', members: starting } as const;
    const steps = controlSteps(standing, members);
    return {
      found: [{ ...aboutEnsemble(members), ...withSteps(words, steps), goal, isUnobserved: isUncertain }],
    };
  },
});
