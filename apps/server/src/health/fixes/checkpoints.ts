import type { FixStep } from '@vivarium/contract';
import { look } from './look.ts';
import { say } from './say.ts';

/** The most steps before `doctor` runs again. */
const STAGE_MAX = 7;

const AGAIN = look(say((t) => t.again));

/**
 * Joins steps into stages that end with `doctor`. The `preparation` must not change who serves, so that a run of
 * `doctor` between its stages shows whether the plan still applies. The `action` is never interrupted.
 */
export function inStages(preparation: readonly FixStep[], action: readonly FixStep[]): FixStep[] {
  if (preparation.length + action.length <= STAGE_MAX) return [...preparation, ...action, AGAIN];
  const count = Math.ceil(preparation.length / STAGE_MAX);
  const length = Math.ceil(preparation.length / count);
  const stages = Array.from({ length: count }, (_, at) => [
    ...preparation.slice(at * length, (at + 1) * length),
    { ...look(say((t) => t.stageEnd(at + 1, count + 1))), check: say((t) => t.unchanged) },
  ]);
  return [...stages.flat(), ...action, AGAIN];
}
