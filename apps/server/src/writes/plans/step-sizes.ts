import { checkRequest, createRequestBytes, setRequestBytes } from '@vivarium/client';
import { JAVA_VALUE_BYTES_MAX, type PlanWarning, WRITE_BYTES_MAX } from '@vivarium/contract';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { transactionBytes } from '../znodes/write-limits.ts';
import type { PlanReporter } from './plan-draft.ts';
import { isAtomic, type PlannedStep } from './step.ts';

/** Finds the steps of a plan whose request exceeds ZooKeeper's default limit. */
export class StepSizes {
  /** The sizes of all such requests so far. */
  readonly large = new Set<number>();
  readonly #chroot: string;
  readonly #atomicRequests: number[] = [];

  constructor(chroot: string) {
    this.#chroot = chroot;
  }

  /** Adds the next steps. Returns the request size of each large one; an atomic step has that of its transaction. */
  add(steps: readonly PlannedStep[]): Map<PlannedStep, number> {
    this.#atomicRequests.push(...steps.filter(isAtomic).map(requestBytesOf));
    const atomicBytes = transactionBytes(this.#atomicRequests, this.#chroot);
    const maxBytes = WRITE_BYTES_MAX - Buffer.byteLength(this.#chroot);
    const sizes = new Map<PlannedStep, number>();
    for (const step of steps) {
      const bytes = isAtomic(step) ? atomicBytes : requestBytesOf(step);
      if (bytes <= maxBytes) continue;
      sizes.set(step, bytes);
      this.large.add(bytes);
    }
    return sizes;
  }
}

interface SizeContext {
  readonly job: Job;
  readonly context: Pick<JobContext, 'client'>;
  readonly report: PlanReporter;
  readonly sizes: StepSizes;
}

/** Adds and counts the size warnings of the next steps, and gives the job the names of the unchecked members. */
export async function withSizeWarnings(
  { job, context, report, sizes }: SizeContext,
  steps: readonly PlannedStep[],
): Promise<PlannedStep[]> {
  const large = sizes.add(steps);
  const uncheckedSizes = new Set<number | undefined>();
  for (const bytes of new Set(large.values())) {
    const { uncheckedMembers } = await job.withRetry(() => checkRequest(context.client(), bytes));
    job.addUnchecked(uncheckedMembers);
    if (uncheckedMembers.length > 0) uncheckedSizes.add(bytes);
  }
  return steps.map((step) => {
    const added: PlanWarning[] = [];
    if (uncheckedSizes.has(large.get(step))) added.push('limitUnknown');
    if (valueBytesOf(step) > JAVA_VALUE_BYTES_MAX) added.push('javaReadLimit');
    for (const warning of added) report.add(warning);
    return added.length === 0 ? step : { ...step, warnings: [...(step.warnings ?? []), ...added] };
  });
}

function valueBytesOf(step: PlannedStep): number {
  if (step.op === 'create') return Buffer.byteLength(step.data ?? '', 'base64');
  return step.op === 'change' ? Buffer.byteLength(step.data?.after ?? '', 'base64') : 0;
}

function requestBytesOf(step: PlannedStep): number {
  if (step.op === 'create') return createRequestBytes(step.path, valueBytesOf(step), step.acl, step.ttlMs);
  return step.op === 'change' ? setRequestBytes(step.path, valueBytesOf(step)) : 0;
}
