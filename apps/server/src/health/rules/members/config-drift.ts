import { bytes } from '@vivarium/base';
import { localizeCommon } from '../../engine/localize.ts';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { aboutMember, type MemberIdentity, namesOf } from '../../engine/subjects.ts';
import { conf, envi } from '../../facts/commands.ts';
import { outliers } from '../../facts/majority.ts';
import { heapBytes } from '../../facts/releases.ts';
import { status } from '../../facts/status.ts';
import { localize } from './localize.ts';

/** Settings that must be equal; the last four are Keeper's. `member-set-up` compares the server lists. */
const SETTINGS = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'minSessionTimeout',
  'maxSessionTimeout',
  'maxClientCnxns',
  'electionAlg',
  'min_session_timeout_ms',
  'session_timeout_ms',
  'heart_beat_interval_ms',
  'quorum_reads',
];
/** Heaps count as equal within this factor, because the garbage collector changes the reported size. */
const HEAP_FACTOR = 1.25;

interface Drift {
  readonly member: MemberIdentity;
  readonly name: string;
  readonly own: string;
  readonly usual: string;
  readonly others: string;
  readonly isHarmful: boolean;
}

export const configDrift = defineRule({
  id: 'config-drift',
  area: 'quorum',
  level: 'soon',
  title: localize((t) => t.configDrift.title),
  when: 'a member’s timeouts, connection limit or heap size differ from the other members’',
  command: "grep -E '^(tick|init|sync|min|max|election)' zoo.cfg",
  procedure: 'restart',
  needs: { status },
  uses: { conf, envi },
  check({ status: { members, standing }, conf: confs = [], envi: envis = [] }, { gapsOf }) {
    if (
      members.length < 2 ||
      standing.verdict.kind === 'split' ||
      members.some(({ mode }) => mode === 'standalone')
    )
      return { isUnused: true };
    // In a tie, the leader's value counts as the usual one.
    const ranked = members
      .filter(({ isShared }) => isShared !== true)
      .toSorted((a, b) => Number(b.mode === 'leader') - Number(a.mode === 'leader'));
    const valuesOf = <T>(
      answers: typeof confs,
      pick: (all: ReadonlyMap<string, string>) => T | null | undefined,
    ) =>
      ranked.flatMap((member) => {
        const answer = answers.find((each) => each.member.id === member.id);
        const value = answer && pick(answer.value);
        return value === undefined || value === null ? [] : [{ member, value }];
      });
    const drifts = [
      ...SETTINGS.flatMap((name) =>
        settingDrifts(
          name,
          valuesOf(confs, (all) => all.get(name)),
        ),
      ),
      ...heapDrifts(valuesOf(envis, heapBytes)),
    ];
    const findings = members.flatMap((member): FindingDraft[] => {
      const own = drifts.filter((each) => each.member === member);
      if (own.length === 0) return [];
      const level = own.some(({ isHarmful }) => isHarmful) ? 'soon' : 'advice';
      const texts = localize((t) => t.configDrift.found(member.name, own));
      return [{ ...aboutMember(member), level, texts }];
    });
    const gaps = [...gapsOf(conf), ...gapsOf(envi)];
    if (gaps.length === 0 && confs.length < 2)
      gaps.push({ code: 'pending', reason: localizeCommon((t) => t.pending('conf')) });
    return { findings, gaps };
  },
});

type Values<T> = readonly { readonly member: MemberIdentity; readonly value: T }[];

function settingDrifts(name: string, values: Values<string>): Drift[] {
  const { odd, usual = '' } = outliers(values, ({ value }) => value);
  const others = namesOf(values.flatMap(({ member, value }) => (value === usual ? member : [])));
  return odd.map(({ member, value }) => ({ member, name, own: value, usual, others, isHarmful: true }));
}

function heapDrifts(values: Values<number>): Drift[] {
  const usual = values.map(({ value }) => value).sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
  const odd = values.filter(({ value }) => Math.max(value / usual, usual / value) > HEAP_FACTOR);
  const others = namesOf(values.flatMap((each) => (odd.includes(each) ? [] : each.member)));
  return odd.map(({ member, value }) => ({
    member,
    name: 'heap',
    own: bytes(value),
    usual: bytes(usual),
    others,
    isHarmful: value < 0.6 * usual,
  }));
}
