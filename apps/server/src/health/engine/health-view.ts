import type { FindingText } from '@vivarium/base';
import type {
  Finding,
  FindingLevel,
  HealthVerdict,
  HealthView,
  LocalText,
  MuteView,
  PassedCheck,
  UncheckedRule,
} from '@vivarium/contract';
import { UNITS_NAMED_MAX } from '@vivarium/contract';
import { type MaintenanceState, NO_MAINTENANCE } from '../facts/maintenance.ts';
import { maintenanceMuteOf } from '../maintenance/coverage.ts';
import { absorbSymptoms, type CheckWithFinding } from './absorb.ts';
import { blockedAsOne } from './blocked-gaps.ts';
import { type HealthCheck, isFiring, type RuleResult } from './checks.ts';
import { worstFirst } from './levels.ts';
import { localizeCommon } from './localize.ts';
import { type ExplainedGap, explainerOf } from './outage-gaps.ts';
import { type IsMuted, pendingProblemsOf } from './pending-problems.ts';
import type { Rule } from './rule.ts';

/** The verdict is partial if a larger share of the rules could not be checked. */
const UNCHECKED_MAX = 1 / 3;
/** The gap of a rule that has checked only a sample. Every large tree has it, so it does not make the verdict partial. */
export const SAMPLED = 'sampled';
/** Findings that are listed for one rule. Muted ones do not count. */
const LISTED_MAX = 50;

export type MuteOf = (id: string, level: FindingLevel, units?: readonly string[]) => MuteView | null;

export interface ViewInputs {
  readonly results: readonly RuleResult[];
  readonly muteOf: MuteOf;
  readonly isMuted?: IsMuted;
  readonly maintenance?: MaintenanceState;
  /** Whether all members have been polled, and none answers. */
  readonly isUnreachable: boolean;
  /** Names of the members that have just returned from an outage. */
  readonly returned?: readonly string[];
}

export type HealthSummary = Omit<HealthView, 'coverage' | 'checkedAtMs'>;

/** Sums up the results of the rules. */
export function healthOf({
  results,
  muteOf,
  isMuted = () => false,
  maintenance = NO_MAINTENANCE,
  isUnreachable,
  returned,
}: ViewInputs): HealthSummary {
  const candidates: CheckWithFinding[] = [];
  const passed: HealthView['passed'] = [];
  const partlyPassed: PassedCheck[] = [];
  const unchecked: UncheckedRule[] = [];
  const explain = explainerOf(results, returned);
  const asOne = blockedAsOne(results.flatMap(({ gaps }) => gaps));
  let isOpen = false;
  for (const result of results) {
    const { rule, checks, gaps, isUnused, isSettled, hasRun } = result;
    const own = checks.map((each) => withFinding(rule, each, muteOf, maintenance));
    const all = own.filter(isFiring);
    // A summary goes first, so that the limit does not separate it from its parts.
    const open = worstFirst(all.filter(({ finding }) => finding.mute === null)).toSorted(
      (a, b) => Number(a.found.partOf !== undefined) - Number(b.found.partOf !== undefined),
    );
    const unlisted = new Set(open.slice(LISTED_MAX));
    candidates.push(...own.filter((each) => !unlisted.has(each)));
    const missing: ExplainedGap[] = gaps.map(explain).map(asOne);
    if (unlisted.size > 0)
      missing.push({ code: 'tooMany', reason: localizeCommon((t) => t.tooMany(unlisted.size)) });
    const [suspect] = worstFirst(own.filter((each) => !isFiring(each)));
    if (suspect !== undefined)
      missing.push({
        code: 'suspected',
        reason: localizeCommon((t, l) => t.suspected(suspect.finding.text[l])),
        isPending: true,
      });
    isOpen ||= gaps.some(({ isPending, withholdsVerdict }) => withholdsVerdict || (isPending && !isSettled));
    isOpen ||=
      !(rule.hasSpikes && isSettled) && own.some(({ hasPending, level }) => hasPending && level !== 'advice');
    if (missing.length > 0) unchecked.push(uncheckedOf(rule, missing));
    if (all.length > 0 || isUnused === true) continue;
    if (missing.length === 0) passed.push(passedOf(result));
    else if (hasRun && missing.every(({ code, outage }) => code === 'unanswered' && outage !== undefined))
      partlyPassed.push({
        ...passedOf(result),
        without: [...new Set(missing.flatMap(({ members = [] }) => members))],
      });
  }
  const findings = absorbSymptoms(candidates);
  const outages = results.flatMap(({ rule }) => (rule.isOutage ? rule.id : []));
  const isUnknown = isUnreachable && !hasCause(findings, outages);
  const pending = unchecked.filter(({ isPending }) => isPending).length;
  const isPartial = results.some(({ gaps }) => gaps.some(({ code }) => code === 'private'));
  const counts = {
    passed: passed.length,
    unchecked: unchecked.length - pending,
    pending,
    ...(isPartial && { isPartial }),
  };
  return {
    verdict: verdictOf(findings, counts, isUnknown ? 'unknown' : isOpen ? 'checking' : 'healthy', unchecked),
    findings,
    pendingProblems: pendingProblemsOf(candidates, isMuted, LISTED_MAX),
    limits: Object.fromEntries(
      results.flatMap(({ rule, limit }) => (limit === null ? [] : [[rule.id, limit]])),
    ),
    ...(maintenance.active.length > 0 && { maintenance: [...maintenance.active] }),
    passed,
    partlyPassed,
    unchecked,
  };
}

function passedOf({ rule: { id, title }, summary, summaryLimit }: RuleResult): PassedCheck {
  const check: PassedCheck = { rule: id, title, summary: summary ?? null };
  if (summaryLimit !== undefined) check.summaryLimit = summaryLimit;
  return check;
}

/** Counts findings by level, without symptoms. `otherwise` is the state if nothing needs action; `unknown` always prevails. */
export function verdictOf(
  findings: readonly Pick<Finding, 'rule' | 'level' | 'mute' | 'symptomOf'>[],
  counts: Pick<HealthVerdict, 'passed' | 'unchecked' | 'pending' | 'isPartial'>,
  otherwise: HealthVerdict['state'],
  uncheckedRules: readonly UncheckedRule[],
): HealthVerdict {
  const causes = findings.filter(({ symptomOf }) => symptomOf === undefined);
  const open = causes.filter(({ mute }) => mute === null);
  const { passed, unchecked, pending } = counts;
  const at = (level: FindingLevel): number => open.filter((each) => each.level === level).length;
  const worst = (['now', 'soon'] as const).find((level) => at(level) > 0);
  const sampled = uncheckedRules.filter(({ gaps }) => gaps?.every(({ code }) => code === SAMPLED));
  // As for any rule that has run, one with findings is not part of the total.
  const failed = sampled.filter(({ rule }) => findings.some((each) => each.rule === rule));
  const isPartial =
    unchecked - sampled.length > UNCHECKED_MAX * (passed + unchecked + pending - failed.length);
  return {
    ...counts,
    state: otherwise === 'unknown' ? otherwise : (worst ?? otherwise),
    now: at('now'),
    soon: at('soon'),
    advice: at('advice'),
    muted: causes.length - open.length,
    ...(isPartial ? { isPartial } : {}),
  };
}

/** Whether a finding explains why nothing answers, such as an expired certificate. */
function hasCause(findings: readonly Finding[], outages: readonly string[]): boolean {
  return findings.some(
    ({ rule, level, isUnconfirmed }) => level === 'now' && !isUnconfirmed && !outages.includes(rule),
  );
}

function withFinding(
  rule: Rule,
  check: HealthCheck,
  muteOf: MuteOf,
  maintenance: MaintenanceState,
): CheckWithFinding & Pick<Finding, 'level'> {
  const finding = findingOf(rule, check);
  // Looking a mute up can end it, which a mere suspicion must not do.
  const own = isFiring(check) ? muteOf(check.id, finding.level, check.units) : null;
  const mute = own ?? maintenanceMuteOf(maintenance, rule.id, check);
  return { ...check, finding: { ...finding, mute }, level: finding.level };
}

export function findingOf(rule: Rule, check: HealthCheck): Finding {
  const { id, found, sinceMs, units, partialMutes, isUnconfirmed } = check;
  const { subject, texts, level = rule.level } = found;
  const part = (name: keyof FindingText): LocalText => ({ en: texts.en[name], zh: texts.zh[name] });
  return {
    id,
    rule: rule.id,
    level,
    subject,
    text: part('text'),
    evidence: isUnconfirmed ? localizeCommon((t, l) => t.unconfirmed(texts[l].evidence)) : part('evidence'),
    source: part('source'),
    consequence: part('consequence'),
    fix: part('fix'),
    copy: found.copy ?? null,
    ...(found.procedure && { procedure: found.procedure }),
    link: found.link ?? null,
    value: found.value ?? null,
    sinceMs,
    dueMs: found.dueMs ?? null,
    mute: null,
    ...(units.length > 0 && { units: units.slice(0, UNITS_NAMED_MAX) }),
    ...(partialMutes.length > 0 && { partialMutes: [...partialMutes] }),
    ...(isUnconfirmed && { isUnconfirmed }),
  };
}

function uncheckedOf({ id, title }: Rule, missingData: readonly ExplainedGap[]): UncheckedRule {
  const distinct = (texts: readonly string[]): string[] => [...new Set(texts)];
  return {
    rule: id,
    title,
    reason: {
      en: distinct(missingData.map(({ reason }) => reason.en)).join(' '),
      zh: distinct(missingData.map(({ reason }) => reason.zh)).join(''),
    },
    gaps: missingData.map(({ code, reason, setting = null, outage }) => ({
      code,
      reason,
      setting,
      ...(outage && { outage }),
    })),
    setting: distinct(missingData.flatMap(({ setting }) => setting ?? [])).join('\n') || null,
    isPending: missingData.some(({ isPending }) => isPending === true),
  };
}
