import { reasonText } from '@vivarium/base';
import type { ReasonView } from '@vivarium/contract';
import { readConfiguration, setUpFaults, type ToldList } from '@vivarium/observe';
import { hasServerLines } from '../../../source/ensemble/members/server-lines.ts';
import { SERVER_LINES } from '../../engine/diagnostic-command.ts';
import { defineRule, type FindingDraft, type RuleOutcome } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, namesOf } from '../../engine/subjects.ts';
import { conf } from '../../facts/commands.ts';
import type { MemberAnswer } from '../../facts/member-history.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { type ServedSettings, servedSettings } from '../../facts/served-settings.ts';
import { hasStartedSince, isServing, status, unansweredGaps } from '../../facts/status.ts';
import { localize } from './localize.ts';

export const memberSetUp = defineRule({
  id: 'member-set-up',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.memberSetUp.title),
  when: 'members have different server lists, share an ID, or reject each other',
  pendingMs: 5_000,
  command: SERVER_LINES,
  procedure: 'restart',
  needs: { status },
  uses: { conf, servedSettings },
  check({ status: { members, standing }, conf: confs = [], servedSettings: served = [] }, { gapsOf }) {
    if (members.length < 2 && standing.reasons.length === 0) return { isUnused: true };
    const named = (ids: readonly number[]) => members.filter(({ id }) => ids.includes(id));
    const lists = listsOf(members, confs, served);
    const isReported = standing.reasons.some(({ kind }) => kind === 'listsDiffer');
    const reasons = [...standing.reasons, ...(isReported ? [] : differencesOf(lists))];
    const findings = reasons.flatMap((reason): FindingDraft[] => {
      const seers = namesOf(named(reason.seenBy));
      const [odd] = reason.kind === 'listsDiffer' ? named([reason.by]) : [];
      const about = odd === undefined ? aboutEnsemble(members) : aboutMember(odd);
      switch (reason.kind) {
        case 'listsDiffer': {
          const sizes = sizesOf(lists, [reason.by, reason.seenBy[0]]);
          const texts = localize((t) =>
            t.memberSetUp.lists({ ...reason, name: odd?.name ?? `${reason.by}`, seers, sizes }),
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
    if (members.some(({ embedded }) => embedded)) return { findings };
    const unread = members.filter(({ id }) => !lists.some((each) => each.id === id));
    const isUnknown: RuleOutcome['isUnknown'] = ({ phase, value: { about, witness } }) => {
      if (phase !== 'firing' || !about?.includes(' server.')) return undefined;
      const subject = members.find(({ name }) => name === witness);
      // Vivarium's own server reports a difference in `srvr`, so its silence about it is evidence.
      if (subject === undefined || (isServing(subject) && subject.version?.includes('-vivarium-')))
        return false;
      return unread.includes(subject) || lists.length < 2;
    };
    if (unread.length === 0) return { findings, isUnknown };
    const gaps = gapsOf(conf);
    // ZooKeeper 3.4 shows its server lines nowhere.
    const isExplained = gaps.length > 0 || lists.length === 0;
    const missed = unansweredGaps('conf', unread).map((gap) => ({
      ...gap,
      wasOut: gap.code === 'unanswered',
    }));
    return { findings, isUnknown, gaps: isExplained ? gaps : missed };
  },
});

/**
 * Returns the server lists that were read since their members started, except those that were read before a `reconfig`.
 * Static lists have the version 0.
 */
function listsOf(
  members: readonly MemberState[],
  confs: readonly MemberAnswer<ReadonlyMap<string, string>>[],
  served: readonly ServedSettings[],
): ToldList[] {
  const lists = members.flatMap((member) => {
    const { id } = member;
    const answer = confs.find((each) => each.member.id === id && !hasStartedSince(member, each.atMs));
    const confText = [...(answer?.value ?? [])].map((pair) => pair.join('=')).join('\n');
    const text = hasServerLines(confText) ? confText : served.find((each) => each.member.id === id)?.config;
    if (text == null || !hasServerLines(text) || !isServing(member) || member.isShared) return [];
    return { id, text, version: BigInt(`0x${/^version=([\da-f]+)/m.exec(text)?.[1] ?? 0}`) };
  });
  return lists.filter(({ version }) => lists.every((other) => other.version <= version));
}

/** Returns the numbers of servers that two members list; null if they are unknown or equal. */
function sizesOf(
  lists: readonly ToldList[],
  ids: readonly (number | undefined)[],
): { theirs: number; ours: number } | null {
  const [theirs, ours] = ids.map((id) => {
    const text = lists.find((each) => each.id === id)?.text;
    return text === undefined ? undefined : readConfiguration(text).members.size;
  });
  return theirs === undefined || ours === undefined || theirs === ours ? null : { theirs, ours };
}

function differencesOf(lists: readonly ToldList[]): ReasonView[] {
  return setUpFaults(lists, null).map(({ fault, seenBy }) => ({
    ...fault,
    seenBy: [...seenBy],
    dataSource: 'config',
  }));
}
