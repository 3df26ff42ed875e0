import type { MaskDeps } from '../../auth/access/masks.ts';
import { isUnmaskedByRestore } from '../../auth/access/past-rules.ts';
import type { EnsembleRules } from '../../auth/access/rules.ts';
import { noRight } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import { permitEarlierAcls, type RequestedAclDeps } from '../acl/requested-acl.ts';
import type { UndoStep } from './undo-step.ts';

/**
 * Refuses an undo without the right `reveal` if it writes a value that was moved below a mask to a path without one.
 *
 * @throws NO_RIGHT
 */
export function permitUndo(deps: MaskDeps, steps: readonly UndoStep[], principal: Principal): void {
  const rules = deps.rules();
  const reveals = steps.flatMap(withParents).some((step) => writesMovedValue(rules, step));
  if (reveals && !deps.may(principal, 'reveal')) throw noRight('reveal');
}

/**
 * Refuses to bring back an ACL that somebody else has removed if the user could not set it.
 * @throws EXPOSES_LOGIN
 */
export async function permitUndoneAcls(
  deps: RequestedAclDeps,
  steps: readonly UndoStep[],
  principal: Principal,
): Promise<void> {
  const writes = steps
    .flatMap(withParents)
    .flatMap((step) => ('acl' in step && step.write?.who !== principal.who ? step : []));
  await permitEarlierAcls(deps, principal, writes);
}

/** Returns the paths without a mask to which an undo writes a masked value that is not empty. */
export function unmaskedPaths(rules: EnsembleRules, steps: readonly UndoStep[]): Set<string> {
  const unmasking = steps
    .flatMap(withParents)
    .filter((step) => 'data' in step && step.data && writesMovedValue(rules, step));
  return new Set(unmasking.map(({ path }) => path));
}

function writesMovedValue(rules: EnsembleRules, { op, path, write }: UndoStep): boolean {
  return (op === 'create' || op === 'setData') && isUnmaskedByRestore(rules, path, { sinceMs: write?.atMs });
}

/** A stored parent has its value from the time of the step that carries it. */
function withParents(step: UndoStep): UndoStep[] {
  const { write = {}, parents = [] } = step.op === 'create' ? step : {};
  return [step, ...parents.map((parent) => ({ ...parent, write }))];
}
