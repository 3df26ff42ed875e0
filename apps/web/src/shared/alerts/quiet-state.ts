import type { AlertsView, HealthView } from '@vivarium/contract';

/** Returns why an alert rule does not fire. Only a check that has passed is `well`. */
export function quietStateOf(
  { check }: Pick<AlertsView['rules'][number], 'check'>,
  checks: Pick<HealthView, 'findings' | 'pendingProblems' | 'passed' | 'unchecked'> | undefined,
): 'well' | 'found' | 'pending' | 'unchecked' | 'unused' {
  // A rule without a check reports an event.
  if (check === undefined) return 'well';
  if (checks === undefined) return 'unchecked';
  const isOwn = (each: { readonly rule: string }): boolean => each.rule === check;
  if (checks.findings.some(isOwn)) return 'found';
  if (checks.pendingProblems?.some(isOwn)) return 'pending';
  if (checks.unchecked.some(isOwn)) return 'unchecked';
  return checks.passed.some(isOwn) ? 'well' : 'unused';
}
