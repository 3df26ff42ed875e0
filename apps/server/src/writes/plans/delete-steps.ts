import type { AclView } from '@vivarium/contract';
import { Perms, parentOf, type Stat } from '@vivarium/jute';
import { inParallel } from '../../base/in-parallel.ts';
import { replicaTree } from '../../tree/replica-tree.ts';
import { orNull } from '../../tree/tree-reader.ts';
import type { Planning } from './plan-draft.ts';
import type { Expected } from './step.ts';
import { type StepChecks, warned } from './step-checks.ts';

const CHUNK = 1_024;
const IN_FLIGHT = 32;

export interface Doomed {
  readonly path: string;
  /** Null if the server refuses it. Such a znode cannot be deleted conditionally, so the job leaves it. */
  readonly stat: Stat | null;
}

/**
 * Adds the steps that delete subtrees. Each group is one subtree, descendants first, and is deleted only if all of it
 * is still as `expectedOf` describes.
 */
export async function planDeletes(
  { job, tools, draft }: Planning,
  checks: StepChecks,
  groups: readonly (readonly Doomed[])[],
  expectedOf: (stat: Stat) => Expected,
): Promise<void> {
  const replica = tools.replica();
  const tree = replica === null ? tools.tree : replicaTree(() => replica);
  const all = groups.flat();
  const sizes = new Map(groups.filter(({ length }) => length > 1).map((group) => [group[0], group.length]));
  for (let from = 0; from < all.length; from += CHUNK) {
    const chunk = all.slice(from, from + CHUNK);
    const acls = new Map<string, readonly AclView[] | null>();
    await inParallel([...new Set(chunk.map(({ path }) => parentOf(path)))], IN_FLIGHT, async (parent) => {
      acls.set(parent, orNull(await job.patiently(() => tree.acl(parent)))?.acl ?? null);
    });
    for (const node of chunk) {
      const { path, stat } = node;
      const subtree = sizes.get(node);
      const warnings = checks.warningsOf({ path, perms: Perms.delete, of: acls.get(parentOf(path)) ?? null });
      if (stat === null && !warnings.includes('denied')) warnings.push('denied');
      const expects = stat === null ? { czxid: -1 } : expectedOf(stat);
      draft.add({
        op: 'delete',
        path,
        expects,
        ...(subtree === undefined ? {} : { subtree }),
        ...warned(warnings),
      });
    }
    await draft.flush();
  }
}
