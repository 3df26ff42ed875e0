import type { MissingData } from '../../engine/collector.ts';
import { OPEN_FILES } from '../../engine/diagnostic-command.ts';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutEnsemble, aboutMember, type MemberIdentity, namesOf } from '../../engine/subjects.ts';
import { hash } from '../../facts/commands.ts';
import { type Differences, differences } from '../../facts/differences.ts';
import type { MemberState } from '../../facts/member-state.ts';
import { isServing, status, unansweredGaps } from '../../facts/status.ts';
import { localize } from './localize.ts';

/** Znodes that a finding names. */
const NAMED_MAX = 10;

export const dataDiffers = defineRule({
  id: 'data-differs',
  area: 'data',
  level: 'now',
  title: localize((t) => t.dataDiffers.title),
  when: 'members have different digests or znode counts at the same zxid, or different znodes after a sync',
  command: OPEN_FILES,
  procedure: 'replace',
  needs: { status, differences },
  uses: { hash },
  check({ status: { members, standing }, differences: facts }, { gapsOf }) {
    const { kind } = standing.verdict;
    if (members.length < 2 || kind === 'split' || members.some(({ mode }) => mode === 'standalone'))
      return { isUnused: true };
    const { comparison, agreeing, isComparing, error } = facts;
    const findings = findingsOf(facts, members);
    const gaps: MissingData[] = [];
    if (isComparing && comparison === null)
      gaps.push({ code: 'comparing', reason: localize((t) => t.dataDiffers.comparing), isPending: true });
    if (findings.length > 0 || gaps.length > 0) return { findings, gaps };
    if (kind !== 'led' && kind !== 'leaderUnseen')
      return { gaps: [{ code: 'noLeader', reason: localizeCommon((t) => t.noLeader) }] };
    const read = comparison?.isWhole === true ? comparison.members.map(({ name }) => name) : [];
    const open = members.filter(({ name }) => !agreeing.includes(name) && !read.includes(name));
    if (open.some(isServing)) {
      const reason = localize((t) =>
        t.dataDiffers.undecided(namesOf(open.filter(isServing)), comparison?.znodes),
      );
      gaps.push(...gapsOf(hash), { code: 'undecided', reason });
      if (error !== null)
        gaps.push({ code: 'readFailed', reason: localizeCommon((t) => t.readFailed('znodes', error)) });
    }
    const silent = open.filter((each) => !isServing(each));
    return { gaps: [...gaps, ...unansweredGaps('hash', silent)] };
  },
});

function findingsOf(
  { signs, comparison, isComparing }: Differences,
  members: readonly MemberState[],
): FindingDraft[] {
  const all = comparison?.differences ?? [];
  const isCleared =
    all.length === 0 && comparison?.isWhole === true && comparison.members.length === members.length;
  // Weaker signs wait for the comparison, which can disprove them.
  const sign = signs.find(
    ({ kind }) => kind === 'hash' || !(isCleared || (isComparing && comparison === null)),
  );
  const cases = all.length > 0 ? all : sign === undefined ? [] : [sign];
  const level = all.length > 0 ? 'now' : isCleared ? 'advice' : sign?.kind === 'hash' ? 'now' : 'soon';
  const isAbout = (member: MemberIdentity | null, { odd }: { odd: readonly MemberIdentity[] }): boolean =>
    member === null ? odd.length === 0 : odd.some(({ address }) => address === member.address);
  return [...members, null].flatMap((member): FindingDraft[] => {
    if (!cases.some((each) => isAbout(member, each))) return [];
    const own = all.filter((each) => isAbout(member, each));
    const texts = localize((t) =>
      t.dataDiffers.found({
        name: member?.name ?? null,
        sign,
        named: own.slice(0, NAMED_MAX),
        n: own.length,
        comparison,
        isSure: level === 'now',
      }),
    );
    const about = member === null ? aboutEnsemble(members) : aboutMember(member);
    const link = own[0] === undefined ? about.link : { page: 'tree', search: { path: own[0].path } };
    return [{ ...about, link, level, texts }];
  });
}
