import { reasonText } from '@vivarium/base';
import type { ReasonView } from '@vivarium/contract';
import { setUpFaults, type ToldList } from '@vivarium/observe';
import { hasServerLines } from '../../../source/ensemble/members/server-lines.ts';
import { SERVER_LINES } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import { type ServedSettings, servedSettings } from '../../facts/served-settings.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const memberSetUp = defineRule({
  id: 'member-set-up',
  level: 'soon',
  title: localize((t) => t.memberSetUp.title),
  when: 'members have different server lists, use one id twice, or refuse each other',
  pendingMs: 5_000,
  command: SERVER_LINES,
  procedure: 'restart',
  needs: { status },
  uses: { conf, servedSettings },
  check({ status: { members, standing }, servedSettings: served = [] }, { gapsOf }) {
    if (members.length < 2 && standing.reasons.length === 0) return { isUnused: true };
    const named = (ids: readonly number[]) => members.filter(({ id }) => ids.includes(id));
    const lists = listsIn(served);
    const isReported = standing.reasons.some(({ kind }) => kind === 'listsDiffer');
    const reasons = [...standing.reasons, ...(isReported ? [] : differencesOf(lists))];
    const findings = reasons.flatMap((reason): FindingDraft[] => {
      const seers = namesOf(named(reason.seenBy));
      const [odd] = reason.kind === 'listsDiffer' ? named([reason.by]) : [];
      const about = odd === undefined ? aboutEnsemble(members) : aboutMember(odd);
      switch (reason.kind) {
        case 'listsDiffer': {
          const texts = localize((t) =>
            t.memberSetUp.lists({ ...reason, name: odd?.name ?? `${reason.by}`, seers }),
          );
          return [{ ...about, key: `server.${reason.sid}`, texts }];
        }
        case 'sidTwice': {
          const texts = localize((t) => t.memberSetUp.sidTwice(reason.sid, seers));
          return [{ ...about, key: `myid=${reason.sid}`, level: 'now', texts }];
        }
        case 'memberRefused': {
          const why = reasonText(reason.reason);
          const texts = localize((t, language) => t.memberSetUp.refused(reason.at, seers, why[language]));
          return [{ ...about, key: reason.at, level: 'now', texts }];
        }
        default:
          return [];
      }
    });
    // Embedded members report such faults themselves.
    const isCompared = lists.length === members.length || members.some(({ embedded }) => embedded);
    return { findings, gaps: isCompared ? [] : gapsOf(conf) };
  },
});

/** Returns the members' server lists, except those that were read before a `reconfig`. Static lists have the version 0. */
function listsIn(served: readonly ServedSettings[]): ToldList[] {
  const lists = served.flatMap(({ member: { id }, config: text }) =>
    text !== null && hasServerLines(text)
      ? { id, text, version: BigInt(`0x${/^version=([\da-f]+)/m.exec(text)?.[1] ?? 0}`) }
      : [],
  );
  return lists.filter(({ version }) => lists.every((other) => other.version <= version));
}

function differencesOf(lists: readonly ToldList[]): ReasonView[] {
  return setUpFaults(lists, null).map(({ fault, seenBy }) => ({
    ...fault,
    seenBy: [...seenBy],
    means: 'config',
  }));
}
