import { inParallel } from '@vivarium/base';
import type { Stat } from '@vivarium/client';
import { parentOf } from '@vivarium/jute';
import type { DeleteStep } from '../plans/step.ts';
import { ancestorsToStore, mayBeReaped } from '../undo/emptied-ancestors.ts';
import type { UndoLedger } from '../undo/undo-ledger.ts';
import type { Recreation, UndoStep } from '../undo/undo-step.ts';
import type { CheckedNode } from './checked-nodes.ts';
import type { JobWrite } from './job-writes.ts';
import { recreationOf } from './step-writes.ts';
import type { TreeMaker } from './tree-maker.ts';

const IN_FLIGHT = 128;

interface Parent {
  readonly inverse: Recreation;
  hasLostChild: boolean;
}

/**
 * The parents that may be empty after a job's deletes, at once or later. Servers remove an empty container or TTL node,
 * also one that the job was about to delete. The undo must create it all the same, or its children could not return.
 */
export class EmptiedParents {
  readonly #ledger: UndoLedger;
  readonly #parents = new Map<string, Parent>();
  /** The parents that are stored with the undo step of a descendant that the job has deleted. */
  readonly #carried = new Set<Parent>();
  readonly #unstored: UndoStep[] = [];

  constructor(ledger: UndoLedger) {
    this.#ledger = ledger;
  }

  /** Reads the parents that the servers may remove. Call it while they still have their children. */
  async learn(
    steps: readonly DeleteStep[],
    maker: TreeMaker,
    checked: ReadonlyMap<string, CheckedNode>,
  ): Promise<void> {
    const paths = new Set(steps.map(({ path }) => parentOf(path)));
    const parents = steps.filter(({ path }) => paths.has(path));
    const above = await ancestorsToStore(new Set(steps.map(({ path }) => path)), maker.lookUp);
    for (const path of above) parents.push({ op: 'delete', path, expects: {} });
    await inParallel(parents, IN_FLIGHT, async (step) => {
      const current = checked.get(step.path)?.node ?? (await maker.read(step));
      if (current === null || current === 'NOAUTH' || !mayBeReaped(current)) return;
      const undoStep = recreationOf(step.path, current);
      if (undoStep !== null) this.#parents.set(step.path, { inverse: undoStep, hasLostChild: false });
    });
  }

  /** Adds each removable ancestor to the undo step of the first of these deletes below it, unless it is stored. */
  withParents(deletes: readonly JobWrite<Stat>[]): JobWrite<Stat>[] {
    const planned = new Set<Parent>();
    const doubted = new Set<Parent>();
    return deletes.map((write) => {
      const { path } = write.intent;
      const parent = this.#parents.get(parentOf(path));
      if (parent === undefined || this.#carried.has(parent) || write.back(0) === null) return write;
      const above = this.#take(path, planned);
      return {
        ...write,
        back: (lastZxid) => carrying(write.back(lastZxid), above),
        // The delete that was planned to carry them may have been refused.
        undo: (stat) => carrying(write.undo(stat), this.#take(path, this.#carried)),
        backInDoubt: (lastZxid) => carrying(write.back(lastZxid), this.#take(path, doubted)),
      };
    });
  }

  /** Returns the removable ancestors of a znode that no step carries yet, and adds them to `taken`. */
  #take(path: string, taken: Set<Parent>): Recreation[] {
    const parent = this.#parents.get(parentOf(path));
    if (parent === undefined || this.#carried.has(parent) || taken.has(parent)) return [];
    taken.add(parent);
    return [parent.inverse, ...this.#take(parentOf(path), taken)];
  }

  deleted(path: string): void {
    this.#parents.delete(path);
    const parent = this.#parents.get(parentOf(path));
    if (parent !== undefined) parent.hasLostChild = true;
  }

  /** Notes a znode that was missing when its turn came. */
  gone(path: string): void {
    const parent = this.#parents.get(path);
    if (parent?.hasLostChild === true) {
      this.#ledger.mayHaveDone(parent.inverse);
      this.#unstored.push(parent.inverse);
    } else if (!this.#ledger.deletedEarlier(path)) return;
    this.deleted(path);
  }

  /** Syncs the undo steps of the removed parents to disk. @throws the errors of `UndoLedger.plan` */
  store(): Promise<void> {
    return this.#ledger.plan(this.#unstored.splice(0));
  }
}

function carrying(step: UndoStep | null, parents: Recreation[]): UndoStep | null {
  return step?.op === 'create' && parents.length > 0 ? { ...step, parents } : step;
}
