import { reasonText } from '@vivarium/base';
import { SERVER_LINES } from '../../engine/look.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { status } from '../../facts/status.ts';
import { say } from './say.ts';

export const memberSetUp = defineRule({
  id: 'member-set-up',
  level: 'soon',
  title: say((t) => t.memberSetUp.title),
  when: 'members have different server lists, use one id twice, or refuse each other',
  holdMs: 5_000,
  command: SERVER_LINES,
  procedure: 'restart',
  needs: { status },
  uses: { conf },
  check({ status: { members, standing } }, { gapsOf }) {
    if (members.length < 2 && standing.reasons.length === 0) return { isUnused: true };
    const named = (ids: readonly number[]) => members.filter(({ id }) => ids.includes(id));
    const found = standing.reasons.flatMap((reason): FindingDraft[] => {
      const seers = namesOf(named(reason.seenBy));
      const [odd] = reason.kind === 'listsDiffer' ? named([reason.by]) : [];
      const about = odd === undefined ? aboutEnsemble(members) : aboutMember(odd);
      switch (reason.kind) {
        case 'listsDiffer': {
          const words = say((t) =>
            t.memberSetUp.lists({ ...reason, name: odd?.name ?? `${reason.by}`, seers }),
          );
          return [{ ...about, key: `server.${reason.sid}`, words }];
        }
        case 'sidTwice': {
          const words = say((t) => t.memberSetUp.sidTwice(reason.sid, seers));
          return [{ ...about, key: `myid=${reason.sid}`, level: 'now', words }];
        }
        case 'memberRefused': {
          const why = reasonText(reason.reason);
          const words = say((t, language) => t.memberSetUp.refused(reason.at, seers, why[language]));
          return [{ ...about, key: reason.at, level: 'now', words }];
        }
        default:
          return [];
      }
    });
    // The lists are compared through `conf`, unless members report such faults themselves.
    return { found, gaps: members.some(({ embedded }) => embedded) ? [] : gapsOf(conf) };
  },
});
