import { Perms, parentOf, type Stat } from '@vivarium/jute';
import { isOpenAcl } from '../acl/acl-rules.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import type { ExpectedStat } from '../plans/step.ts';
import { type StepChecks, warningsField } from '../plans/step-checks.ts';
import { evaluateDeletes, type NodeToDelete } from './delete-warnings.ts';

const CHUNK = 1_024;

/**
 * Adds the steps that delete subtrees. Each group is one subtree, descendants first, and is deleted only if all of it
 * is still as `expectedOf` describes.
 */
export async function planDeletes(
  { job, context, draft }: PlannerContext,
  checks: StepChecks,
  groups: readonly (readonly NodeToDelete[])[],
  expectedOf: (stat: Stat) => ExpectedStat,
): Promise<void> {
  const all = groups.flat();
  const { aclOf, warnings, lost, remaining, forbidden } = await evaluateDeletes(job, context, checks, all, {
    target: job.spec.target,
    mayEdit: (path) => context.writes.mayEdit(path, job.author),
  });
  if (remaining.size > 0) draft.report.add('remaining', remaining.size);
  if (forbidden.size > 0) draft.report.add('forbidden', forbidden.size);
  const sizes = new Map(groups.filter(({ length }) => length > 1).map((group) => [group[0], group.length]));
  for (let from = 0; from < all.length; from += CHUNK) {
    for (const node of all.slice(from, from + CHUNK)) {
      const { path, stat, made } = node;
      const subtree = sizes.get(node);
      const expects = stat === null ? { czxid: -1 } : expectedOf(stat);
      draft.add(
        {
          op: 'delete',
          path,
          expects,
          bytes: stat?.dataLength,
          openAversion: isOpenAcl(node.storedAcl ?? []) ? stat?.aversion : undefined,
          ...(made.kind !== 'persistent' && { kind: made.kind }),
          ...(made.kind === 'ephemeral' && stat !== null && { owner: context.aliasOf(stat.ephemeralOwner) }),
          ...(subtree === undefined ? {} : { subtree }),
          ...(checks.denies(Perms.create, aclOf(parentOf(path))) &&
            made.kind !== 'ephemeral' && { isCreateDenied: true }),
          ...(warnings.get(path)?.includes('undoNeedsParent') && { lostAncestor: lost.get(path) }),
          ...(remaining.has(path) && { willRemain: true }),
          ...(forbidden.has(path) && { isForbidden: true }),
          ...warningsField(warnings.get(path) ?? []),
        },
        { bytes: stat?.dataLength, acl: aclOf(path) },
      );
    }
    await draft.flush();
  }
}
