import type { Finding, HealthView } from '@vivarium/contract';
import type { RuleResult } from '../engine/checks.ts';
import type { Gap } from '../engine/collector.ts';
import { verdictOf } from '../engine/health-view.ts';
import { worstFirst } from '../engine/levels.ts';
import { isOutOfSight } from '../engine/out-of-sight.ts';
import type { CheckUpView, SeenFinding } from './report.ts';

/**
 * A problem keeps coming back if it occurs this often. A rolling restart stops each member once, but the ensemble can
 * lose its leader twice.
 */
const TIMES = { ensemble: 3, other: 2 };

interface Sighting {
  readonly finding: Finding;
  readonly about: string | null;
  /** The rule's gaps when it last found the problem. */
  readonly gaps: readonly Gap[];
  readonly lastSeenMs: number;
  readonly times: number;
  /** `unsure`: it is not listed, but has been found again for a moment, or its rule cannot see it. */
  state: 'listed' | 'unsure' | 'gone';
}

/** Remembers the findings of a run of `vivarium doctor`, and which of them have ended or came back. */
export class Sightings {
  readonly #seen = new Map<string, Sighting>();

  /** Number of findings so far, without symptoms. */
  get count(): number {
    return [...this.#seen.values()].filter(({ finding }) => finding.symptomOf === undefined).length;
  }

  add(results: readonly RuleResult[], { findings, checkedAtMs: lastSeenMs }: HealthView): void {
    const listed = new Map(findings.map((each) => [each.id, each]));
    for (const { rule, checks, gaps } of results) {
      const present = new Set(checks.map(({ id }) => id));
      for (const [id, each] of this.#seen)
        if (each.finding.rule === rule.id && !listed.has(id) && each.state !== 'gone')
          each.state = present.has(id) || isOutOfSight(each.about, gaps, each.gaps) ? 'unsure' : 'gone';
      for (const { id, about } of checks) {
        const [finding, before] = [listed.get(id), this.#seen.get(id)];
        const times = before === undefined ? 1 : before.times + Number(before.state === 'gone');
        if (finding !== undefined)
          this.#seen.set(id, { finding, about, gaps, lastSeenMs, times, state: 'listed' });
      }
    }
  }

  /** Adds the earlier findings to the last view. They count unless they are known to be over. */
  sumUp(view: HealthView): CheckUpView {
    const current = view.findings.map((each) => withTimes(each, this.#seen.get(each.id)?.times));
    const earlier = [...this.#seen.values()].filter(({ state }) => state !== 'listed');
    const seen = ({ finding, lastSeenMs, times }: Sighting) => withTimes({ ...finding, lastSeenMs }, times);
    const hasEnded = ({ finding: { subject, symptomOf = '' }, state, times }: Sighting): boolean => {
      const cause = this.#seen.get(symptomOf);
      // A symptom that went out of sight is over together with its cause.
      const isGone = state === 'gone' || cause?.state === 'gone';
      return isGone && times < TIMES[subject.kind === 'ensemble' ? 'ensemble' : 'other'];
    };
    const findings = inOrder([...current, ...earlier.filter((each) => !hasEnded(each)).map(seen)]);
    const passed = view.passed.filter(({ rule }) => !findings.some((each) => each.rule === rule));
    const counts = { passed: passed.length, unchecked: view.unchecked.length, pending: 0 };
    const verdict = verdictOf(findings, counts, view.verdict.state);
    return { ...view, verdict, findings, passed, ended: inOrder(earlier.filter(hasEnded).map(seen)) };
  }
}

function withTimes(finding: SeenFinding, times = 1): SeenFinding {
  return times > 1 ? { ...finding, times } : finding;
}

/** Sorts the causes worst first, each before its symptoms. A symptom whose cause is not among them is listed alone. */
function inOrder(findings: readonly SeenFinding[]): SeenFinding[] {
  const causes = new Set(findings.flatMap(({ id, symptomOf }) => (symptomOf === undefined ? id : [])));
  return worstFirst(findings.filter(({ symptomOf = '' }) => !causes.has(symptomOf))).flatMap(
    ({ symptomOf: _, ...cause }) => [
      cause,
      ...findings.filter(({ symptomOf }) => symptomOf === cause.id && causes.has(cause.id)),
    ],
  );
}
