import type { TickableRow } from '@vivarium/contract';
import { movedPath, parentOf } from '@vivarium/jute';
import type { JobSpec } from '../jobs/job-spec.ts';
import { isTooFar } from '../jobs/sequence-counters.ts';
import { type CounterStep, isLoss, type Loss, type PlannedStep } from './step.ts';

/** Finds what the ticks of a preview mean for its sequence counters and quotas. */
export class TickedCounters {
  readonly #spec: JobSpec;
  readonly #isChecked: (row: TickableRow) => boolean;
  /** The new parents whose counter the plan reaches only by creating their children. */
  readonly #unplanned = new Map<string, CounterStep>();
  /** Number of unticked children, by parent. */
  readonly #unticked = new Map<string, number>();

  /** @param spec that of the preview */
  constructor(spec: JobSpec, isChecked: (row: TickableRow) => boolean) {
    this.#spec = spec;
    this.#isChecked = isChecked;
  }

  /** Notes a step of the whole plan. */
  see(step: PlannedStep): void {
    const { op, path } = step;
    if (op === 'counter' || isLoss(step)) this.#unplanned.delete(path);
    if (op !== 'create') return;
    const { counter: wanted = 0, kind } = step;
    if (!this.#isChecked(step))
      this.#unticked.set(parentOf(path), (this.#unticked.get(parentOf(path)) ?? 0) + 1);
    else if (wanted > 0)
      this.#unplanned.set(path, { op: 'counter', path, wanted, mayBeContainer: kind === 'container' });
  }

  /** Whether a loss of the whole plan also occurs with these ticks. */
  isLost({ what, path }: Loss): boolean {
    const { path: from, target } = this.#spec;
    if (what === 'quotasLeft') return this.#isMovedTo(movedPath(path, from, target ?? from));
    return this.#isChecked({ op: 'create', path });
  }

  /** Returns the loss that an unticked counter causes if a move deletes the original. */
  lossOf(step: CounterStep): Loss[] {
    return this.#isMovedTo(step.path) ? [asLoss(step)] : [];
  }

  /** Returns the steps for the parents that unticked children would leave too low. Call it after the last create. */
  takeShortfalls(): (CounterStep | Loss)[] {
    const steps = [...this.#unticked].flatMap(([path, children]) => {
      const step = this.#unplanned.get(path);
      if (step === undefined) return [];
      return isTooFar({ reached: step.wanted - children, wanted: step.wanted }) ? asLoss(step) : step;
    });
    this.#unticked.clear();
    return steps;
  }

  #isMovedTo(path: string): boolean {
    const { body } = this.#spec;
    return 'kind' in body && body.kind === 'move' && this.#isChecked({ op: 'delete', path });
  }
}

function asLoss({ path, wanted }: CounterStep): Loss {
  return { op: 'none', what: 'countersLost', path, detail: String(wanted) };
}
