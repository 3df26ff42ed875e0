import { type DoctorFinding, type DoctorReport, isAlarm } from './doctor.ts';
import type { Drill } from './drill.ts';

/**
 * - `named`: the drill's rules reported the cause and all subjects.
 * - `partly`: they reported something, but not the cause or not all subjects.
 * - `unchecked`: it said that it could not be checked.
 * - `silent`: none of these. This is the correct outcome of a drill without an incident.
 */
export type Outcome = 'named' | 'partly' | 'unchecked' | 'silent';

export interface Verdict {
  readonly outcome: Outcome;
  /** Findings of the rules that name the drill's cause. */
  readonly own: readonly DoctorFinding[];
  /** Why those rules could not be checked. */
  readonly reasons: readonly string[];
  /** Alarms of rules that the drill does not expect, and of its own rule if they blame somebody else. */
  readonly falseFindings: readonly DoctorFinding[];
  readonly hasAlarm: boolean;
  readonly exitCode: number | null;
}

const CLIENT = /^127\.0\.0\.(?!1$)\d+$/;
const MEMBER = /^127\.0\.0\.1:\d+$/;

/** Returns the paths, client addresses and `host:port` of members in a finding's subject. */
function namesIn({ subject }: DoctorFinding): string[] {
  const words = JSON.stringify(subject ?? null).split(/[\s",;()]+/);
  return words.map((word) => word.replace(/^(127\.0\.0\.(?!1:)\d+):\d+$/, '$1'));
}

/** Returns whether a rule names the drill's cause. */
export function isOwnRule(
  { rule, alsoNamedBy = [] }: Pick<Drill, 'rule' | 'alsoNamedBy'>,
  id: string,
): boolean {
  return id === rule || alsoNamedBy.includes(id);
}

/** The fix is judged apart, because it may list several causes to look for. */
function namesCause(
  { says, advises }: Pick<Drill, 'says' | 'advises'>,
  { text, evidence, fix }: DoctorFinding,
): boolean {
  const hasOne = (within: string, words: readonly string[]): boolean =>
    words.some((word) => within.toLowerCase().includes(word.toLowerCase()));
  return hasOne(`${text} ${evidence}`, says) && (advises === undefined || hasOne(fix, advises));
}

/** Compares a report of `doctor` with what the drill staged. */
export function judge(
  drill: Pick<Drill, 'rule' | 'alsoNamedBy' | 'consequences' | 'says' | 'advises'>,
  subjects: readonly string[],
  { findings, ended = [], unchecked, exitCode }: DoctorReport & { readonly ended?: readonly DoctorFinding[] },
): Verdict {
  const { consequences = [] } = drill;
  const isOwn = (each: { readonly rule: string }): boolean => isOwnRule(drill, each.rule);
  const blamesOther = (finding: DoctorFinding): boolean =>
    [CLIENT, MEMBER].some((kind) => {
      const named = namesIn(finding).filter((name) => kind.test(name));
      const staged = subjects.filter((name) => kind.test(name));
      return staged.length > 0 && named.length > 0 && !named.some((name) => staged.includes(name));
    });
  const isConsequence = ({ rule, text }: DoctorFinding): boolean =>
    consequences.some((each) =>
      typeof each === 'string' ? each === rule : each.rule === rule && text.includes(each.says),
    );
  const falseFindings = findings
    .filter(isAlarm)
    .filter((each) => (isOwn(each) ? blamesOther(each) : !isConsequence(each)));
  const own = [...findings, ...ended].filter(isOwn);
  const named = new Set(own.flatMap(namesIn));
  const hasCause = own.some((finding) => namesCause(drill, finding));
  const found = hasCause && subjects.every((subject) => named.has(subject)) ? 'named' : 'partly';
  const reasons = unchecked.filter(isOwn).map(({ reason }) => reason);
  const missed = reasons.length > 0 ? 'unchecked' : 'silent';
  return {
    outcome: own.length > 0 ? found : missed,
    own,
    reasons,
    falseFindings,
    hasAlarm: findings.some(isAlarm),
    exitCode,
  };
}
