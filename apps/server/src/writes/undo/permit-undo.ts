import type { MaskDeps } from '../../auth/access/masks.ts';
import { isMovedUnder } from '../../auth/access/past-rules.ts';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { UndoStep } from './undo-step.ts';

/**
 * Refuses an undo without the right `reveal` if it writes a value that was moved below a mask to a path without one.
 * Returns whether it writes such a value.
 *
 * @throws NO_RIGHT
 */
export function permitUndo(deps: MaskDeps, steps: readonly UndoStep[], principal: Principal): boolean {
  const rules = deps.rules();
  const reveals = steps
    .flatMap(withParents)
    .some(
      ({ op, path, write }) =>
        (op === 'create' || op === 'setData') &&
        !rules.isMasked(path) &&
        isMovedUnder(rules, 'isMasked', path, { sinceMs: write?.atMs }),
    );
  if (reveals && !deps.may(principal, 'reveal')) throw apiError('NO_RIGHT', { about: 'reveal' });
  return reveals;
}

/** A stored parent has its value from the time of the step that carries it. */
function withParents(step: UndoStep): UndoStep[] {
  const { write = {}, parents = [] } = step.op === 'create' ? step : {};
  return [step, ...parents.map((parent) => ({ ...parent, write }))];
}
