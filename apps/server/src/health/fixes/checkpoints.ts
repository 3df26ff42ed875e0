import type { FixStep } from '@vivarium/contract';
import { look } from './look.ts';
import { say } from './say.ts';

/** The most steps before `doctor` runs again. */
const STAGE_MAX = 7;

/** Begins a plan that is shown apart from the findings. */
export const BEFORE = look(say((t) => t.before));
const AGAIN = look(say((t) => t.again));

/**
 * Makes a stage that ends with `doctor` of each part, unless all fit into one. Only the last part may start members or
 * move data, and it is never divided.
 */
export function inStages(...parts: (readonly FixStep[])[]): FixStep[] {
  if (parts.flat().length <= STAGE_MAX) return [...parts.flat(), AGAIN];
  const stages = [...parts.slice(0, -1).flatMap(shortened), ...parts.slice(-1)];
  return stages.flatMap((steps, at) => {
    const stage = at + 1;
    const pause = { ...look(say((t) => t.stageEnd(stage, stages.length))), check: say((t) => t.unchanged) };
    return [...steps, stage < stages.length ? pause : AGAIN].map((step) => ({ ...step, stage }));
  });
}

function shortened(steps: readonly FixStep[]): (readonly FixStep[])[] {
  if (steps.length <= STAGE_MAX) return steps.length > 0 ? [steps] : [];
  const half = Math.ceil(steps.length / 2);
  return [steps.slice(0, half), steps.slice(half)].flatMap(shortened);
}
