import { inParallel } from '@vivarium/base';
import { parentOf, type Stat } from '@vivarium/jute';
import { type CreateStep, mismatchCode, type WriteStep } from '../plans/step.ts';

const IN_FLIGHT = 32;

/**
 * The parents that this run of a job has created. If the stat of one counts only the job's own creates, its other
 * children are still missing, so one read stands for those of all its children in a batch.
 */
export class NewParents {
  readonly #parents = new Map<string, { readonly czxid: number; children: number }>();

  created({ path, hasChildren }: CreateStep, { czxid }: Stat): void {
    if (hasChildren === true) this.#parents.set(path, { czxid, children: 0 });
    const parent = this.#parents.get(parentOf(path));
    if (parent !== undefined) parent.children += 1;
  }

  /** Returns the paths of those creates that lie below a parent at which nobody else has created or deleted a child. */
  async stillMissing(
    steps: readonly WriteStep[],
    statOf: (path: string) => Promise<Stat | null>,
  ): Promise<Set<string>> {
    const creates = steps.filter(({ op }) => op === 'create');
    const paths = new Set(creates.map(({ path }) => parentOf(path)));
    const results = await inParallel([...paths], IN_FLIGHT, async (path) => {
      const parent = this.#parents.get(path);
      if (parent === undefined) return [];
      const { czxid, children } = parent;
      const stat = await statOf(path);
      const expects = { czxid, aversion: 0, cversion: children, numChildren: children };
      return stat !== null && mismatchCode(expects, stat) === null ? [path] : [];
    });
    const untouched = new Set(results.flat());
    const missing = new Set<string>();
    for (const { path } of creates)
      if (untouched.has(parentOf(path)) || missing.has(parentOf(path))) missing.add(path);
    return missing;
  }
}
