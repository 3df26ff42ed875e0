import type { WriteStep } from '../plans/step.ts';
import { WRITES_AT_ONCE } from './job-writes.ts';

/** Most steps in a batch. Another client's write may have to wait for all of them. */
export const STEPS_MAX = 256;
/** A batch takes more than `WRITES_AT_ONCE` steps only while their paths and values are smaller than this. */
const BYTES_MAX = 262_144;
/** Batches double in size after this many steps, so that a job which is cancelled at once has written little. */
const DOUBLES_AFTER = 256;

/** Collects the steps that are read, recorded and sent together, and so share their round trips and fsyncs. */
export class StepBatch {
  readonly #steps = new Map<string, WriteStep>();
  #most: number;
  #bytes = 0;
  #taken = 0;

  /** @param perSecond the job's limit of steps */
  constructor(perSecond = Infinity) {
    this.#most = Math.min(STEPS_MAX, Math.ceil(perSecond / 10));
  }

  get isFull(): boolean {
    const doublings = this.#bytes < BYTES_MAX ? Math.floor(this.#taken / DOUBLES_AFTER) : 0;
    return this.#steps.size >= Math.min(this.#most, WRITES_AT_ONCE * 2 ** doublings);
  }

  /** Stops the growth. Slow checks of a large batch would be outdated by the time of its writes. */
  keepSmall(): void {
    this.#most = Math.min(this.#most, WRITES_AT_ONCE);
  }

  has(path: string): boolean {
    return this.#steps.has(path);
  }

  add(step: WriteStep): void {
    this.#steps.set(step.path, step);
    this.#bytes += step.path.length + valueBytesOf(step);
    // Servers do not count the writes in flight against a quota, so a large batch would exceed it further.
    if (step.warnings?.includes('overHardQuota')) this.#bytes = Infinity;
  }

  /** Returns the steps, and begins the next batch. */
  take(): WriteStep[] {
    const steps = [...this.#steps.values()];
    this.#steps.clear();
    this.#bytes = 0;
    this.#taken += steps.length;
    return steps;
  }
}

/** Estimates the size of the values that a step reads and writes; infinite if the plan does not say. */
function valueBytesOf(step: WriteStep): number {
  if (step.op === 'delete') return step.bytes ?? Infinity;
  if (step.op === 'create') return step.data?.length ?? 0;
  return step.data === undefined ? 0 : (step.data.before?.bytes ?? Infinity) + (step.data.after?.length ?? 0);
}
