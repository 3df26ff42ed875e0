import type { WritingJob } from '@vivarium/contract';
import { joinPath, parentOf } from '@vivarium/jute';
import type { Job } from '../jobs/job.ts';
import type { DeleteStep } from '../plans/step.ts';
import type { Obstacle } from './evaluate-step.ts';

/** How often a znode gets another turn. A client that writes it or creates children without a pause wins in the end. */
const RETRIES_MAX = 10;

/**
 * Repeats the deletes of a script's `deleteall` that other clients' writes have defeated. Nobody has reviewed its plan,
 * so the subtree is deleted as it is by then, with its new values and children. Each turn stores the znode's undo
 * step first, and then deletes only that version.
 */
export class BusySubtree {
  readonly #job: Job<WritingJob>;
  readonly #childrenOf: (path: string) => Promise<readonly string[]>;
  readonly #retries = new Map<string, number>();
  /** The znodes that wait for another turn, children first, each with the code of its obstacle. */
  #waiting = new Map<string, string>();
  /** Znodes with a child that stays. */
  readonly #blocked = new Set<string>();

  constructor(job: Job<WritingJob>, childrenOf: (path: string) => Promise<readonly string[]>) {
    this.#job = job;
    this.#childrenOf = childrenOf;
  }

  /** Gives a znode another turn. Returns false if that cannot help. */
  retry(path: string, { is, code }: Obstacle): boolean {
    const retries = this.#retries.get(path) ?? 0;
    if (is === 'failed' || retries === RETRIES_MAX || this.#blocked.has(path)) {
      this.#blocked.add(parentOf(path));
      return false;
    }
    this.#retries.set(path, retries + 1);
    this.#waiting.set(path, code);
    return true;
  }

  /** Returns the steps for the waiting znodes, after those for the children that they have gained. */
  async takeSteps(): Promise<DeleteStep[]> {
    const waiting = this.#waiting;
    this.#waiting = new Map();
    const lists = [...waiting].map(async ([path, code]) =>
      code === 'NOTEMPTY' ? (await this.#childrenOf(path)).map((name) => joinPath(path, name)) : [],
    );
    const gained = (await Promise.all(lists)).flat().filter((path) => !waiting.has(path));
    if (gained.length > 0) this.#job.expect((this.#job.view.total ?? 0) + gained.length);
    return [...gained, ...waiting.keys()].map((path) => ({ op: 'delete', path, expects: {} }));
  }
}
