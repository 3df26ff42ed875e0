import type { Finding, FindingSubject } from '@vivarium/contract';
import { APPLICATIONS, type CauseScope, EXPIRIES, EXPLANATIONS, type Explanation } from './causes.ts';
import { type HealthCheck, isFiring } from './checks.ts';
import { isWorse, worstFirst } from './levels.ts';
import { localizeCommon } from './localize.ts';

/** A check with the finding that it is, or will be once it fires. */
export type CheckWithFinding = HealthCheck & { readonly finding: Finding };

interface Link {
  readonly cause: CheckWithFinding;
  readonly keepsFix: boolean;
}

/**
 * Returns the findings that have lasted, worst first, each cause followed by its symptoms. A cause takes the level of
 * its worst symptom. A muted, guessed or unconfirmed cause has no symptoms, and a muted finding is no symptom.
 */
export function absorbSymptoms(all: readonly CheckWithFinding[]): Finding[] {
  const listed = all.filter(isFiring);
  const links = linksOf(listed, all);
  const explained = listed.filter((each) => links.has(each));
  const symptoms = Map.groupBy(explained, (each) => rootOf(each, links));
  const incidents = listed
    .filter((each) => !links.has(each))
    .map((root) => {
      const cause = root.finding;
      const below = worstFirst(
        (symptoms.get(root) ?? []).map((each) => asSymptom(each.finding, cause, links.get(each)?.keepsFix)),
      );
      const [worst = cause] = below;
      const level = cause.mute === null && isWorse(worst.level, cause.level) ? worst.level : cause.level;
      return { level, findings: [{ ...cause, level }, ...below] };
    });
  return worstFirst(incidents).flatMap(({ findings }) => findings);
}

/** Returns a finding as a symptom of `cause`. Only the parts of a summary can have a muted cause, and share its mute. */
function asSymptom(finding: Finding, cause: Finding, keepsFix = false): Finding {
  const symptom = { ...finding, symptomOf: cause.id, mute: cause.mute };
  if (keepsFix) return symptom;
  // A symptom's own fix can do harm while its cause lasts.
  const { procedure: _, ...rest } = symptom;
  return { ...rest, isFixHeld: true, fix: localizeCommon((t, l) => t.fixCause(cause.text[l])), copy: null };
}

function linksOf(
  listed: readonly CheckWithFinding[],
  all: readonly CheckWithFinding[],
): Map<CheckWithFinding, Link> {
  const links = new Map<CheckWithFinding, Link>();
  const open = listed.filter(({ finding }) => finding.mute === null);
  for (const part of open.filter(({ found }) => found.partOf !== undefined)) {
    const cause = listed.find(
      ({ finding, found: { key, isSummary } }) =>
        finding.rule === part.finding.rule && isSummary && key === part.found.partOf,
    );
    if (cause !== undefined && cause !== part) links.set(part, { cause, keepsFix: false });
  }
  const silent = all.filter(({ finding }) => finding.rule === 'member-silent');
  const out = [...silent, ...all.filter(({ finding }) => finding.rule === 'not-serving')];
  for (const row of EXPLANATIONS) {
    const causes = open.filter((each) => isCause(each, row) && rootOf(each, links).finding.mute === null);
    if (causes.length === 0 || (row.scope === 'quorum' && !silent.every((each) => links.has(each)))) continue;
    for (const symptom of open.filter((each) => !links.has(each) && isAmong(each, row.symptoms, row.scope))) {
      const cause = causes.find(
        (each) => rootOf(each, links) !== symptom && reaches(each, symptom, row.scope, out.length),
      );
      if (cause !== undefined) links.set(symptom, { cause, keepsFix: row.keepsFixes === true });
    }
  }
  return links;
}

function rootOf(each: CheckWithFinding, links: ReadonlyMap<CheckWithFinding, Link>): CheckWithFinding {
  const link = links.get(each);
  return link === undefined ? each : rootOf(link.cause, links);
}

function isCause(each: CheckWithFinding, { causes, only, scope }: Explanation): boolean {
  return (
    !each.found.isGuess &&
    !each.isUnconfirmed &&
    isAmong(each, causes, scope) &&
    (only?.(each.finding) ?? true)
  );
}

function isAmong(
  { finding: { rule, subject }, found: { key = '' }, isUnconfirmed }: CheckWithFinding,
  names: readonly string[],
  scope: CauseScope,
): boolean {
  const isOfApplication = subject.application !== undefined || rule.startsWith('application-');
  if (isOfApplication && names.includes(APPLICATIONS)) return scope !== 'application' || isUnconfirmed;
  if (isOfApplication && scope !== 'application') return false;
  return names.includes(rule) || names.includes(`${rule}:${key.split(' ').at(-1)}`);
}

/**
 * Whether a symptom is in the scope of a cause. A cause may name all members because it cannot tell which one it is
 * about, as for a log without a known writer. It then reaches a member only if no other one is out.
 */
function reaches(
  cause: CheckWithFinding,
  symptom: CheckWithFinding,
  scope: CauseScope,
  membersOut: number,
): boolean {
  const { subject } = cause.finding;
  if (scope === 'application') return subject.application === symptom.finding.subject.application;
  // An application that was broken before ZooKeeper failed, or went out of sight, will still be broken afterwards.
  if (symptom.finding.subject.application !== undefined && symptom.sinceMs < cause.sinceMs) return false;
  // These two causes are found from the expiry itself, so they are never dated before it.
  const isOfExpiry = ['timeout-capped', 'session-expired'].includes(cause.finding.rule);
  if (isAmong(symptom, EXPIRIES, scope) && !isOfExpiry && symptom.sinceMs < cause.sinceMs) return false;
  const [a, b] = [cause.found.period, symptom.found.period];
  // A cause does not begin after its symptom has ended.
  if (a !== undefined && b !== undefined && a.fromMs > b.toMs) return false;
  if (scope === 'period') return a !== undefined && b !== undefined && b.fromMs <= a.toMs;
  if (scope === 'ensemble' || scope === 'quorum') return true;
  if (subject.kind === 'ensemble' && cause.found.isSummary !== true && membersOut !== 1) return false;
  const names = cause.found.someOf?.names ?? namesOf(subject);
  if (scope === 'subject') return namesOf(symptom.finding.subject).every((name) => names.includes(name));
  const { someOf } = symptom.found;
  return someOf !== undefined && someOf.names.filter((name) => names.includes(name)).length >= someOf.n;
}

function namesOf({ kind, name }: FindingSubject): string[] {
  return kind === 'znode' ? [name] : name.split(',');
}
