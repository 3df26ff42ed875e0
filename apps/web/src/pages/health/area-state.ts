import type { Finding, FindingLevel, HealthArea, HealthView } from '@vivarium/contract';
import { isPendingProblem } from '../../shared/health/findings.ts';

/** `pending`: a problem that has not lasted yet. `unchecked`: too few checks have run for a check mark. */
export type AreaState = FindingLevel | 'pending' | 'muted' | 'unchecked' | 'passed';

/** Sums up one area. `problems` has the findings and the pending problems of all areas. */
export function summarizeArea(
  area: HealthArea,
  checks: Pick<HealthView, 'areas' | 'passed' | 'partlyPassed' | 'unchecked'> | undefined,
  problems: readonly Finding[],
): AreaState {
  if (checks === undefined) return 'unchecked';
  const isInArea = ({ rule }: { readonly rule: string }): boolean => checks.areas?.[rule] === area;
  const own = problems.filter(isInArea);
  // A symptom counts only if its cause is in another area.
  const causes = own.filter(({ symptomOf }) => !own.some(({ id }) => id === symptomOf));
  const states = causes.map(stateOf);
  const worst = (['now', 'soon', 'pending', 'muted', 'advice'] as const).find((each) =>
    states.includes(each),
  );
  if (worst !== undefined) return worst;
  const partlyPassed = checks.partlyPassed?.filter(isInArea).length ?? 0;
  const unchecked = checks.unchecked.filter(isInArea).length - partlyPassed;
  const passed = checks.passed.filter(isInArea).length + partlyPassed;
  return passed > unchecked ? 'passed' : 'unchecked';
}

function stateOf(problem: Finding): AreaState {
  if (isPendingProblem(problem)) return 'pending';
  return problem.mute === null ? problem.level : 'muted';
}
