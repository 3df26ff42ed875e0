import type { FixStep } from './fix-steps.ts';

/** Groups the steps of a fix by their stage. A short fix is one group. */
export function stagesOf<Step extends Pick<FixStep, 'stage'>>(steps: readonly Step[]): Step[][] {
  const stages = new Set(steps.map(({ stage }) => stage));
  return [...stages].map((stage) => steps.filter((step) => step.stage === stage));
}
