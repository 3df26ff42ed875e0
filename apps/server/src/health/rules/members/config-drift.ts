import { bytes } from '@vivarium/base';
import type { MemberView } from '@vivarium/contract';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { sayCommon } from '../../engine/say.ts';
import { aboutMember, type MemberName, namesOf } from '../../engine/subjects.ts';
import { conf, envi } from '../../facts/commands.ts';
import { outliers } from '../../facts/majority.ts';
import { heapBytes } from '../../facts/releases.ts';
import { status } from '../../facts/status.ts';
import type { Change } from '../../fixes/goal.ts';
import { look } from '../../fixes/look.ts';
import { say as sayFix } from '../../fixes/say.ts';
import { configure, raiseHeap, wanting } from '../../fixes/steps.ts';
import { say } from './say.ts';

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
/** A lower value of these refuses nobody. */
const NO_LIMITS = ['minSessionTimeout', 'electionAlg'];
/** Without lines of their own, the session timeouts are these multiples of `tickTime`. */
const TICKS: Readonly<Record<string, number>> = { minSessionTimeout: 2, maxSessionTimeout: 20 };
/** Heaps count as equal within this factor, because the garbage collector changes the reported size. */
const HEAP_FACTOR = 1.25;

interface Drift {
  readonly member: MemberName;
  readonly name: string;
  readonly own: string;
  readonly usual: string;
  readonly others: string;
  /** The usual value as zoo.cfg has it, or the usual heap in MiB. */
  readonly wanted: string;
  /** Whether the member's own value is the higher limit. */
  readonly isHigher: boolean;
  readonly isHarmful: boolean;
}

export const configDrift = defineRule({
  id: 'config-drift',
  level: 'soon',
  title: say((t) => t.configDrift.title),
  when: 'a member’s timeouts, connection limit or heap differ from those of the others',
  needs: { status },
  uses: { conf, envi },
  check({ status: { members, standing }, conf: confs = [], envi: envis = [] }, { gapsOf }) {
    if (members.length < 2 || standing.verdict.kind === 'split') return { isUnused: true };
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
    const found = members.flatMap((member): FindingDraft[] => {
      const own = drifts.filter((each) => each.member === member);
      if (own.length === 0) return [];
      const level = own.some(({ isHarmful }) => isHarmful) ? 'soon' : 'advice';
      const words = say((t) => t.configDrift.found(member.name, own));
      return [{ ...aboutMember(member), level, ...wanting(words, goalOf(member, own)) }];
    });
    const gaps = [...gapsOf(conf), ...gapsOf(envi)];
    if (gaps.length === 0 && confs.length < 2)
      gaps.push({ code: 'pending', reason: sayCommon((t) => t.pending('conf')) });
    return { found, gaps };
  },
});

/** Raises a member's limits to those of the others. Higher ones are only named. */
function goalOf(member: MemberView, drifts: readonly Drift[]): Change | null {
  const tick = Number(drifts.find(({ name }) => name === 'tickTime')?.own);
  const explicit = drifts.filter(({ name, own }) => Number(own) !== tick * (TICKS[name] ?? Number.NaN));
  const raised = explicit.filter(({ isHigher }) => !isHigher);
  if (raised.length === 0) return null;
  const heap = raised.find(({ name }) => name === 'heap');
  const lines = raised.filter((each) => each !== heap).map(({ name, wanted }) => [name, wanted]);
  const higher = explicit.flatMap(({ name, isHigher }) => (isHigher ? name : [])).join(', ');
  const edits = [
    look(sayFix((t) => t.intendedSettings(member.name))),
    ...(lines.length === 0 ? [] : [configure([member], { set: Object.fromEntries(lines) })]),
    ...(heap === undefined ? [] : [raiseHeap([member], Number(heap.wanted))]),
  ];
  const afterwards = higher === '' ? [] : [look(sayFix((t) => t.higherSettings(member.name, higher)))];
  return { kind: 'change', members: [member], edits, afterwards };
}

type Values<T> = readonly { readonly member: MemberName; readonly value: T }[];

function settingDrifts(name: string, values: Values<string>): Drift[] {
  const { odd, usual = '' } = outliers(values, ({ value }) => value);
  const others = namesOf(values.flatMap(({ member, value }) => (value === usual ? member : [])));
  // For maxClientCnxns, 0 means no limit.
  const size = (value: string): number => Number(value) || Number.POSITIVE_INFINITY;
  return odd.map(({ member, value }) => ({
    ...{ member, name, own: value, usual, others, wanted: usual, isHarmful: true },
    isHigher: !NO_LIMITS.includes(name) && size(value) > size(usual),
  }));
}

function heapDrifts(values: Values<number>): Drift[] {
  const usual = values.map(({ value }) => value).sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
  const odd = values.filter(({ value }) => Math.max(value / usual, usual / value) > HEAP_FACTOR);
  const others = namesOf(values.flatMap((each) => (odd.includes(each) ? [] : each.member)));
  const wanted = `${Math.round(usual / 2 ** 20)}`;
  return odd.map(({ member, value }) => ({
    ...{ member, name: 'heap', own: bytes(value), usual: bytes(usual), others, wanted },
    isHigher: value > usual,
    isHarmful: value < 0.6 * usual,
  }));
}
