import type { FixStep } from './fix-steps.ts';

/** Groups steps by their stage. The server sets none, so its steps are one group. */
export function stagesOf<Step extends Pick<FixStep, 'stage'>>(steps: readonly Step[]): Step[][] {
  const stages = new Set(steps.map(({ stage }) => stage));
  return [...stages].map((stage) => steps.filter((step) => step.stage === stage));
}
