import type { HealthView } from '@vivarium/contract';
import { absorbSymptoms } from '../engine/absorb.ts';
import { type HealthCheck, isFiring, type RuleResult } from '../engine/checks.ts';
import type { HealthEngine } from '../engine/engine.ts';
import { findingOf, verdictOf } from '../engine/health-view.ts';
import { worstFirst } from '../engine/levels.ts';
import type { CheckUpView, SeenFinding } from './report.ts';

/** Ends the run of `vivarium doctor`. The result also has the findings that ended meanwhile. */
export function concludeCheckUp(health: Pick<HealthEngine, 'onStep' | 'conclude'>): CheckUpView {
  let latest: readonly RuleResult[] = [];
  const end = health.onStep((results) => {
    latest = results;
  });
  const view = health.conclude();
  end();
  return sumUp(latest, view);
}

/** A rolling restart stops each member once, but the ensemble can lose its leader twice. */
const keepsReturning = ({ found, times }: HealthCheck): boolean =>
  times >= (found.subject.kind === 'ensemble' ? 3 : 2);

/** Whether a finding goes on as another, because it is about more or fewer members than before. */
function isContinuedBy({ found: before }: HealthCheck, open: HealthCheck): boolean {
  const { subject, key } = open.found;
  const kinds = [before.subject.kind, subject.kind];
  const names = subject.name.split(',');
  return (
    isFiring(open) &&
    key === before.key &&
    kinds.includes('member') &&
    kinds.includes('ensemble') &&
    before.subject.name.split(',').some((name) => names.includes(name))
  );
}

/** Adds the findings that have ended to the last view. Those that kept coming back count for the verdict. */
export function sumUp(results: readonly RuleResult[], view: HealthView): CheckUpView {
  const past = results.flatMap(({ rule, checks, ended }) =>
    ended
      .filter((each) => !checks.some((open) => isContinuedBy(each, open)))
      .map((check) => ({ ...check, finding: findingOf(rule, { ...check, isUnconfirmed: false }) })),
  );
  const byId = new Map([...results.flatMap(({ checks }) => checks), ...past].map((each) => [each.id, each]));
  const seen = (finding: SeenFinding): SeenFinding => {
    const { times = 1, lastSeenMs = view.checkedAtMs } = byId.get(finding.id) ?? {};
    return { ...finding, ...(times > 1 && { times }), ...(lastSeenMs < view.checkedAtMs && { lastSeenMs }) };
  };
  // Pair each finding with the level of its cause, so that sorting keeps symptoms below it.
  const all = [...view.findings, ...absorbSymptoms(past.filter(keepsReturning))];
  const ranked = all.map((own) => ({
    own,
    level: (all.find(({ id }) => id === own.symptomOf) ?? own).level,
  }));
  const findings = worstFirst(ranked).map(({ own }) => seen(own));
  const passed = view.passed.filter(({ rule }) => !findings.some((each) => each.rule === rule));
  const counts = { ...view.verdict, passed: passed.length, unchecked: view.unchecked.length, pending: 0 };
  const ended = absorbSymptoms(past.filter((each) => !keepsReturning(each))).map(seen);
  const verdict = verdictOf(findings, counts, view.verdict.state, view.unchecked);
  return { ...view, verdict, findings, passed, ended };
}
