import { carryOut } from '../../plans/carry-out.ts';
import { type JobSteps, stepsOf } from '../../plans/plan-of-job.ts';
import type { Job } from '../job.ts';
import type { Tools } from './tools.ts';

/** Positions in a plan, without `end`. */
export interface StepRange {
  readonly start: number;
  readonly end: number;
}

/** The fields that a script's `deleteall` adds to the bodies of its preview and its job. No request can set them. */
export interface ScriptedDelete {
  /** Whether nobody reviews the plan. The subtree may then change until it is deleted. */
  readonly isUnseen?: boolean;
  /** The steps that the job leaves out. */
  readonly left?: readonly StepRange[];
}

/** Carries out the delete of a subtree. */
export async function deleteAll(job: Job, tools: Tools, steps: JobSteps): Promise<void> {
  const { isUnseen = false, left = [] } = job.spec.body as ScriptedDelete;
  const kept = new Set<string>();
  if (left.length > 0) {
    job.endsPartly();
    let at = 0;
    for await (const { path } of stepsOf(steps)) {
      if (left.some(({ start, end }) => start <= at && at < end)) kept.add(path);
      at += 1;
    }
  }
  await carryOut(job, tools, steps, { isUnseen, spared: async () => kept });
}
