import { inParallel } from '@vivarium/base';
import type { Stat } from '@vivarium/client';
import type { WritingJob } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import type { Job } from '../jobs/job.ts';
import type { CreateStep } from '../plans/step.ts';
import type { TreeMaker } from './tree-maker.ts';
import type { JobWritten } from './write-tracker.ts';

const IN_FLIGHT = 128;

/** Creates the znodes of an undo, and before them the emptied parents that the servers have removed. */
export class ReapedParents {
  readonly #job: Job<WritingJob>;
  readonly #maker: TreeMaker;
  readonly #stored: ReadonlyMap<string, CreateStep>;
  readonly #unread: Set<CreateStep>;

  constructor(job: Job<WritingJob>, maker: TreeMaker, stored: readonly CreateStep[]) {
    this.#job = job;
    this.#maker = maker;
    this.#stored = new Map(stored.map((step) => [step.path, step]));
    this.#unread = new Set(stored);
  }

  async create(steps: readonly CreateStep[]): Promise<JobWritten<Stat>[]> {
    await this.#restoreAbove(steps);
    const results = await this.#maker.create(steps);
    // The servers may remove a parent at any moment until it has a child again.
    const orphans = steps.filter(
      (_, index) => results[index] && 'code' in results[index] && results[index].code === 'NONODE',
    );
    if (this.#job.signal.aborted || !(await this.#restoreAbove(orphans))) return results;
    const retried = await this.#maker.create(orphans);
    return results.map((result, index) => retried[orphans.indexOf(steps[index] as CreateStep)] ?? result);
  }

  /** Finds the unfinished parents below which this run has created nothing. */
  async inspectRest(): Promise<void> {
    await this.#inspect([...this.#unread]);
  }

  /** Notes the parents whose final ACL an earlier run has not set. Resolves to the missing ones. */
  async #inspect(parents: readonly CreateStep[]): Promise<CreateStep[]> {
    const nodes = await inParallel(parents, IN_FLIGHT, async (step) => {
      this.#unread.delete(step);
      const current = await this.#maker.read(step);
      // If the parent was never removed, its temporary ACL entry belongs to another job.
      if (
        current !== null &&
        current !== 'NOAUTH' &&
        current.isUnfinished &&
        current.stat.czxid !== step.survivor
      )
        this.#maker.finishLater(step, current.stat);
      return current;
    });
    return parents.filter((_, index) => nodes[index] === null);
  }

  /** Resolves to whether a stored parent of these znodes was missing. */
  async #restoreAbove(steps: readonly CreateStep[]): Promise<boolean> {
    const parents = [
      ...new Set(steps.flatMap(({ path }) => (path === '/' ? [] : (this.#stored.get(parentOf(path)) ?? [])))),
    ];
    const missing = await this.#inspect(parents);
    if (missing.length === 0) return false;
    for (const [index, result] of (await this.create(missing)).entries()) {
      if ('value' in result) this.#job.add('undone');
      else if (result.code !== 'NODEEXISTS')
        this.#job.item('failed', missing[index]?.path ?? '/', { detail: result.code });
    }
    return true;
  }
}
