import type { AlertsView, HealthView } from '@vivarium/contract';

/** Checks whose alerts have another name. */
const CHECK_OF: Readonly<Record<string, string>> = { fsync: 'slow-disk' };

/** Returns why an alert rule does not fire. Only a check that has passed is `well`. */
export function quietStateOf(
  { rule, title }: Pick<AlertsView['rules'][number], 'rule' | 'title'>,
  checks: Pick<HealthView, 'findings' | 'passed' | 'unchecked'> | undefined,
): 'well' | 'found' | 'unchecked' | 'unused' {
  // A rule without a title reports an event, and has no check.
  if (title === undefined) return 'well';
  if (checks === undefined) return 'unchecked';
  const isOwn = (each: { readonly rule: string }): boolean => each.rule === (CHECK_OF[rule] ?? rule);
  if (checks.findings.some(isOwn)) return 'found';
  if (checks.unchecked.some(isOwn)) return 'unchecked';
  return checks.passed.some(isOwn) ? 'well' : 'unused';
}
